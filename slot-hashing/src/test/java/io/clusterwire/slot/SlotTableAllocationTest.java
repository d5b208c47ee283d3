package io.clusterwire.slot;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.testing.Allocation;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A refresh copies the table only if an owner has changed. */
class SlotTableAllocationTest {
    private static final int DRAFT = 256;
    private static final int SLOT_BITS = SlotHash.SLOT_COUNT / Byte.SIZE;

    private final SlotTable<String> table = new SlotTable<>();

    @BeforeEach
    void assignAllSlots() {
        inOrder().publish();
    }

    @Test
    void shouldAllocateOnlyTheDraftForRangesInOrder() {
        assertThat(Allocation.leastBytesOf(() -> inOrder().publish())).isLessThan(DRAFT);
        assertThat(Allocation.leastBytesOf(() -> inOrder().publishAssigned())).isLessThan(DRAFT);
    }

    @Test
    void shouldCopyNoTableForRangesInAnotherOrder() {
        assertThat(refresh(draft -> draft.assign(8192, 16383, "b").assign(0, 8191, "a")))
                .isLessThan(DRAFT + SLOT_BITS);
    }

    @Test
    void shouldCopyNoTableForAReplyThatLacksSlots() {
        assertThat(refresh(draft -> draft.assign(0, 8191, "a"))).isLessThan(DRAFT);
        assertThat(refresh(draft -> {})).isLessThan(DRAFT);
        assertThat(table.get(8192)).isEqualTo("b");
    }

    @Test
    void shouldCopyNoTableForARedirectionDuringTheRefresh() {
        assertThat(refresh(draft -> {
                    table.reassign(7, "a");
                    draft.assign(0, 8191, "a").assign(8192, 16383, "b");
                }))
                .isLessThan(DRAFT);
    }

    @Test
    void shouldCopyTheTableOnceIfOwnersChange() {
        long copy = Allocation.bytesOf(() -> table.draft().assign(0, 16383, "c").publish());
        assertThat(Allocation.bytesOf(() -> inOrder().publishAssigned())).isLessThan(copy * 3 / 2);
        assertThat(table.get(0)).isEqualTo("a");
    }

    @Test
    void shouldCopyNoTableForFurtherRedirections() {
        inOrder().publishAssigned();
        table.reassign(7, "b");
        assertThat(Allocation.bytesOf(() -> table.reassign(8, "b"))).isLessThan(SLOT_BITS);
    }

    private SlotTable.Draft<String> inOrder() {
        return table.draft().assign(0, 8191, "a").assign(8192, 16383, "b");
    }

    private long refresh(Consumer<SlotTable.Draft<String>> reply) {
        return Allocation.leastBytesOf(() -> {
            SlotTable.Draft<String> draft = table.draft();
            reply.accept(draft);
            draft.publishAssigned();
        });
    }
}
