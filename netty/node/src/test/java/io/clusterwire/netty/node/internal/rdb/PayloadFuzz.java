package io.clusterwire.netty.node.internal.rdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.netty.node.CommandException;
import io.clusterwire.netty.node.StoredValue;
import io.clusterwire.testing.FuzzTarget;
import java.util.List;

/** The input is a type and a value; the target adds the version and a valid checksum. */
public final class PayloadFuzz implements FuzzTarget {
    private static final int LIMIT = 1 << 20;

    @Override
    public List<byte[]> seeds() {
        return PayloadTest.VALID.keySet().stream()
                .sorted()
                .map(PayloadTest::bytes)
                .toList();
    }

    @Override
    public void check(byte[] input) {
        for (int version : new int[] {12, 80}) {
            StoredValue value;
            try {
                value = Payload.read(PayloadTest.sealed(input, version), LIMIT, true);
            } catch (CommandException e) {
                assertThat(e).hasMessageStartingWith("ERR Bad data format");
                continue;
            }
            byte[] written = Payload.write(value);
            assertThat(written.length).isLessThan(LIMIT + 16);
            assertThat(Payload.write(Payload.read(written, 2 * LIMIT, true))).isEqualTo(written);
        }
    }
}
