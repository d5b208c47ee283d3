package io.clusterwire.netty.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.clusterwire.client.ClientOptions;
import io.netty.util.NetUtil;
import java.net.InetSocketAddress;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SeedsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            redis://node                        | node:6379     | false | default |        | 0
            ' VALKEYS://my_node-1.test:1/ '     | my_node-1.test:1 | true | default |      | 0
            rediss://app:a:b@[::1]:65535/3      | [::1]:65535   | true  | app     | a:b    | 3
            valkey://:p%40+%C3%BCé@10.0.0.1:7   | 10.0.0.1:7    | false | default | p@+üé  | 0
            redis://a%2Fb@c%23%3F,@node         | node:6379     | false | default | a/b@c#?, | 0
            redis://:1/b+/=@node/2              | node:6379     | false | default | 1/b+/= | 2
            redis://app:a/b@node                | node:6379     | false | app     | a/b    | 0
            node                                | node:6379     | false | default |        | 0
            redis:7000                          | redis:7000    | false | default |        | 0
            [::1]:7000                          | [::1]:7000    | false | default |        | 0
            redis://a%3Ab:@node                 | node:6379     | false | a:b     | ''     | 0
            redis://:@node                      | node:6379     | false | default |        | 0
            """)
    void shouldReadAnAddress(String address, String node, boolean tls, String user, String password, int database) {
        Seeds seeds = Seeds.parse(address);
        assertThat(NetUtil.toSocketAddressString(seeds.nodes().get(0))).isEqualTo(node);
        assertThat(seeds.tls()).isEqualTo(tls);
        assertThat(seeds.applyTo(ClientOptions.DEFAULT))
                .extracting(ClientOptions::user, ClientOptions::password, ClientOptions::database)
                .containsExactly(user, password, database);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            :secret@node                       | scheme
            http://:secret@node                | scheme
            redis://:secret                    | host
            redis://:secret@[zz]               | host
            redis://:secret@::1                | host
            redis://app:secret                 | port
            redis://:secret@node:0             | port
            redis://:secret@node:65536         | port
            redis://node/secret                | path
            redis://node?password=secret       | query
            redis://:%secret@node              | escape
            redis://:secret%ff@node            | escape
            redis://:secret@a redis://:secret@b | several
            redis://:secret@a:1?name=shop@b:2  | query
            redis://a:1?password=secret&name=x@b | query
            redis://a?password=secret&name=x@b | query
            redis://a:$PORT?password=secret@b  | query
            redis://:secret@a:1#x@b:2          | fragment
            redis://:secret@a:1/0@b:2          | path
            redis://a:1/secret@b:2             | path
            redis://a,b:1/secret@b:2           | path
            redis://[::1]:1/secret@b:2         | path
            redis://a/secret@b:2               | path
            redis://:secret#1@node             | %23
            a:1?password=secret@b              | scheme
            a:1,                               | host
            a:1,,b:2                           | host
            ''                                 | host
            a:1;b:2                            | port
            rediss://node                      | TLS
            redis://:secret2@node              | credentials
            redis://node/2                     | database
            """)
    void shouldRejectAnAddressWithoutQuotingIt(String address, String what) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Seeds.parse("redis://:secret@first/1", address))
                .withMessageContainingAll("address 2", what)
                .withMessageNotContaining("secret")
                .withNoCause();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a:1,[::1]:2 , b                              | false |
            rediss://:x,y@a:1,[::1]:2,b/0                | true  | x,y
            rediss://:x@a:1, valkeys://[::1]:2,rediss://b | true | x
            a:1,[::1]:2,rediss://:x@b                    | true  | x
            """)
    void shouldReadAListOfHosts(String list, boolean tls, String password) {
        Seeds seeds = Seeds.parse(list);
        assertThat(seeds.nodes()).map(NetUtil::toSocketAddressString).containsExactly("a:1", "[::1]:2", "b:6379");
        assertThat(seeds.tls()).isEqualTo(tls);
        assertThat(seeds.applyTo(ClientOptions.DEFAULT).password()).isEqualTo(password);
    }

    @Test
    void shouldApplyTheCredentialsOfOneAddressToAll() {
        Seeds seeds = Seeds.parse("redis://a", "redis://:secret@b", "valkey://c");
        assertThat(seeds.nodes()).hasSize(3).allMatch(InetSocketAddress::isUnresolved);
        assertThat(seeds.credentials()).isEqualTo(new Credentials("default", "secret"));
        assertThat(seeds.toString()).doesNotContain("secret");
        assertThatIllegalArgumentException().isThrownBy(Seeds::parse);
    }
}
