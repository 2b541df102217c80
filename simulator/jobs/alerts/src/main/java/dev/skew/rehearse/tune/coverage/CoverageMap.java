package dev.skew.rehearse.tune.coverage;

import dev.skew.kernel.text.Keyword;
import dev.skew.rehearse.meter.RequestCounts;
import dev.skew.rehearse.tune.ApplicableFault;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Which failures of a system hurt its users, and what they page under one set of rules.
 *
 * @param failures from the most harmful to the least
 * @param skipped the faults of the map that have no result
 * @param untested the alerts that may page, but that the runs could not evaluate
 * @param healthy the requests of a run without a fault
 * @param presumesPages whether it counts {@link PresumedPages}
 */
public record CoverageMap(
    String system,
    Components components,
    List<Failure> failures,
    List<Skipped> skipped,
    List<String> untested,
    RequestCounts.Count healthy,
    boolean presumesPages) {
  /** Why a fault has no result. */
  public enum Reason implements Keyword {
    /** The same fault ran on an equivalent component. */
    EQUIVALENT,
    /** A larger size paged nobody, or did no harm. */
    SMALLER,
    /** It hits a job that runs less than hourly. */
    RARE_JOB,
    /** The system has nothing that it could change. */
    REFUSED,
    /** The system violated an invariant under it, or refused it in only some runs. */
    ABORTED
  }

  /**
   * A fault without a result.
   *
   * @param instead the name of the fault that stands for it; empty for none
   */
  public record Skipped(ApplicableFault fault, Reason reason, String instead) {}

  public List<Failure> where(Predicate<Failure> test) {
    return failures.stream().filter(test).toList();
  }

  /** The failures that hurt users and do not always page, from the most harmful to the least. */
  public List<Failure> gaps() {
    return where(Failure::isGap);
  }

  /** The names of the faults that apply, but whose runs gave no result. */
  public List<String> aborted() {
    return skipped.stream()
        .filter(each -> each.reason == Reason.ABORTED)
        .map(each -> each.fault.name())
        .toList();
  }

  public Optional<Failure> failure(String name) {
    return failures.stream().filter(each -> each.name().equals(name)).findFirst();
  }

  /** The rules that would catch the gaps and the unnoticed risks. */
  public List<SymptomRule> catchers() {
    return failures.stream().flatMap(each -> each.catcher().stream()).distinct().toList();
  }

  /**
   * The failures that hurt users, each in its largest size. Smaller sizes only show where a
   * threshold lies.
   */
  public List<Failure> largest() {
    Map<String, Failure> byFamily = new LinkedHashMap<>();
    for (Failure each : where(Failure::hurts)) {
      byFamily.merge(
          each.fault().fault().family(),
          each,
          (one, next) -> next.fault().fault().size() > one.fault().fault().size() ? next : one);
    }
    return List.copyOf(byFamily.values());
  }
}
