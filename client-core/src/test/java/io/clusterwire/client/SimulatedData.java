package io.clusterwire.client;

import java.util.List;
import java.util.Map;

/** What commands do to the data of one server. All values are texts; replies are in RESP and show as much as possible. */
final class SimulatedData {
    static final String NULL = "_\r\n";
    static final String OK = "+OK\r\n";

    private SimulatedData() {}

    /** The slot of a key or channel: {@code {2}x} is in the slot with the number 2. */
    static int slotOf(String key) {
        return key.charAt(1) - '0';
    }

    static List<String> keys(List<String> words) {
        return words.stream().filter(word -> word.startsWith("{")).toList();
    }

    static String text(String value) {
        return value == null ? NULL : "+" + value + "\r\n";
    }

    static String array(List<String> replies) {
        return "*" + replies.size() + "\r\n" + String.join("", replies);
    }

    static String run(Map<String, String> data, List<String> words) {
        List<String> keys = keys(words);
        String last = words.get(words.size() - 1);
        return switch (words.get(0)) {
            case "GET" -> text(data.get(keys.get(0)));
            case "MGET", "FCALL_RO" ->
                array(keys.stream().map(key -> text(data.get(key))).toList());
            case "KEYS" ->
                array(data.keySet().stream().sorted().map(SimulatedData::text).toList());
            case "GETDEL", "BLPOP" -> text(data.remove(keys.get(0)));
            case "SUNIONSTORE" -> text(data.compute(keys.get(0), (key, old) -> data.get(keys.get(1))));
            case "APPEND", "EVALSHA", "EVAL", "JSON.APPEND" -> {
                String value = data.merge(keys.get(0), last, (old, more) -> old + "," + more);
                yield words.get(1).equals("fails") ? "-TRYAGAIN " + value + "\r\n" : text(value);
            }
            case "FCALL" ->
                array(keys.stream()
                        .map(key -> text(data.merge(key, last, (old, more) -> old + "," + more)))
                        .toList());
            case "SET", "MSET" -> {
                keys.forEach(key -> data.put(key, last));
                yield OK;
            }
            case "FLUSHALL" -> {
                data.clear();
                yield OK;
            }
            case "WATCH" -> OK;
            default -> throw new IllegalArgumentException(words.toString());
        };
    }
}
