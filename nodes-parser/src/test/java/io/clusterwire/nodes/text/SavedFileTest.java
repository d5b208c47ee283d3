package io.clusterwire.nodes.text;

import static io.clusterwire.nodes.text.NodesTextReader.NODES;
import static io.clusterwire.nodes.text.NodesTextReader.NODES_CONF;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterwire.nodes.Problem;
import io.clusterwire.nodes.TopologyException;
import java.nio.charset.Charset;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** A file gives the view or the error of its clean text, however it was saved. */
@ParameterizedClass
@MethodSource("forms")
class SavedFileTest {
    /** Longer than several reads of the decoder. */
    private static final String TEXT = IntStream.range(0, 100)
            .mapToObj(i -> String.format("%040x 10.0.0.%d:6379@16379,n\u00f6de master - 0 0 1 connected %d\n", i, i, i))
            .collect(Collectors.joining());

    record Form(String charset, boolean hasMark, String lineEnd) {
        byte[] save(String text) {
            return ((hasMark ? "\uFEFF" : "") + text.replace("\n", lineEnd)).getBytes(Charset.forName(charset));
        }
    }

    @Parameter
    Form form;

    static Stream<Form> forms() {
        return Stream.of("\n", "\r\n", "\r", "\r\r\n")
                .flatMap(end -> Stream.of(
                        new Form("UTF-8", false, end),
                        new Form("UTF-8", true, end),
                        new Form("UTF-16LE", true, end),
                        new Form("UTF-16BE", true, end)));
    }

    @Test
    void shouldReadNodes() {
        assertThat(NODES.parseFile(form.save(TEXT))).isEqualTo(NODES.parse(TEXT));
        assertThat(NODES.parseFile(form.save(TEXT.strip()))).isEqualTo(NODES.parse(TEXT));
    }

    @Test
    void shouldReadANodesConf() {
        String conf = TEXT + "vars currentEpoch 2 lastVoteEpoch 1\n";
        assertThat(NODES_CONF.parseFile(form.save(conf))).isEqualTo(NODES_CONF.parse(conf));
    }

    @Test
    void shouldNameTheMalformedLine() {
        assertThatThrownBy(() -> NODES.parseFile(form.save(TEXT.replace("connected 41\n", "connected x\n"))))
                .isInstanceOfSatisfying(TopologyException.class, e -> {
                    assertThat(e.problem().code()).isEqualTo(Problem.BAD_SLOT);
                    assertThat(e.problem().line()).isEqualTo(42);
                });
    }

    @Test
    void shouldRefuseAMalformedId() {
        assertThatThrownBy(() -> NODES.parseFile(form.save("!" + TEXT))).hasMessageContaining(Problem.BAD_NODE_ID);
    }

    @Test
    void shouldRefuseAnEmptyFile() {
        assertThatThrownBy(() -> NODES.parseFile(form.save(""))).hasMessageContaining(Problem.EMPTY_INPUT);
    }
}
