package io.clusterwire.nodes.text;

import static io.clusterwire.nodes.internal.Ports.MAX_PORT;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterwire.nodes.ClusterNodeBuilder;
import io.clusterwire.nodes.Problem;
import io.clusterwire.nodes.internal.AuxFields;
import io.clusterwire.nodes.internal.Numbers;
import io.clusterwire.nodes.internal.Problems;
import io.clusterwire.slot.internal.Escaped;
import io.clusterwire.slot.internal.Words;
import java.util.LinkedHashMap;
import java.util.Map;

/** The address field: {@code host:port@bus-port,hostname,name=value,…}. */
final class AddressWords {
    private static final String PLACE = "field 2 (address)";

    private final byte[] in;
    private final Problems problems;
    /** Start of the items after the first comma; greater than {@link #auxEnd} if there are none. */
    private int auxFrom;

    private int auxEnd;

    AddressWords(byte[] in, Problems problems) {
        this.in = in;
        this.problems = problems;
    }

    /** Reads host and ports. Returns false, after a report, if the line cannot be used. */
    boolean parse(int line, int from, int to, ClusterNodeBuilder target) {
        int comma = skipDigitsAndDots(from, to);
        int colon = -1;
        int busAt = -1;
        int portColon = -1;
        boolean control = false;
        for (; comma < to && in[comma] != ','; comma = skipDigitsAndDots(comma + 1, to)) {
            byte c = in[comma];
            if (c == ':') {
                colon = comma;
            } else if (c == '@') {
                busAt = comma;
                portColon = colon;
            }
            control |= c == 0x7f || (c < ' ' && c >= 0);
        }
        if (busAt < 0) {
            portColon = colon;
        }
        int port = portColon < 0 ? -1 : Numbers.limited(in, portColon + 1, busAt < 0 ? comma : busAt, MAX_PORT);
        int busPort = busAt < 0 ? 0 : Numbers.limited(in, busAt + 1, comma, MAX_PORT);
        if (port < 0 || port > MAX_PORT || busPort < 0 || busPort > MAX_PORT || control) {
            problems.add(
                    Problem.BAD_ADDRESS, line, PLACE, Escaped.of(in, from, to), "host:port@bus-port, ports 0..65535");
            return false;
        }
        target.host(text(from, portColon)).port(port).busPort(busAt < 0 ? -1 : busPort);
        auxFrom = comma + 1;
        auxEnd = to;
        return true;
    }

    /** Skips up to eight characters from {@code -} to {@code 9}: most of an address, and no separator. */
    private int skipDigitsAndDots(int from, int to) {
        long others = Words.outside(Words.getPadded(in, from), '-', '9');
        return Math.min(to, from + (Long.numberOfTrailingZeros(others) >>> 3));
    }

    /** Reads hostname and auxiliary fields of the address that {@link #parse} has accepted. */
    void parseAux(int line, ClusterNodeBuilder target) {
        target.hostname(null);
        Map<String, String> aux = Map.of();
        for (int start = auxFrom; start <= auxEnd; ) {
            int stop = start;
            int equals = -1;
            for (; stop < auxEnd && in[stop] != ','; stop++) {
                if (in[stop] == '=' && equals < 0) {
                    equals = stop;
                }
            }
            boolean control = NodesTextParser.hasControl(in, start, stop);
            if (start == auxFrom && equals < 0 && !control) {
                target.hostname(text(start, stop));
            } else if (equals <= start || control) {
                problems.add(Problem.BAD_AUX, line, PLACE, Escaped.of(in, start, stop), "name=value");
            } else {
                String name = text(start, equals);
                if (!AuxFields.isKnown(name)) {
                    problems.addUnknown(
                            Problem.UNKNOWN_AUX, line, PLACE, Escaped.of(name), "a field of Redis or Valkey");
                }
                String value = text(equals + 1, stop);
                long max = AuxFields.maxOf(name);
                long number = max < 0 ? 0 : Numbers.unsigned(value).orElse(-1);
                if (max >= 0 && (number < 0 || number > max)) {
                    // The field is kept as text, so a strict reader loses nothing.
                    problems.addUnknown(Problem.BAD_NUMBER, line, PLACE, Escaped.of(in, start, stop), "0.." + max);
                }
                aux = aux.isEmpty() ? new LinkedHashMap<>() : aux;
                aux.put(name, value);
            }
            start = stop + 1;
        }
        target.aux(aux);
    }

    private String text(int from, int to) {
        return new String(in, from, to - from, UTF_8);
    }
}
