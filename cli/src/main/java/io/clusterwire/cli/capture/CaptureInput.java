package io.clusterwire.cli.capture;

import io.clusterwire.cli.console.CliException;
import io.clusterwire.cli.console.Counted;
import io.clusterwire.cli.console.EscapedText;
import io.clusterwire.cli.console.ExitStatus;
import io.clusterwire.cli.console.Input;
import io.clusterwire.cli.console.Output;
import io.clusterwire.cli.console.Terminal;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.zip.GZIPInputStream;

/** An input that is either a packet capture, perhaps compressed with gzip, or a raw stream. */
public final class CaptureInput {
    private static final int BUFFER_BYTES = 1 << 16;
    private static final int GZIP_PROBE_BYTES = 4096;

    private final String name;
    private final Terminal terminal;
    private final InputStream in;
    private final boolean gzip;
    private final boolean capture;

    /** Examines the first bytes of {@code source}, which the caller closes. */
    public CaptureInput(String name, InputStream source, Terminal terminal) throws IOException {
        this.name = name;
        this.terminal = terminal;
        in = new BufferedInputStream(new Source(source, terminal.out()), BUFFER_BYTES);
        byte[] start = peek(PacketReader.MAGIC_BYTES);
        gzip = start.length > 1 && start[0] == 0x1f && start[1] == (byte) 0x8b;
        capture = gzip ? isCompressedCapture(peek(GZIP_PROBE_BYTES)) : PacketReader.recognises(start);
    }

    private byte[] peek(int length) throws IOException {
        in.mark(length);
        byte[] start = in.readNBytes(length);
        in.reset();
        return start;
    }

    private static boolean isCompressedCapture(byte[] start) {
        try (InputStream unpacked = new GZIPInputStream(new ByteArrayInputStream(start))) {
            return PacketReader.recognises(unpacked.readNBytes(PacketReader.MAGIC_BYTES));
        } catch (IOException e) {
            return false; // The reader of raw streams reports these bytes.
        }
    }

    /** Returns whether the input is pcap or pcapng. */
    public boolean isCapture() {
        return capture;
    }

    /** Returns the input from its first byte. */
    public InputStream raw() {
        return in;
    }

    /** Decodes the capture as far as it is readable, reports the rest on standard error, and returns the exit status. */
    public int decode(Protocol protocol) throws IOException {
        try (InputStream unpacked = gzip ? new GZIPInputStream(new Members(in), BUFFER_BYTES) : in) {
            return decode(new PacketReader(unpacked), protocol);
        }
    }

    private int decode(PacketReader reader, Protocol protocol) {
        Summary summary = new Summary(protocol);
        TcpConnections connections = new TcpConnections(protocol, summary);
        CliException failure = null;
        try {
            for (PacketReader.Packet packet = reader.next(); packet != null; packet = reader.next()) {
                Segment segment = Layers.segment(packet, summary);
                if (segment != null) {
                    connections.add(segment);
                }
            }
        } catch (EOFException e) {
            failure = CliException.endsEarly(
                    "the file is truncated after " + Counted.of(reader.last().packet(), "packet")
                            + ": tcpdump was killed or still runs, or the copy is incomplete. Write each packet at once, and stop with Ctrl-C");
        } catch (IOException e) {
            failure = CliException.unreadable(
                    "cannot be read after " + Counted.of(reader.last().packet(), "packet") + ": " + Input.reason(e)
                            + ". Copy or capture it again");
        } catch (CliException e) {
            failure = CliException.unreadable(
                    e.complaint()
                            + ". The rest is not read. Copy captures as binary files, not through a terminal, or capture again");
        }
        connections.finish();
        int status = protocol.finish(reader.last());
        status = ExitStatus.gravest(status, summary.report(reader.last().packet(), failure == null, this::complain));
        if (failure == null) {
            return status;
        }
        complain(failure.complaint() + ": " + summary.tcpdump());
        return ExitStatus.gravest(status, failure.status());
    }

    /** Writes a sentence about this input on standard error. */
    public void complain(String sentence) {
        terminal.out().flush();
        terminal.complain(EscapedText.show(name) + ": " + sentence);
    }

    /** Flushes the output before each read, which can wait for a running tcpdump. */
    private static final class Source extends FilterInputStream {
        private final Output out;

        Source(InputStream in, Output out) {
            super(in);
            this.out = out;
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            out.flush();
            return in.read(target, offset, length);
        }

        /** The stream of a named pipe throws if it is asked. */
        @Override
        public int available() {
            return 0;
        }
    }

    /** Makes GZIPInputStream look for a further member, which it does only if bytes are available. */
    private static final class Members extends FilterInputStream {
        Members(InputStream in) {
            super(in);
        }

        @Override
        public int available() {
            return 1;
        }
    }
}
