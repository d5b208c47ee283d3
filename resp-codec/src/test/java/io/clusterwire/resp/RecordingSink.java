package io.clusterwire.resp;

import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;

/** Collects bytes, and the length of each write. */
final class RecordingSink extends ByteArrayOutputStream {
    final List<Integer> lengths = new ArrayList<>();

    @Override
    public synchronized void write(byte[] bytes, int from, int length) {
        lengths.add(length);
        super.write(bytes, from, length);
    }
}
