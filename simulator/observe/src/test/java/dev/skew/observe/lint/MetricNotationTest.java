package dev.skew.observe.lint;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.observe.telemetry.LabelMatcher;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class MetricNotationTest {
  private static KnownMetric read(String text, String name) {
    Map<String, KnownMetric> metrics = new TreeMap<>();
    MetricNotation.read(text, metrics);
    return Objects.requireNonNull(metrics.get(name));
  }

  @Test
  void relatedWordsFormOneTrait() {
    assertThat(read("m real +zero:a,b\n  +per:pod +unsure", "m").traits())
        .containsExactly(new Trait.ZeroIfUnlimited(List.of("a", "b"), List.of("pod"), true));
    assertThat(read("m counter +backoff:10s +backoff-max:5m +per:pod", "m").traits())
        .containsExactly(new Trait.RestartDelay(10_000, 300_000, "pod"));
    assertThat(read("m gauge +max:16", "m").traits()).containsExactly(new Trait.Bounds(0, 16));
  }

  @Test
  void aSuccessorRepeatsTheChoiceInTheBraces() {
    Trait.Removal removal =
        read("{a,b}_cpu gone +removed:exporter:2.0 +new:new_*{kind=\"cpu\"}", "b_cpu")
            .trait(Trait.Removal.class)
            .orElseThrow();

    assertThat(removal.release()).isEqualTo("exporter 2.0");
    assertThat(removal.isReplacedBy("new_b")).isTrue();
    assertThat(removal.directSuccessor().flatMap(Trait.Successor::matcher))
        .contains(LabelMatcher.equal("kind", "cpu"));
  }

  @Test
  void aSuccessorWithARemarkIsMoreThanANewName() {
    Trait.Removal removal =
        read("m gone +removed:exporter:2.0 +new:n -- it is in seconds", "m")
            .trait(Trait.Removal.class)
            .orElseThrow();

    assertThat(removal.directSuccessor()).isEmpty();
    assertThat(removal.advice()).isEqualTo("use n; it is in seconds");
  }

  @Test
  void anEntryThatOnlyNamesAMetricKeepsEarlierFacts() {
    assertThat(read("m counter +time\nm real", "m").properties())
        .containsExactly(KnownMetric.Property.COUNTS_TIME);
  }

  @Test
  void unknownAndIncompleteTraitsAreIgnored() {
    assertThat(read("m gauge +shiny +backoff:10s +lost:a", "m").traits()).isEmpty();
  }
}
