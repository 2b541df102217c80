package dev.skew.rehearse.incident.impact;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.BundledText;
import dev.skew.rehearse.incident.Row;
import dev.skew.rehearse.incident.Timeline;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class ImpactReaderTest {

  static Stream<Arguments> documents() {
    return Stream.of(BundledText.read(Documents.class, "/incidents/impacts.txt").split("\n=== "))
        .skip(1)
        .map(text -> text.strip().split("\n=> "))
        .map(
            parts ->
                Arguments.of(parts[0].split("\n", 2)[0], parts[0].split("\n", 2)[1], parts[1]));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("documents")
  void readsTheFacts(String name, String text, String expected) throws BadFileException {
    Timeline timeline = Documents.read(text);
    List<FactSummary> facts = FactSummary.of(ImpactReader.read(timeline), timeline);

    assertThat(facts.stream().map(ImpactReaderTest::brief)).as(name).contains(expected.split(" "));
  }

  private static String brief(FactSummary fact) {
    return fact.topic().label()
        + "="
        + (fact.value().isEmpty() ? "-" : fact.value().replaceAll("^\\S+ |:00 UTC", ""))
        + (fact.doubt().isEmpty() ? "" : "?");
  }

  @Test
  void aFactHasItsRowAndItsSentence() throws BadFileException {
    Impact impact =
        ImpactReader.read(
            Documents.read(
                """
                - 09:00 Deployed v2.4.0 of the checkout service
                - 09:02 Ana looks. About 35% of checkout requests fail with 500. Ben joins.
                - 09:25 Rolled back to v2.3.9
                - 09:27 Error rate back to normal
                """));

    assertThat(impact.severity())
        .contains(
            new Fact<>(
                new Severity.Errors(0.35),
                1,
                "a.md:2",
                "About 35% of checkout requests fail with 500.",
                ""));
    assertThat(impact.start().map(Fact::row)).contains(0);
    assertThat(impact.end().map(Fact::row)).contains(2);
  }

  @Test
  void aTimeInTheProseHasTheRowOfThatTime() throws BadFileException {
    Impact impact =
        ImpactReader.read(
            Documents.read(
                """
                ## Summary
                The site was down from 09:00 to 09:25.
                ## Timeline
                - 08:00 Ana arrives
                - 09:00 Ana unplugs a cable
                """));

    assertThat(impact.start().map(Fact::row)).contains(1);
    assertThat(impact.end().map(Fact::row)).contains(-1);
  }

  @Test
  void aLongSentenceIsCut() {
    String text = "The site is down " + "a-".repeat(200_000) + " 9:00 ".repeat(50_000);
    Row row = new Row("a.md", 1, "", null, 0, "", "", text, "", null, "", "");

    Impact impact = ImpactReader.read(new Timeline("", List.of(row)));

    assertThat(impact.start().orElseThrow().sentence()).hasSize(300).endsWith("...");
  }

  @Test
  void anEmptyTimelineHasNoFacts() {
    assertThat(ImpactReader.read(new Timeline("", List.of()))).isEqualTo(Impact.UNKNOWN);
  }
}
