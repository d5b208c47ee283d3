package io.clusterwire.nodes.internal;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Pattern;

/** Assembles a POSIX shell script from files of functions. Plan scripts and the scripts of the command line share those of this package. */
public final class ShellScript {
    private static final Pattern USER = Pattern.compile(" --user ((?:[^ '\\\\]|'[^']*+'|\\\\.)++)");

    private final StringBuilder text = new StringBuilder("#!/bin/sh\n");
    private final Set<String> included = new HashSet<>();
    private final String cli;

    /** Starts a script with a comment, and with the function {@code call}, which reaches a node with the shell words {@code cli}. */
    public ShellScript(String comment, String cli) {
        this.cli = cli;
        comment.lines().forEach(line -> line(("# " + line).strip()));
        line("# Password: set REDISCLI_AUTH.");
        line("\ncli() {\n    limited " + cli + " \"$@\"\n}");
        include(ShellScript.class, "call.sh");
    }

    /** Adds the functions that check nodes and replies, and the preflight of steps that move or discard keys. */
    public ShellScript withGuards() {
        return include(ShellScript.class, "guards.sh").include(ShellScript.class, "preflight.sh");
    }

    /** Adds the functions that move a slot key by key. */
    public ShellScript withKeyMoves() {
        if (!included.contains("move-keys.sh")) {
            String user = USER.matcher(cli)
                    .results()
                    .reduce((a, b) -> b)
                    .map(last -> last.group(1))
                    .orElse("''");
            line("\nuser=" + user);
            line("# shellcheck disable=SC2016,SC2088,SC2089 # printed, not run\ncli_text=" + ShellWords.quote(cli));
        }
        return include(ShellScript.class, "duplicates.sh").include(ShellScript.class, "move-keys.sh");
    }

    /** Adds a resource of a class, once. */
    public ShellScript include(Class<?> owner, String file) {
        if (!included.add(file)) {
            return this;
        }
        try (InputStream in = owner.getResourceAsStream(file)) {
            if (in == null) {
                throw new IllegalStateException(file + " is missing from the jar");
            }
            line("");
            new String(in.readAllBytes(), StandardCharsets.US_ASCII).lines().forEach(this::line);
            return this;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Adds a line of code. */
    public ShellScript line(String code) {
        text.append(code).append('\n');
        return this;
    }

    @Override
    public String toString() {
        return text.toString();
    }
}
