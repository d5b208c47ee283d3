package io.clusterwire.cli.capture;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import tools.jackson.core.JsonGenerator;

/**
 * When a packet was captured.
 *
 * @param packet its number in the file, from 1, as Wireshark counts
 * @param nanos nanoseconds since 1970
 */
public record Stamp(long packet, long nanos) {
    /** One second in nanoseconds. */
    public static final long SECOND = 1_000_000_000L;

    private static final DateTimeFormatter MICROS = format("SSSSSS");
    private static final DateTimeFormatter NANOS = format("SSSSSSSSS");

    private static DateTimeFormatter format(String fraction) {
        return DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss." + fraction + "'Z'", Locale.ROOT)
                .withZone(ZoneOffset.UTC);
    }

    /** Returns the nanoseconds from {@code earlier} to this packet. */
    public long since(Stamp earlier) {
        return nanos - earlier.nanos;
    }

    /** Writes the members {@code time}, as exact as it was captured, and {@code packet}. */
    public void write(JsonGenerator json) {
        json.writeStringProperty("time", (nanos % 1000 == 0 ? MICROS : NANOS).format(Instant.ofEpochSecond(0, nanos)));
        json.writeNumberProperty("packet", packet);
    }

    /** Returns the time in ISO 8601, in UTC, with microseconds. */
    @Override
    public String toString() {
        return MICROS.format(Instant.ofEpochSecond(0, nanos));
    }
}
