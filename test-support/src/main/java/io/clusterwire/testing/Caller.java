package io.clusterwire.testing;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.lang.invoke.MethodType;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Calls public methods by their names, records them, and can replace one argument with a value that may be invalid. */
public final class Caller {
    private final Map<List<Object>, Method> methods = new HashMap<>();
    /** The number of the replacement to make, counted over all arguments of all calls; negative for none. */
    private int pending = -1;

    private String replacement = "";

    Caller() {}

    /** Calls a method of an object, or a static method if {@code target} is a class. */
    public void call(Object target, String name, Object... arguments) {
        Method method = find(target instanceof Class<?> type ? type : target.getClass(), name, arguments);
        @Nullable Object[] passed = arguments.clone();
        for (int i = 0; i < arguments.length && pending >= 0; i++) {
            List<@Nullable Object> others = replacements(method.getParameterTypes()[i], arguments[i]);
            if (pending < others.size()) {
                passed[i] = others.get(pending);
                replacement = "replacement " + pending + " of argument " + i + " of " + name;
            }
            pending -= others.size();
        }
        try {
            method.invoke(target, passed);
        } catch (InvocationTargetException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e);
        } catch (IllegalAccessException e) {
            throw new LinkageError(method.toString(), e);
        }
    }

    /** Lets the following calls make the replacement with this number, or none if it is negative. */
    void replace(int number) {
        pending = number;
        replacement = "";
    }

    /** {@return a description of the replacement that was made; empty if there are fewer} */
    String replacement() {
        return replacement;
    }

    Set<Method> called() {
        return new HashSet<>(methods.values());
    }

    private Method find(Class<?> type, String name, Object[] arguments) {
        List<Object> key = new ArrayList<>(List.of(type, name));
        for (Object argument : arguments) {
            key.add(argument.getClass());
        }
        return methods.computeIfAbsent(
                key,
                _key -> Arrays.stream(type.getMethods())
                        .filter(method -> method.getName().equals(name) && accepts(method, arguments))
                        .findAny()
                        .orElseThrow(() -> new AssertionError("no such method: " + key)));
    }

    private static boolean accepts(Method method, Object[] arguments) {
        MethodType boxed =
                MethodType.methodType(void.class, method.getParameterTypes()).wrap();
        return boxed.parameterCount() == arguments.length
                && IntStream.range(0, arguments.length)
                        .allMatch(i -> boxed.parameterType(i).isInstance(arguments[i]));
    }

    private static List<@Nullable Object> replacements(Class<?> type, Object valid) {
        List<@Nullable Object> values = new ArrayList<>();
        if (!type.isPrimitive()) {
            values.add(null);
        }
        if (type == int.class || type == long.class) {
            values.addAll(List.of(Integer.MIN_VALUE, -1, 0, 1 << 16, Integer.MAX_VALUE));
        } else if (type == double.class) {
            values.add(Double.NaN);
        } else if (type == ByteBuf.class) {
            values.add(released((ByteBuf) valid));
        } else if (valid instanceof CharSequence text) {
            values.addAll(List.of("", text + "\r\n"));
            if (type == CharSequence.class) {
                values.add(new FailingText(text));
            }
        } else if (valid instanceof List<?> list) {
            values.add(List.of());
            values.add(failingAtLast(list));
            for (int i = 0; i < list.size(); i++) {
                values.add(Arrays.asList(withNull(list.toArray(), i)));
            }
        } else if (valid instanceof Object[] array) {
            values.add(Arrays.copyOf(array, 0));
            for (int i = 0; i < array.length; i++) {
                values.add(withNull(array, i));
            }
        }
        return values;
    }

    private static List<Object> failingAtLast(List<?> list) {
        return new AbstractList<>() {
            @Override
            public Object get(int index) {
                if (index == size() - 1) {
                    throw new IllegalStateException("the last element is not available");
                }
                return list.get(index);
            }

            @Override
            public int size() {
                return list.size();
            }
        };
    }

    private static @Nullable Object[] withNull(Object[] elements, int index) {
        @Nullable Object[] copy = elements.clone();
        copy[index] = null;
        return copy;
    }

    /** A direct buffer keeps its capacity when it is released, so it passes the checks of a range. */
    private static ByteBuf released(ByteBuf like) {
        ByteBuf buffer = Unpooled.directBuffer(like.writerIndex()).writerIndex(like.writerIndex());
        buffer.release();
        return buffer;
    }

    /** Throws for its last character. */
    private record FailingText(CharSequence text) implements CharSequence {
        @Override
        public int length() {
            return text.length();
        }

        @Override
        public char charAt(int index) {
            if (index == length() - 1) {
                throw new IllegalStateException("the last character is not available");
            }
            return text.charAt(index);
        }

        @Override
        public CharSequence subSequence(int start, int end) {
            return text.subSequence(start, end);
        }

        @Override
        public String toString() {
            return "a text that fails";
        }
    }
}
