package io.clusterwire.nodes.internal.dump.syntax;

import static io.clusterwire.nodes.internal.Ports.MAX_PORT;

import io.clusterwire.nodes.Endpoint;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Addresses {@code host:port} in the text around a listing. */
public final class Addresses {
    private static final Pattern ADDRESS = Pattern.compile("([^\\s\\p{Cntrl}<,]*):([0-9]{1,5})");

    private Addresses() {}

    /** The address; null if the port is missing or too large, or the host is a placeholder such as {@code <ip>} or no word. */
    public static @Nullable Endpoint parse(String text) {
        Matcher address = ADDRESS.matcher(text);
        if (!address.matches() || Integer.parseInt(address.group(2)) > MAX_PORT) {
            return null;
        }
        return Endpoint.of(address.group(1), Integer.parseInt(address.group(2)));
    }
}
