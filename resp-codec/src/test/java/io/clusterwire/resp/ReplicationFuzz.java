package io.clusterwire.resp;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.testing.Cost;
import io.clusterwire.testing.Delivery;
import io.clusterwire.testing.FuzzTarget;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Replication streams and append-only files: the same however the bytes arrive. */
final class ReplicationFuzz implements FuzzTarget {
    private static final int BYTES_PER_BYTE = 1000;

    @Override
    public List<byte[]> seeds() {
        return Stream.of(
                        ReplicationReaderTest.DISK_BASED,
                        ReplicationReaderTest.DISKLESS,
                        ReplicationReaderTest.AOF,
                        ReplicationDatabaseTest.ALL_ENCODINGS,
                        "-LOADING x\r\n+CONTINUE\r\n" + ReplicationReaderTest.SET)
                .map(seed -> seed.getBytes(ISO_8859_1))
                .toList();
    }

    @Override
    public void check(byte[] input) {
        check(input, ReplicationReader::ofAof);
        check(input, () -> ReplicationReader.afterPsync("id", 1));
    }

    private static void check(byte[] input, Supplier<ReplicationReader> readers) {
        assertThat(read(input, readers, Delivery.IN_PIECES)).isEqualTo(read(input, readers, Delivery.WHOLE));
        Cost.assertLinear(input, BYTES_PER_BYTE, bytes -> read(bytes, readers, Delivery.WHOLE));
    }

    private static List<String> read(byte[] input, Supplier<ReplicationReader> readers, Delivery delivery) {
        ReplicationEvents events = new ReplicationEvents(readers.get());
        delivery.deliver(input, events::read);
        return Stream.concat(events.end().stream(), events.databases.stream()).toList();
    }
}
