package io.clusterwire.client.internal.send;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.clusterwire.client.ClientOptions;
import io.clusterwire.client.ResendRule;
import io.clusterwire.client.internal.command.Parsers;
import io.clusterwire.client.internal.state.Calls;
import io.clusterwire.client.internal.state.Cluster;
import io.clusterwire.client.internal.state.CoreCall;
import io.clusterwire.client.internal.state.Timer;
import io.clusterwire.client.internal.state.Timers;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands of one slot, known by their sequence numbers. */
class SlotOrderTest {
    private static final int SLOT = 7;

    private final Timers timers = new Timers(0);

    private final List<Long> sent = new ArrayList<>();
    private final List<CoreCall> calls = new ArrayList<>();
    private final SlotOrder order = new SlotOrder(timers, Parsers.builtIn());
    private final SlotOrder.Outlet outlet = new SlotOrder.Outlet() {
        @Override
        public void send(CoreCall call) {
            sent.add(call.sequence());
        }

        @Override
        public void overtaken(CoreCall call) {
            sent.add(-call.sequence());
        }
    };

    @BeforeEach
    void create() {
        Calls source = new Calls(ClientOptions.DEFAULT, timers, new Cluster(List.of(), 1));
        for (int i = 1; i <= 8; i++) {
            CoreCall call = source.create(Unpooled.EMPTY_BUFFER, 0, 0, null, null, Timers.NEVER);
            call.address(SLOT, null);
            calls.add(call);
        }
    }

    private void runTimers() {
        for (Timer timer = timers.takeDue(); timer != null; timer = timers.takeDue()) {
            ((Timer.Action) timer).due();
        }
    }

    private List<Long> sent() {
        order.run(outlet);
        return sent;
    }

    /** Six commands are refused in any order, and two new ones wait for them. */
    @RepeatedTest(30)
    void sendsRefusedCommandsInTheirFirstOrder(RepetitionInfo repetition) {
        List<CoreCall> refused = new ArrayList<>(calls.subList(0, 6));
        refused.forEach(call -> assertTrue(order.enter(call)));
        Collections.shuffle(refused, new Random(repetition.getCurrentRepetition()));
        order.refuse(refused.get(0), 0);
        assertFalse(order.enter(calls.get(6)));
        order.refuse(refused.get(1), 0);
        assertFalse(order.enter(calls.get(7)));
        order.leave(refused.get(1));
        for (CoreCall call : refused.subList(2, 6)) {
            assertEquals(List.of(), sent());
            order.refuse(call, 0);
        }

        assertEquals(
                LongStream.rangeClosed(1, 8)
                        .filter(sequence -> sequence != refused.get(1).sequence())
                        .boxed()
                        .toList(),
                sent());
    }

    @Test
    void waitsForTheLatestTimeOfRefusedCommands() {
        calls.subList(0, 3).forEach(order::enter);
        order.refuse(calls.get(0), 20);
        order.refuse(calls.get(1), 10);
        order.leave(calls.get(2));
        timers.setNow(19);
        runTimers();
        assertEquals(List.of(), sent());

        timers.setNow(20);
        runTimers();
        assertEquals(List.of(1L, 2L), sent());
        assertTrue(order.enter(calls.get(3)));
    }

    @Test
    void holdsASlotOnlyWhileCommandsAreUnanswered() {
        order.hold(SLOT);
        assertTrue(order.enter(calls.get(0)));
        order.hold(SLOT);
        assertFalse(order.enter(calls.get(1)));
        order.leave(calls.get(0));
        assertEquals(List.of(2L), sent());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void keepsABarrierWhenAnEarlierCommandIsAnswered(boolean isRead) {
        calls.get(1).traits().describe(isRead, false, ResendRule.NEVER);
        calls.get(1).makeBarrier(true);
        assertTrue(order.enter(calls.get(0)));
        assertTrue(order.enter(calls.get(1)));
        order.leave(calls.get(0));
        assertEquals(List.of(), sent());

        assertFalse(order.enter(calls.get(2)));
        order.leave(calls.get(1));
        assertEquals(List.of(3L), sent());
    }

    @Test
    void letsNothingOvertakeAWriteThatIsABarrier() {
        calls.get(0).makeBarrier(true);
        assertTrue(order.enter(calls.get(0)));
        calls.get(1).traits().describe(true, false, ResendRule.NEVER);
        assertFalse(order.enter(calls.get(1)));
        order.leave(calls.get(0));
        assertEquals(List.of(2L), sent());
        assertTrue(order.enter(calls.get(2)));
    }
}
