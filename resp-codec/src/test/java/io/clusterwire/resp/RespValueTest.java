package io.clusterwire.resp;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class RespValueTest {
    /** Without an order, a hash table of texts with one hash code takes quadratic time. */
    @Test
    void shouldOrderTextsByUnsignedBytesAndType() {
        List<RespText> ordered = List.of(
                RespText.bulk(""), RespText.bulk("Aa"), RespText.bulk("BB"), RespText.bulk("BBB"), RespText.bulk("é"));

        assertThat(ordered).isSorted();
        assertThat(RespText.bulk("a").compareTo(RespText.bulk("a"))).isZero();
        assertThat(RespText.bulk("a").compareTo(RespText.simple("a"))).isNotZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"+\"a\"", "-\"a\"", "$\"a\"", "!\"a\"", "=\"txt\"\"a\"", "$?[\"a\"]", "|{:1 => :2} $\"a\""})
    void shouldReturnTextOfEveryString(String notation) {
        assertThat(RespValue.parse(notation).text()).isEqualTo("a");
    }

    @ParameterizedTest
    @ValueSource(strings = {":1", "nil", "*[$\"a\"]", "|{:1 => :2} :1"})
    void shouldRefuseTextOfOtherTypes(String notation) {
        assertThatIllegalStateException()
                .isThrownBy(() -> RespValue.parse(notation).text())
                .withMessageContaining("expected: a string");
    }

    @ParameterizedTest
    @ValueSource(strings = {":-5", "|{:1 => :2} :-5"})
    void shouldReturnValueOfInteger(String notation) {
        assertThat(RespValue.parse(notation).longValue()).isEqualTo(-5);
    }

    @ParameterizedTest
    @ValueSource(strings = {"$\"5\"", "#t", ",5", "nil", "*[:5]"})
    void shouldRefuseIntegerValueOfOtherTypes(String notation) {
        assertThatIllegalStateException()
                .isThrownBy(() -> RespValue.parse(notation).longValue())
                .withMessageContaining("expected: INTEGER");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                ":",
                ":x",
                ":1\r\n",
                "*[",
                "*[:1",
                "*[:1,:2]",
                "%{:1}",
                "%{:1 => }",
                "$\"",
                "$\"\\q\"",
                "|{}",
                "|{} ",
                "nil ",
                ">[]",
                "=\"t\"\"x\"",
                ",1e400"
            })
    void shouldRejectInvalidNotation(String text) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> RespValue.parse(text))
                .withMessageContaining("character");
    }

    @Test
    void shouldDistinguishValuesByEveryPart() {
        List<RespValue> values = Stream.of(
                        "+\"a\"",
                        "$\"a\"",
                        "$\"b\"",
                        "$?[\"ab\"]",
                        "$?[\"a\", \"b\"]",
                        "=\"txt\"\"a\"",
                        "=\"mkd\"\"a\"",
                        ":1",
                        ":2",
                        "#t",
                        "nil",
                        "*[]",
                        "*[:1, :1]",
                        "*[:1, :2]",
                        "*?[:1, :1]",
                        "~[:1, :1]",
                        "%{:1 => :1}",
                        "|{:1 => :2} :1",
                        "|{:1 => :1} :1",
                        "|{:1 => :1} |{:1 => :1} :1")
                .map(RespValue::parse)
                .toList();
        for (int i = 0; i < values.size(); i++) {
            for (int j = 0; j < i; j++) {
                assertThat(values.get(i)).isNotEqualTo(values.get(j));
                assertThat(values.get(j)).isNotEqualTo(values.get(i));
            }
        }
        assertThat(values.stream().map(RespValue::hashCode).distinct()).hasSizeGreaterThan(values.size() / 2);
    }

    @Test
    void shouldReturnAttributes() {
        RespValue one = RespScalar.of(1);
        RespAggregate attribute = RespAggregate.attribute(one, one);
        assertThat(one.attributes()).isEmpty();
        RespValue attributed = RespAttributed.of(List.of(attribute), one);
        assertThat(attributed.attributes()).containsExactly(attribute);
        assertThat(attributed.bare()).isSameAs(one);
    }

    static Stream<Executable> invalidValues() {
        RespValue one = RespScalar.of(1);
        RespAggregate attribute = RespAggregate.attribute(one, one);
        return Stream.of(
                () -> RespAggregate.of(RespType.INTEGER, false, List.of()),
                () -> RespAggregate.of(RespType.PUSH, true, List.of(RespText.bulk("a"))),
                () -> RespAggregate.push(one),
                () -> RespAggregate.map(one),
                () -> RespAttributed.of(List.of(), one),
                () -> RespAttributed.of(List.of(RespAggregate.map(one, one)), one),
                () -> RespAttributed.of(List.of(attribute), attribute),
                () -> RespText.verbatim("text", "a"),
                () -> RespText.verbatim("tx\u0142", "a"),
                () -> RespText.streamed(new byte[1], new byte[0]),
                () -> RespText.of(RespType.INTEGER, new byte[1]));
    }

    @ParameterizedTest
    @MethodSource("invalidValues")
    void shouldRefuseValuesThatNoServerCanSend(Executable creation) {
        assertThatIllegalArgumentException().isThrownBy(creation::execute).withMessageContaining("expected: ");
    }

    @Test
    void shouldFindEntriesOfMap() {
        RespAggregate map =
                RespAggregate.map(RespText.bulk("a"), RespScalar.of(1), RespText.simple("b"), RespScalar.NULL);
        assertThat(map.entries())
                .containsExactly(
                        Map.entry(RespText.bulk("a"), RespScalar.of(1)),
                        Map.entry(RespText.simple("b"), RespScalar.NULL));
        assertThat(map.find("b")).isEqualTo(RespScalar.NULL);
        assertThat(map.find("c")).isNull();
        assertThatIllegalStateException().isThrownBy(() -> RespAggregate.set().entries());
        assertThatIllegalStateException().isThrownBy(() -> RespAggregate.set().find("a"));
    }

    @Test
    void shouldReturnNumbersOfTheirTypeOnly() {
        assertThat(RespScalar.of(1.5).doubleValue()).isEqualTo(1.5);
        assertThatIllegalStateException().isThrownBy(() -> RespScalar.of(1).doubleValue());
        assertThatIllegalStateException().isThrownBy(() -> RespScalar.of(1).booleanValue());
        assertThatIllegalStateException().isThrownBy(() -> RespScalar.of(true).longValue());
    }

    @Test
    void shouldReturnBytesOfText() {
        RespText text = RespText.verbatim("txt", "abc");
        assertThat(text.length()).isEqualTo(3);
        assertThat(text.toByteArray()).asString(US_ASCII).isEqualTo("abc");
        assertThat(text.asByteBuf().toString(US_ASCII)).isEqualTo("abc");
        assertThat(text.format()).isEqualTo("txt");
        assertThatIllegalStateException().isThrownBy(() -> RespText.bulk("a").format());
        assertThat(((RespText) RespValue.parse("(-12")).bigIntegerValue()).isEqualTo(BigInteger.valueOf(-12));
        assertThatIllegalStateException().isThrownBy(() -> text.bigIntegerValue());
    }

    @Test
    void shouldSupportAnyDepth() {
        RespValue one = RespScalar.of(1);
        RespValue other = RespScalar.of(1);
        for (int i = 0; i < 100_000; i++) {
            one = RespAggregate.array(one);
            other = RespAggregate.array(other);
        }
        // Not assertThat(one).isEqualTo(other), which calls toString.
        assertThat(one.equals(other)).isTrue();
        assertThat(one.hashCode()).isEqualTo(other.hashCode());
        assertThat(one.equals(RespAggregate.array(other))).isFalse();
        assertThat(RespValue.parse(one.toString()).equals(one)).isTrue();
    }

    @Test
    void integerValueOfAnErrorNamesItsText() {
        assertThatThrownBy(RespText.error("WRONGTYPE x")::longValue).hasMessageContaining("WRONGTYPE x");
    }

    @ParameterizedTest
    @ValueSource(strings = {"%{:1 => :2, :3 => :4}", "%?{:1 => :2, :3 => :4}"})
    void sizeIsNeverLessThanTheNumberOfChildren(String notation) {
        RespAggregate map = (RespAggregate) RespValue.parse(notation);
        assertThatIllegalStateException().isThrownBy(map::size).withMessageContaining("entries().size()");
        assertThat(map.entries()).hasSize(2);
        assertThat(RespAggregate.of(RespType.ARRAY, false, map.children()).size())
                .isEqualTo(4);
    }
}
