package io.clusterwire.cli.capture;

import io.clusterwire.cli.console.ExitStatus;

/** A reason why a part of a capture is not decoded: its exit status, what is counted, and cause and remedy. */
public enum Loss {
    CUT(ExitStatus.FINDINGS, "packet", "cut by the snapshot length", "Capture whole packets: TCPDUMP"),
    GAP(
            ExitStatus.FINDINGS,
            "gap",
            "where TCP segments are missing from the capture",
            "If tcpdump reported dropped packets, give it a larger buffer: TCPDUMP"),
    FRAGMENT(ExitStatus.OK, "IP fragment", "not read", "Capture on the sending host: TCPDUMP"),
    BAD_HEADER(ExitStatus.OK, "packet", "with a malformed IP or TCP header skipped", ""),
    LINK_TYPE(
            ExitStatus.FINDINGS,
            "packet",
            "of an unsupported link type skipped",
            "Capture Ethernet, Linux cooked, loopback or raw IP: TCPDUMP"),
    TLS(
            ExitStatus.OK,
            "connection",
            "encrypted with TLS",
            "No option of tcpdump decrypts them. If they are the ones you need, reproduce the problem without TLS (tls-cluster no, clients on the plain port): TCPDUMP"),
    LATE_START(ExitStatus.OK, "stream", "captured from inside a message and read from the next one", ""),
    EARLY_END(ExitStatus.ENDS_EARLY, "stream", "ending inside a message", "The connection or the capture ended there."),
    MALFORMED(ExitStatus.UNREADABLE, "malformed message", "skipped", ""),
    LARGE_FRAME(
            ExitStatus.FINDINGS,
            "frame",
            "above the limit of 16 MiB skipped",
            "Export the stream as raw bytes to read frames up to 64 MiB."),
    LARGE_ITEM(
            ExitStatus.FINDINGS,
            "message",
            "too large to be shown in full",
            "Raise the limit with --limit reply=BYTES."),
    UNCERTAIN_PAIRS(
            ExitStatus.OK,
            "connection",
            "with uncertain pairs, marked with ?",
            "After a gap, a late start or an unexpected reply, a reply can be shown with a later command or an earlier one. Start the capture before the client connects."),
    ONE_DIRECTION(
            ExitStatus.OK, "connection", "with requests only", "To see the replies, capture both directions: TCPDUMP"),
    REPLICATION(ExitStatus.OK, "replication link", "skipped", ""),
    CONNECTION_LIMIT(
            ExitStatus.FINDINGS,
            "connection",
            "interrupted at the limit of 32768 open connections or 64 MiB of unfinished messages",
            "Select fewer connections: tcpdump -r FILE -w part.pcap host ADDRESS");

    final int status;
    final String unit;
    final String cause;
    final String remedy;

    Loss(int status, String unit, String cause, String remedy) {
        this.status = status;
        this.unit = unit;
        this.cause = cause;
        this.remedy = remedy;
    }
}
