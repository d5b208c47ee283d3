package io.clusterwire.examples.guide;

import io.clusterwire.slot.*;
import java.util.*;
import java.util.function.*;

/** The code of <em>Hash keys to slots</em>. */
final class SlotGuide {
    private SlotGuide() {}

    static List<Integer> hash() {
        int slot = SlotHash.slot("foo"); // 12182
        int crc = SlotHash.crc16("123456789"); // 0x31c3
        return List.of(slot, crc);
    }

    static String hashedPart(String key) {
        long bounds = HashTag.bounds(key);
        return bounds == HashTag.NONE ? key : key.substring(HashTag.start(bounds), HashTag.end(bounds));
    }

    static String keyInSlot() {
        String key = "{" + HashTag.forSlot(7000) + "}:lock";
        return key;
    }

    static SortedMap<Integer, List<String>> group() {
        List<String> keys = List.of("user:{42}:name", "foo", "user:{42}:mail");
        SortedMap<Integer, List<String>> groups = SlotHash.groupBySlot(keys, SlotHash::slot); // slots 8000 and 12182
        return groups;
    }

    static SlotSet uncovered() {
        SlotSet first = SlotSet.parse("0-5460 7000");
        SlotSet second = SlotSet.ofRange(10923, 16383);
        SlotSet uncovered = first.union(second).complement(); // 5461-6999 7001-10922
        return uncovered;
    }

    static void visit(SlotSet slots, IntConsumer action) {
        for (int slot = slots.nextSet(0); slot < SlotHash.SLOT_COUNT; slot = slots.nextSet(slot + 1)) {
            action.accept(slot);
        }
    }

    static BitSet toBitSet(SlotSet slots) {
        byte[] bitmap = new byte[SlotSet.BITMAP_LENGTH];
        slots.copyBitmap(bitmap, 0);
        return BitSet.valueOf(bitmap);
    }

    static SlotSet toSlotSet(BitSet bits) {
        return SlotSet.ofBitmap(Arrays.copyOf(bits.toByteArray(), SlotSet.BITMAP_LENGTH), 0);
    }

    static String route() {
        SlotTable<String> table = new SlotTable<>();
        SlotTable.Draft<String> draft = table.draft(); // before you request the topology
        draft.assign(0, 8191, "a:6379").assign(8192, 16383, "b:6379");
        draft.publish();

        String owner = table.get(SlotHash.slot("foo")); // b:6379; null for a slot without an owner
        table.reassign(12182, "c:6379"); // after MOVED
        return owner + ", " + table.get(12182);
    }
}
