package io.clusterwire.client;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.clusterwire.client.ClientCore.Event;
import io.clusterwire.slot.SlotHash;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The topology of 300 shards arrives while 100,000 commands are on their way. */
class LargeTopologyTest {
    private static final int SHARDS = 300;
    private static final int COMMANDS = 100_000;
    /** Nodes that are silent for longer are asked for a sign of life. */
    private static final int STEP = 4_000;

    private final ClientCore<Integer> core = new ClientCore<>(
            ClientOptions.DEFAULT
                    .withTimeout(Duration.ofMinutes(10))
                    .withMaxUnfinishedCommands(2 * COMMANDS)
                    .withMaxUnfinishedPerNode(2 * COMMANDS)
                    .withMaxUnfinishedBytes(1 << 30),
            List.of(InetSocketAddress.createUnresolved("n0", 1)),
            1,
            0);
    /** How many commands each connection has not answered. */
    private final Map<Integer, Integer> owed = new LinkedHashMap<>();

    private int queries;
    private int replies;
    private long now;

    @Test
    void letsNoCommandWait() {
        work();
        submit(COMMANDS);
        assertEquals(COMMANDS, unanswered());
        int before = queries;
        while (queries == before) {
            now += STEP;
            core.advance(now);
            work();
            List.copyOf(owed.keySet()).forEach(link -> answer(link, Math.min(1, owed.get(link))));
        }
        int inFlight = unanswered();
        assertTrue(inFlight > COMMANDS * 9 / 10, () -> "in flight: " + inFlight);
        submit(SHARDS);
        assertEquals(inFlight + SHARDS, unanswered(), "all new commands are written at once");
        Map.copyOf(owed).forEach(this::answer);
        assertEquals(COMMANDS + SHARDS, replies);
    }

    private int unanswered() {
        return owed.values().stream().mapToInt(Integer::intValue).sum();
    }

    private void submit(int count) {
        for (int i = 0; i < count; i++) {
            core.submit(i, now, "GET", String.valueOf(i));
        }
        work();
    }

    private void answer(int link, int count) {
        owed.merge(link, -count, Integer::sum);
        receive(link, "+x\r\n".repeat(count));
    }

    private void receive(int link, String bytes) {
        core.received(link, Unpooled.copiedBuffer(bytes, US_ASCII), now);
        work();
    }

    private void work() {
        List<Runnable> answers = new ArrayList<>();
        for (Event event = core.next(); event != Event.NONE; event = core.next()) {
            switch (event) {
                case OPEN -> core.connected(core.link(), now);
                case OUTPUT -> answers.add(written(core.link()));
                case REPLY -> replies++;
                default -> throw new AssertionError(event);
            }
        }
        answers.forEach(Runnable::run);
    }

    /** Returns what the node answers at once. It sends the topology after the replies that it owes. */
    private Runnable written(int link) {
        ByteBuf out = Unpooled.buffer();
        core.writeTo(out);
        String commands = out.toString(US_ASCII);
        owed.merge(link, commands.split("GET|PING", -1).length - 1, Integer::sum);
        boolean isQuery = commands.contains("SLOTS");
        queries += isQuery ? 1 : 0;
        return () -> {
            if (commands.contains("HELLO")) {
                receive(link, "%1\r\n+id\r\n:1\r\n");
            } else if (isQuery) {
                answer(link, owed.get(link));
                receive(link, topology());
            }
        };
    }

    private static String topology() {
        StringBuilder reply = new StringBuilder("*" + SHARDS + "\r\n");
        for (int i = 0; i < SHARDS; i++) {
            int first = (i * SlotHash.SLOT_COUNT + SHARDS - 1) / SHARDS;
            int last = ((i + 1) * SlotHash.SLOT_COUNT + SHARDS - 1) / SHARDS - 1;
            reply.append("*3\r\n:" + first + "\r\n:" + last + "\r\n*2\r\n+n" + i + "\r\n:1\r\n");
        }
        return reply.toString();
    }
}
