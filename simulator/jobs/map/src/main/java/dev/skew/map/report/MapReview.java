package dev.skew.map.report;

import dev.skew.map.coverage.CoverageMap;
import dev.skew.map.coverage.Failure;
import dev.skew.rehearse.meter.Sentences;
import dev.skew.runs.document.Limit;
import dev.skew.runs.document.Paragraph;
import dev.skew.runs.document.Section;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the short report of a coverage map shows besides its tasks. */
public record MapReview(CoverageMap map) {
  private static final Limit SENTENCES = new Limit(3);

  /** The result of the total loss of each component, with one row for each result. */
  public Section losses() {
    return Section.of("If a whole component is down");
  }

  /** The gaps with the largest harm that the reader has not seen yet. None of them is left out. */
  public Section worstGapsExcept(List<Failure> described) {
    List<Failure> worst = gapsExcept(described).filter(this::hasLargestHarm).toList();
    FailureText words = new FailureText(map);
    String names =
        worst.stream().skip(SENTENCES.max()).map(Failure::name).collect(Collectors.joining(", "));
    return Section.of("Other gaps with the largest harm")
        .counting(worst, "gap")
        .then(SENTENCES.shown(worst).stream().map(words::withName).map(Paragraph::new).toList())
        .then(SENTENCES.remainder(worst, count -> "And %,d more: %s.".formatted(count, names)));
  }

  /** Counts the gaps that remain, as in {@code 4 smaller gaps (up to 33 % fail)}. */
  public Optional<String> lesserGapsExcept(List<Failure> described) {
    List<Failure> lesser = gapsExcept(described).filter(each -> !hasLargestHarm(each)).toList();
    int count = lesser.stream().mapToInt(each -> 1 + each.alike().size()).sum();
    return lesser.stream()
        .findFirst()
        .map(
            worst ->
                "%s (up to %s)"
                    .formatted(Sentences.count(count, "smaller gap"), MapText.harm(worst.harm())));
  }

  private Stream<Failure> gapsExcept(List<Failure> described) {
    List<String> names = described.stream().map(Failure::name).toList();
    return map.gaps().stream().filter(each -> !names.contains(each.name()));
  }

  private boolean hasLargestHarm(Failure gap) {
    return Math.round(100 * gap.harm().share())
        == Math.round(100 * map.gaps().get(0).harm().share());
  }
}
