package io.clusterwire.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/**
 * Makes each writing method of a module fail at each point in turn. The buffer must keep no part of the item, and the
 * same writer must then write an item correctly.
 *
 * @param <W> the writer that is used again after a failure
 */
public abstract class FailedWriteContract<W> {
    /** Writes one whole command, reply, text or frame. Calls through the caller count as tested. */
    public interface Item<W> {
        void write(W writer, ByteBuf out, Caller caller);
    }

    private static final byte[] BEFORE = {'f', 'i', 'r', 's', 't'};

    /** The short build gives each capacity to one in ten kinds of buffers. */
    private static final int STRIDE = 10 / Repetitions.of(10);

    protected abstract W newWriter();

    /** {@return the items by their names} */
    protected abstract Map<String, Item<W>> items();

    /** {@return any public class of the module} */
    protected abstract Class<?> module();

    /** {@return those {@link BufferMethods} that write nothing into a buffer, with a name for each overload} */
    protected abstract List<String> otherMethods();

    @Test
    public void shouldListEachWritingMethod() throws Exception {
        Caller caller = new Caller();
        items().values().forEach(item -> item.write(newWriter(), Unpooled.buffer(), caller));
        List<String> untested = new ArrayList<>();
        for (Method method : BufferMethods.of(module())) {
            if (!caller.called().contains(method)) {
                untested.add(BufferMethods.name(method));
            }
        }
        assertEquals(
                otherMethods().stream().sorted().toList(),
                untested.stream().sorted().toList(),
                "methods that no item calls");
    }

    @TestFactory
    public Stream<DynamicTest> shouldWriteTheSameBytesIntoEachShape() {
        return tests(Trial::writeIntoEachShape);
    }

    @TestFactory
    public Stream<DynamicTest> shouldLeaveNothingInFullBuffer() {
        return tests(Trial::failAtEachCapacity);
    }

    @TestFactory
    public Stream<DynamicTest> shouldLeaveNothingAfterInvalidArgument() {
        return tests(Trial::failAtEachArgument);
    }

    private Stream<DynamicTest> tests(Consumer<Trial> test) {
        return items().entrySet().stream()
                .map(item -> DynamicTest.dynamicTest(item.getKey(), () -> test.accept(new Trial(item))));
    }

    private final class Trial {
        private final String name;
        private final Item<W> item;
        private final W writer = newWriter();
        private final Caller caller = new Caller();
        private final ByteBuf before = Unpooled.wrappedBuffer(BEFORE);
        /** The bytes before the item, and the item as a new writer writes it. */
        private final ByteBuf whole = Unpooled.buffer().writeBytes(BEFORE);

        Trial(Map.Entry<String, Item<W>> entry) {
            name = entry.getKey();
            item = entry.getValue();
            item.write(newWriter(), whole, caller);
            assertTrue(whole.readableBytes() > BEFORE.length, name);
        }

        void writeIntoEachShape() {
            for (ByteBuf out : growingBuffers()) {
                item.write(newWriter(), out, caller); // A used writer has larger arrays, and takes other paths.
                assertEquals(whole, out, () -> name + " into " + out);
                out.release();
            }
        }

        void failAtEachCapacity() {
            List<IntFunction<ByteBuf>> kinds = new ArrayList<>(List.of(
                    limit -> Unpooled.buffer(0, limit).writeBytes(BEFORE),
                    limit -> Unpooled.directBuffer(0, limit).writeBytes(BEFORE),
                    limit -> ByteBufAllocator.DEFAULT.heapBuffer(0, limit).writeBytes(BEFORE),
                    limit -> ByteBufAllocator.DEFAULT.directBuffer(0, limit).writeBytes(BEFORE)));
            List<ByteBuf> memories = new ArrayList<>();
            for (BufferShape shape : BufferShape.values()) {
                ByteBuf memory = shape.of(Unpooled.copiedBuffer(whole).array());
                memories.add(memory);
                kinds.add(limit ->
                        memory.retainedSlice(memory.readerIndex(), limit).writerIndex(BEFORE.length));
            }
            ByteBuf next = Unpooled.buffer();
            for (int limit = BEFORE.length; limit < whole.readableBytes(); limit++) {
                for (int kind = limit % STRIDE; kind < kinds.size(); kind += STRIDE) {
                    ByteBuf out = kinds.get(kind).apply(limit);
                    Supplier<@Nullable String> where = () -> name + " into " + out;
                    Class<? extends RuntimeException> full =
                            out.isReadOnly() ? RuntimeException.class : IndexOutOfBoundsException.class;
                    assertThrows(full, () -> item.write(writer, out, caller), where);
                    assertEquals(before, out, where);
                    item.write(writer, next.clear().writeBytes(BEFORE), caller);
                    assertEquals(whole, next, where);
                    out.release();
                }
            }
            memories.forEach(ByteBuf::release);
        }

        void failAtEachArgument() {
            for (int number = 0; ; number++) {
                String replacement = "";
                for (ByteBuf out : growingBuffers()) {
                    replacement = tryReplacement(number, out);
                    out.release();
                }
                if (replacement.isEmpty()) {
                    return;
                }
            }
        }

        private String tryReplacement(int number, ByteBuf out) {
            W fresh = newWriter();
            caller.replace(number);
            try {
                item.write(fresh, out, caller);
                return caller.replacement(); // The other value is valid too.
            } catch (RuntimeException rejected) {
                String replacement = caller.replacement();
                String where = name + " into " + out + " with " + replacement + ": " + rejected;
                assertEquals(before, out, where);
                caller.replace(-1);
                item.write(fresh, out, caller);
                assertEquals(whole, out, where);
                return replacement;
            }
        }

        /** {@return buffers with the bytes before the item} */
        private List<ByteBuf> growingBuffers() {
            List<ByteBuf> buffers = new ArrayList<>(List.of(
                    ByteBufAllocator.DEFAULT.heapBuffer(0).writeBytes(BEFORE),
                    ByteBufAllocator.DEFAULT.directBuffer(0).writeBytes(BEFORE),
                    Unpooled.buffer(0).writeBytes(BEFORE)));
            for (BufferShape shape : BufferShape.values()) {
                ByteBuf out = shape.of(BEFORE);
                if (!out.isReadOnly() && out.maxCapacity() == Integer.MAX_VALUE) {
                    buffers.add(out);
                } else {
                    out.release();
                }
            }
            return buffers;
        }
    }
}
