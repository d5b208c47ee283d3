package io.clusterwire.it.docs;

import static java.util.Map.entry;
import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterwire.client.ClientOptions;
import io.clusterwire.resp.RespLimits;
import io.clusterwire.resp.command.CommandTable;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ClientOptionsTableTest {
    private static final Pattern ROW = Pattern.compile("(?m)^\\| `(with\\w+)` \\| (.+?) \\|");

    @Test
    void shouldStateEachDefaultInTheTableOrInTheJavadoc() throws IOException {
        Map<String, String> table = ROW.matcher(Files.readString(Path.of("../docs/client/production-settings.md")))
                .results()
                .collect(toMap(row -> row.group(1), row -> row.group(2).replace("`", "")));

        String source =
                Files.readString(Path.of("../client-core/src/main/java/io/clusterwire/client/ClientOptions.java"));
        Map<String, String> defaults = valuesOf(ClientOptions.DEFAULT);

        assertThat(defaults)
                .containsOnlyKeys(Stream.of(ClientOptions.class.getMethods())
                        .map(Method::getName)
                        .filter(name -> name.startsWith("with"))
                        .toList())
                .containsAllEntriesOf(table);
        defaults.forEach((option, value) -> {
            if (!table.containsKey(option) && !value.equals("none")) {
                int end = source.indexOf("public ClientOptions " + option + "(");
                assertThat(source.substring(source.lastIndexOf("/**", end), end))
                        .containsPattern("the default is " + value + "(?!,?\\d)");
            }
        });
    }

    private static Map<String, String> valuesOf(ClientOptions options) {
        return Map.ofEntries(
                entry("withPassword", text(options.password())),
                entry("withProtocol", text(options.protocol())),
                entry("withName", text(options.name())),
                entry("withDatabase", text(options.database())),
                entry("withSetup", text(options.setup())),
                entry("withOptionalSetup", text(options.optionalSetup())),
                entry("withConnectionsPerNode", text(options.connectionsPerNode())),
                entry("withMaxConnections", text(options.maxConnections())),
                entry("withReadRule", text(options.readRule())),
                entry("withZone", text(options.zone())),
                entry("withResendRule", text(options.resendRule())),
                entry("withRetriesWithoutKill", text(options.retriesWithoutKill())),
                entry("withSpreadReads", text(options.spreadsReads())),
                entry("withFailFast", text(options.failsFast())),
                entry("withOrder", text(options.isOrdered())),
                entry("withTimeout", options.timeout().toSeconds() + " s"),
                entry(
                        "withMaxUnfinishedCommands",
                        options.maxUnfinishedCommands().isEmpty() ? "100,000, shared" : "given"),
                entry("withMaxUnfinishedPerNode", options.maxUnfinishedPerNode().isEmpty() ? "a share" : "given"),
                entry("withMaxUnfinishedBytes", options.maxUnfinishedBytes().isEmpty() ? "256 MiB, shared" : "given"),
                entry("withLimits", options.limits().equals(RespLimits.DEFAULT) ? "RespLimits.DEFAULT" : "others"),
                entry("withCommands", options.commands().equals(CommandTable.builtIn()) ? "built-in" : "others"));
    }

    private static String text(Object value) {
        if (value == null || value.equals(List.of())) {
            return "none";
        }
        return value instanceof Integer number ? String.format(Locale.ROOT, "%,d", number) : value.toString();
    }
}
