package dev.skew.map.report;

import dev.skew.map.coverage.CoverageMap;
import dev.skew.map.coverage.Failure;
import dev.skew.map.coverage.FaultResult;
import dev.skew.map.coverage.FaultResult.Outcome;
import dev.skew.rehearse.meter.Sentences;
import dev.skew.runs.document.Limit;
import dev.skew.runs.document.Paragraph;
import dev.skew.runs.document.Section;
import dev.skew.runs.document.Table;
import dev.skew.runs.document.Table.Row;
import dev.skew.runs.document.Text;
import dev.skew.runs.document.Tone;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the short report of a coverage map shows besides its tasks. */
public record MapReview(CoverageMap map) {
  private static final Limit SENTENCES = new Limit(3);

  /** What the loss of a component does, from the worst to the best. */
  private enum Loss {
    UNPAGED("no page", Tone.BAD),
    SOMETIMES("a page in some runs", Tone.BAD),
    CONDITIONAL("depends on an assumption", Tone.WARNING),
    NOT_TESTED("not tested", Tone.WARNING),
    UNNOTICED("other damage, unnoticed", Tone.WARNING),
    STOPS_WORK("stops work, noticed", Tone.PLAIN),
    PAGED("pages", Tone.GOOD),
    HARMLESS("no lasting harm to requests", Tone.PLAIN);

    private final String text;
    private final Tone tone;

    Loss(String text, Tone tone) {
      this.text = text;
      this.tone = tone;
    }

    static Loss of(FaultResult result) {
      return switch (result.outcome()) {
        case GAP -> result.failure().orElseThrow().pagedRuns() > 0 ? SOMETIMES : UNPAGED;
        case CONDITIONAL -> CONDITIONAL;
        case NOT_TESTED, SKIPPED, UNCOUNTED -> NOT_TESTED;
        case PAGES -> PAGED;
        case STOPS_WORK, UNNOTICED, HARMLESS ->
            withoutHarmToRequests(result.failure().orElseThrow());
      };
    }

    private static Loss withoutHarmToRequests(Failure failure) {
      if (failure.dependsOnAssumption()) {
        return CONDITIONAL;
      }
      if (failure.isUnnoticedRisk()) {
        return UNNOTICED;
      }
      return failure.stopsWork() ? STOPS_WORK : HARMLESS;
    }
  }

  /** The result of the total loss of each component, with one row for each result. */
  public Section losses() {
    Map<Loss, List<String>> components = new EnumMap<>(Loss.class);
    for (FaultResult each : map.totalLosses()) {
      if (each.reason() != FaultResult.Reason.ADDED) {
        components.computeIfAbsent(Loss.of(each), key -> new ArrayList<>()).add(component(each));
      }
    }
    Table table =
        Table.of(
            List.of(),
            components.entrySet(),
            each -> Row.of(label(each.getKey()), Text.of(String.join(", ", each.getValue()))));
    return Section.of("If a whole component is down", table);
  }

  private Text label(Loss loss) {
    boolean mayPage = loss == Loss.UNPAGED && !map.untested().isEmpty();
    return Text.of(loss.tone, mayPage ? "no tested alert pages" : loss.text);
  }

  private static String component(FaultResult loss) {
    Optional<String> harm =
        loss.failure()
            .filter(each -> each.hurts() || each.isConditional())
            .filter(each -> loss.outcome() != Outcome.NOT_TESTED)
            .map(each -> " (" + MapText.harm(each.harmAtStake()) + ")");
    return loss.fault().component() + harm.orElse("") + MapText.mark(loss);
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
