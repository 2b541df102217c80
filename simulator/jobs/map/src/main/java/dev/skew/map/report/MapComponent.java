package dev.skew.map.report;

import dev.skew.kernel.text.Keyword;
import dev.skew.map.coverage.CoverageMap;
import dev.skew.map.coverage.Failure;
import dev.skew.map.coverage.FaultResult;
import dev.skew.rehearse.meter.Sentences;
import dev.skew.runs.document.Tone;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What a coverage map says about one component.
 *
 * @param failures the failures that ran on it, the worst findings first
 * @param like the equivalent components on which some of its faults ran instead
 * @param findings the findings, one for each of its planned faults that was not skipped, from the
 *     worst to the best
 */
public record MapComponent(
    String name, String kind, List<Failure> failures, List<String> like, List<Finding> findings) {

  /** The findings about a component, from the worst to the best. */
  public enum Finding implements Keyword {
    GAP,
    /** An assumed setting decides whether it needs a rule. */
    CONDITIONAL,
    UNNOTICED_RISK,
    PAGE_WITHOUT_HARM,
    /** A fault was not tested, or none ran. */
    NOT_RUN,
    /** It hurts users, and pages in every run. */
    PAGED,
    NO_GAP;

    /** Tells findings apart without color. */
    String shape() {
      return switch (this) {
        case GAP -> "■";
        case CONDITIONAL -> "?";
        case UNNOTICED_RISK -> "◆";
        case PAGE_WITHOUT_HARM -> "▲";
        case PAGED -> "●";
        case NO_GAP, NOT_RUN -> "○";
      };
    }

    Tone tone() {
      return switch (this) {
        case GAP -> Tone.BAD;
        case CONDITIONAL, UNNOTICED_RISK, PAGE_WITHOUT_HARM -> Tone.WARNING;
        case PAGED -> Tone.GOOD;
        case NO_GAP, NOT_RUN -> Tone.FAINT;
      };
    }

    boolean needsAttention() {
      return this != PAGED && this != NO_GAP;
    }

    /**
     * Returns empty for a skipped fault. Other damage shows even if harm to users was not tested.
     */
    static Optional<Finding> of(FaultResult result, CoverageMap map) {
      boolean counts = result.outcome() != FaultResult.Outcome.UNCOUNTED;
      Optional<Finding> found =
          (counts ? result.failure() : result.ownFailure()).map(each -> of(each, map));
      return result.outcome() == FaultResult.Outcome.NOT_TESTED
          ? Optional.of(found.filter(UNNOTICED_RISK::equals).orElse(NOT_RUN))
          : found;
    }

    public static Finding of(Failure failure, CoverageMap map) {
      if (failure.dependsOnAssumption()) {
        return CONDITIONAL;
      }
      if (failure.hurts()) {
        return failure.isGap() ? GAP : PAGED;
      }
      if (failure.isUnnoticedRisk()) {
        return UNNOTICED_RISK;
      }
      return map.pagesNeedlessly(failure) ? PAGE_WITHOUT_HARM : NO_GAP;
    }
  }

  /** The components of the graph, and then any other place with a planned fault. */
  public static List<MapComponent> all(CoverageMap map) {
    Map<String, String> kinds = new LinkedHashMap<>(map.components().kinds());
    map.results().forEach(each -> kinds.putIfAbsent(each.fault().component(), "other"));
    List<MapComponent> all = new ArrayList<>();
    kinds.forEach((name, kind) -> all.add(of(name, kind, map)));
    return all;
  }

  private static MapComponent of(String name, String kind, CoverageMap map) {
    List<Failure> own =
        map.where(each -> each.fault().component().equals(name)).stream()
            .sorted(Comparator.comparing(each -> Finding.of(each, map)))
            .toList();
    List<Failure> others =
        map.where(
            each ->
                !each.fault().component().equals(name)
                    && each.alike().stream().anyMatch(fault -> fault.component().equals(name)));
    return new MapComponent(
        name,
        kind,
        own,
        others.stream().map(each -> each.fault().component()).distinct().toList(),
        map.results().stream()
            .filter(each -> each.fault().component().equals(name))
            .flatMap(each -> Finding.of(each, map).stream())
            .sorted()
            .toList());
  }

  Finding worst() {
    return findings.isEmpty() ? Finding.NOT_RUN : findings.get(0);
  }

  public long count(Finding finding) {
    return findings.stream().filter(finding::equals).count();
  }

  /** The findings to act on, or else the worst one. */
  public List<Finding> shown() {
    return findings.isEmpty()
        ? List.of(worst())
        : findings.stream()
            .distinct()
            .filter(each -> each == worst() || each.needsAttention())
            .toList();
  }

  /** For example, {@code 2 gaps}. */
  public String text(Finding finding) {
    long count = count(finding);
    return switch (finding) {
      case GAP -> Sentences.count(count, "gap");
      case CONDITIONAL -> count + " conditional";
      case UNNOTICED_RISK -> count + " unnoticed";
      case PAGE_WITHOUT_HARM -> Sentences.count(count, "needless page");
      case PAGED -> count + " of " + count + " paged";
      case NO_GAP -> "no gap";
      case NOT_RUN -> count == 0 ? "not run" : count + " not tested";
    };
  }
}
