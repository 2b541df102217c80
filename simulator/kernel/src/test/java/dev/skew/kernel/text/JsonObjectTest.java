package dev.skew.kernel.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class JsonObjectTest {

  record Point(int x) {}

  @Test
  void aNestedObjectEndsWithTheNextFieldOfItsParent() {
    assertJson(
        json -> {
          json.putObject("a").putObject("b").put("c", 1);
          json.put("d", true).putObject("e");
        },
        "{'a':{'b':{'c':1}},'d':true,'e':{}}");
  }

  @Test
  void anObjectThatHasEndedRejectsFields() {
    JsonObject.Fields late =
        json -> {
          JsonObject first = json.putObject("a");
          json.putObject("b");
          first.put("c", 1);
        };

    assertThatIllegalStateException().isThrownBy(() -> JsonText.object(late));
  }

  @Test
  void valuesAreWrittenByType() {
    assertJson(
        json ->
            json.put("a", Stream.of(Map.of("k", List.of(1.0)), new Point(2)))
                .putRaw("b", "[ ]")
                .putObjects("c", List.of(3), (out, each) -> out.put("n", each)),
        "{'a':[{'k':[1.0]},{'x':2}],'b':[ ],'c':[{'n':3}]}");
  }

  @Test
  void numbersHaveNoExponentAndAreNullUnlessFinite() {
    assertJson(
        json ->
            json.putRounded("a", 1e9)
                .putRounded("b", 0.1 + 0.2)
                .putRounded("c", Double.NaN)
                .putFinite("d", Double.POSITIVE_INFINITY)
                .putSeconds("e", 1)
                .putSeconds("f", OptionalLong.empty()),
        "{'a':1000000000,'b':0.3,'c':null,'d':null,'e':0.000000001,'f':null}");
  }

  @Test
  void emptyValuesCanBeOmitted() {
    assertJson(
        json ->
            json.putUnlessEmpty("a", "")
                .putUnlessEmpty("b", List.of())
                .putIfPresent("c", Optional.empty())
                .putIfPresent("d", Optional.of("")),
        "{'d':''}");
  }

  private static void assertJson(JsonObject.Fields fields, String expected) {
    assertThat(JsonText.object(fields)).isEqualTo(expected.replace('\'', '"'));
  }
}
