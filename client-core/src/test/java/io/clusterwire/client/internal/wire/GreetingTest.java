package io.clusterwire.client.internal.wire;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.clusterwire.client.ClientOptions;
import io.clusterwire.client.ReadRule;
import io.clusterwire.client.internal.command.CommandParser;
import io.clusterwire.client.internal.command.Parsers;
import io.clusterwire.client.internal.wire.Greeting.Result;
import io.clusterwire.resp.RespText;
import io.clusterwire.resp.RespValue;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GreetingTest {
    private static final RespValue HELLO = RespValue.parse("%{$\"id\" => :7, $\"availability_zone\" => $\"z\"}");
    private static final RespValue OK = RespValue.parse("+\"OK\"");
    private static final RespValue UNKNOWN = RespValue.parse("-\"ERR unknown command 'HELLO'\"");

    @Test
    void asksForResp3WithCredentialsAndName() {
        Greeting greeting =
                start(ClientOptions.DEFAULT.withPassword("app", "secret").withName("me"));
        assertEquals("HELLO 3 AUTH app secret SETNAME me", written(greeting));
        assertEquals(Result.READY, greeting.reply(HELLO));
        assertEquals(7, greeting.connectionId());
        assertEquals("z", greeting.zone());
    }

    @Test
    void fallsBackToResp2() {
        Greeting greeting =
                start(ClientOptions.DEFAULT.withPassword("default", "secret").withName("me"));
        written(greeting);
        assertEquals(Result.UNFINISHED, greeting.reply(UNKNOWN));
        assertEquals("AUTH secret; CLIENT SETNAME me; CLIENT ID", written(greeting));
        greeting.reply(OK);
        greeting.reply(OK);
        greeting.reply(RespValue.parse(":5"));
        assertEquals("CLIENT INFO; PING", written(greeting));
        greeting.reply(RespText.bulk("id=5 addr=[::1]:9 laddr=[::1]:7000"));
        assertEquals(Result.READY, greeting.reply(RespText.simple("PONG")));
        assertEquals("[::1]:9", greeting.address());
        assertEquals(5, greeting.connectionId());
    }

    @Test
    void logsInWithAUserInResp2() {
        ClientOptions options = ClientOptions.DEFAULT.withProtocol(2).withPassword("app", "secret");
        assertEquals("AUTH app secret; CLIENT ID", written(start(options)));
    }

    @Test
    void restoresTheStateOfTheConnection() {
        ClientOptions options = ClientOptions.DEFAULT
                .withDatabase(2)
                .withReadRule(ReadRule.REPLICA_PREFERRED)
                .withSetup("CLIENT", "TRACKING", "ON")
                .withSetup("CLIENT", "SETINFO", "lib-name", "x");
        Greeting greeting = start(options);
        greeting.allowReplicaReads();
        written(greeting);
        assertEquals(Result.UNFINISHED, greeting.reply(HELLO));
        assertEquals("SELECT 2; READONLY; CLIENT TRACKING ON; CLIENT SETINFO lib-name x", written(greeting));
        greeting.reply(OK);
        greeting.reply(OK);
        greeting.reply(OK);
        assertEquals(Result.READY, greeting.reply(UNKNOWN));
    }

    @Test
    void ignoresTheErrorOfAnOptionalCommandOnly() {
        ClientOptions options = ClientOptions.DEFAULT
                .withOptionalSetup("CLIENT", "NO-TOUCH", "ON")
                .withSetup("CLIENT", "NO-EVICT", "ON");
        Greeting greeting = start(options);
        written(greeting);
        greeting.reply(HELLO);
        assertEquals("CLIENT NO-EVICT ON; CLIENT NO-TOUCH ON", written(greeting));
        greeting.reply(OK);
        assertEquals(Result.READY, greeting.reply(RespText.error("NOPERM no permission")));

        greeting = start(options);
        greeting.reply(HELLO);
        assertEquals(Result.REFUSED, greeting.reply(UNKNOWN));
        assertThrows(IllegalArgumentException.class, () -> options.withOptionalSetup("client", "tracking", "on"));
        assertThrows(IllegalArgumentException.class, options::withOptionalSetup);
    }

    @Test
    void keepsThePasswordOutOfARefusal() {
        Greeting greeting = start(ClientOptions.DEFAULT.withProtocol(2).withPassword("app", "secret"));
        greeting.reply(RespText.error("ERR unknown command 'AUTH', with args beginning with: 'app' 'secret'"));
        assertEquals("ERR unknown command 'AUTH'", greeting.refusal());
    }

    private static Greeting start(ClientOptions options) {
        Greeting greeting = new Greeting();
        greeting.start(options);
        return greeting;
    }

    @Test
    void reportsWrongCredentials() {
        Greeting greeting = start(ClientOptions.DEFAULT.withPassword("app", "wrong"));
        assertEquals(Result.REFUSED, greeting.reply(RespValue.parse("-\"WRONGPASS invalid username-password pair\"")));
        assertEquals("WRONGPASS invalid username-password pair", greeting.refusal());
    }

    @ParameterizedTest
    @ValueSource(strings = {"ERR max number of clients reached", "BUSY Redis is busy running a script", "LOADING x"})
    void comesBackLaterToAServerThatIsNotReady(String error) {
        Greeting greeting = start(ClientOptions.DEFAULT);
        assertEquals(Result.BUSY, greeting.reply(RespText.error(error)));
    }

    @Test
    void survivesRepliesOfOtherTypes() {
        Greeting greeting = start(ClientOptions.DEFAULT);
        assertEquals(Result.REFUSED, greeting.reply(OK));
    }

    private static String written(Greeting greeting) {
        ByteBuf out = Unpooled.buffer();
        greeting.writeTo(out);
        CommandParser parser = Parsers.builtIn();
        StringBuilder commands = new StringBuilder();
        while (out.isReadable()) {
            parser.next(out);
            commands.append(commands.isEmpty() ? "" : "; ");
            for (int i = 0; i < parser.command().argumentCount(); i++) {
                commands.append(i == 0 ? "" : " ")
                        .append(out.toString(
                                parser.command().index(i), parser.command().length(i), UTF_8));
            }
        }
        return commands.toString();
    }
}
