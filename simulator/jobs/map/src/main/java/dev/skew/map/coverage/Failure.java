package dev.skew.map.coverage;

import dev.skew.kernel.Checks;
import dev.skew.kernel.text.Keyword;
import dev.skew.rehearse.tune.ApplicableFault;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * One fault of one component: how it hurts users, and what it alerts.
 *
 * @param alike the faults of equivalent components, which did not run
 * @param variations the failure under the alternatives to the assumed settings on its path
 */
public record Failure(
    ApplicableFault fault,
    Impact impact,
    Alerting alerting,
    Remedy remedy,
    List<ApplicableFault> alike,
    List<Variation> variations) {
  /** From this many pages at once, on-call must sort them before working on the failure. */
  private static final int MANY_PAGES = 4;

  /** A drill tolerates this share of failed requests. */
  private static final double MIN_DRILL_SHARE = 0.06;

  /** What a failure leaves to be done under one set of settings, from the worst to the best. */
  public enum Standing {
    UNPAGED,
    UNNOTICED,
    FINE
  }

  /** The strongest response, from the best to the worst. */
  public enum Response implements Keyword {
    PAGES,
    /** It pages in some runs only. */
    SOMETIMES,
    WARNS,
    SILENT
  }

  /**
   * The response of one rule.
   *
   * @param level {@link Response#SILENT} if it fired, but reached nobody
   * @param millis the median time from the start of the fault to its page, or else its notification
   *     or firing
   * @param namesComponent whether its name, labels or annotations name the failing component
   * @param quietAfterMillis when it resolved although the harm continued, in most runs
   * @param isAssumed whether it rests on an assumed binding
   * @param wiring the assumed targets and the undecided delivery that it needs
   */
  public record Alert(
      String rule,
      Response level,
      long millis,
      boolean namesComponent,
      OptionalLong quietAfterMillis,
      boolean isAssumed,
      Firings firings,
      List<Premise> wiring) {

    /** Creates the response of a rule whose targets and delivery are known. */
    public Alert(
        String rule,
        Response level,
        long millis,
        boolean namesComponent,
        OptionalLong quietAfterMillis,
        boolean isAssumed,
        Firings firings) {
      this(rule, level, millis, namesComponent, quietAfterMillis, isAssumed, firings, List.of());
    }

    /** All that must be true for this response; empty if it is firm. */
    public List<Premise> premises() {
      Stream<Premise> metrics =
          isAssumed ? Stream.of(new Premise(Premise.Kind.METRICS, rule)) : Stream.empty();
      return Stream.concat(wiring.stream(), metrics).toList();
    }

    public boolean isPaging() {
      return level == Response.PAGES || level == Response.SOMETIMES;
    }
  }

  /**
   * How a rule fired.
   *
   * @param runs the number of runs in which it fired
   * @param endBeforeDue whether each of its alerts resolved before its notification was due
   */
  public record Firings(int runs, boolean endBeforeDue) {}

  /**
   * What a fault does to users.
   *
   * @param harm the median of the runs with the worst level of harm
   * @param stopsWork whether a job or the delivery of a queue stopped in a run
   * @param millis how long the fault lasted
   * @param simulatedMillis how much of that was simulated; the rest continues a steady state
   */
  public record Impact(Harm harm, boolean stopsWork, long millis, long simulatedMillis) {}

  /**
   * What the rules do in the runs of a fault.
   *
   * @param alerts the alerts that fired in any run, from the first to the last
   * @param burst the most separate pages within five minutes
   */
  public record Alerting(int runs, int pagedRuns, List<Alert> alerts, int burst) {
    public Alerting {
      Checks.check(0 <= pagedRuns && pagedRuns <= runs, "paged in %d of %d runs", pagedRuns, runs);
    }
  }

  /**
   * How a failure that needs a rule can get one.
   *
   * @param catcher a rule that fires for it and on no routine event
   * @param ownAlert an alert of the team that already fires for it, and that a further rule would
   *     only duplicate
   * @param isMiswired whether the audit finds that Prometheus cannot fire or send that alert
   */
  public record Remedy(
      Optional<SymptomRule> catcher, Optional<String> ownAlert, boolean isMiswired) {
    static final Remedy NONE =
        new Remedy(Optional.empty(), Optional.empty(), /* isMiswired= */ false);
  }

  /** What the team must settle first, so that an alert of its own pages. */
  public enum Obstacle {
    /** Prometheus cannot fire or send the alert. */
    WIRING,
    /** The alert fires only by what Skew assumes a metric to mean. */
    ASSUMED_METRIC,
    ROUTING
  }

  /** What runs show, without a remedy, equivalents or variations. */
  public static Failure observed(ApplicableFault fault, Impact impact, Alerting alerting) {
    return new Failure(fault, impact, alerting, Remedy.NONE, List.of(), List.of());
  }

  public Harm harm() {
    return impact.harm;
  }

  public long millis() {
    return impact.millis;
  }

  public long simulatedMillis() {
    return impact.simulatedMillis;
  }

  public int runs() {
    return alerting.runs;
  }

  public int pagedRuns() {
    return alerting.pagedRuns;
  }

  public List<Alert> alerts() {
    return alerting.alerts;
  }

  public int burst() {
    return alerting.burst;
  }

  public Optional<SymptomRule> catcher() {
    return remedy.catcher;
  }

  public Optional<String> ownAlert() {
    return remedy.ownAlert;
  }

  public Obstacle obstacleTo(String ownAlert) {
    if (cases()
        .anyMatch(
            each -> each.remedy.isMiswired && each.ownAlert().equals(Optional.of(ownAlert)))) {
      return Obstacle.WIRING;
    }
    boolean isAssumed =
        cases()
            .flatMap(each -> each.alerts().stream())
            .anyMatch(alert -> alert.rule.equals(ownAlert) && alert.isAssumed);
    return isAssumed ? Obstacle.ASSUMED_METRIC : Obstacle.ROUTING;
  }

  public String name() {
    return fault.name();
  }

  /** The same result for the fault of an equivalent component. */
  Failure at(ApplicableFault other) {
    return new Failure(other, impact, alerting, remedy, List.of(), variations);
  }

  public Failure with(List<ApplicableFault> equivalents, List<Variation> others) {
    return new Failure(fault, impact, alerting, remedy, equivalents, others);
  }

  Failure with(Remedy other) {
    return new Failure(fault, impact, alerting, other, alike, variations);
  }

  public Response response() {
    if (pagedRuns() > 0) {
      return pagedRuns() == runs() ? Response.PAGES : Response.SOMETIMES;
    }
    return alerts().stream().map(Alert::level).sorted().findFirst().orElse(Response.SILENT);
  }

  public boolean hurts() {
    return harm().level() == Harm.Level.LASTING;
  }

  /** The damage that requests do not show, such as messages that wait; empty for none. */
  public Optional<String> risk() {
    if (hurts()) {
      return Optional.empty();
    }
    return impact.stopsWork && !fault.stopsWork()
        ? Optional.of("jobs or messages are not done")
        : fault.risk();
  }

  /** Whether requests go on, but a job or the consumer of a queue does not do its work. */
  public boolean stopsWork() {
    return !hurts() && (impact.stopsWork || fault.stopsWork());
  }

  /** Whether it stops work, and notifies nobody. */
  public boolean stopsWorkUnnoticed() {
    return stopsWork() && isUnnoticedRisk();
  }

  /** Whether it hurts users under the assumed settings, and cannot be relied on to page. */
  public boolean isUnpaged() {
    return hurts() && response() != Response.PAGES;
  }

  /** Whether it is unpaged under all alternatives too. */
  public boolean isGap() {
    return isUnpaged() && !isConditional();
  }

  /** Whether an assumed setting or a premise decides if it is a gap. */
  public boolean isConditional() {
    return flips().stream().anyMatch(each -> each.failure().isUnpaged() != isUnpaged())
        || (!isUnpaged() && cases().anyMatch(Failure::mayBeUnpaged));
  }

  /** Whether it is a gap or conditional. */
  public boolean mayBeGap() {
    return cases().anyMatch(Failure::mayBeUnpaged);
  }

  private boolean mayBeUnpaged() {
    return isUnpaged() || (hurts() && !ownPremises().isEmpty());
  }

  /** Whether an assumed setting or a premise decides its standing. */
  public boolean dependsOnAssumption() {
    return !flips().isEmpty() || !premises().isEmpty();
  }

  /**
   * The premises of each alert that covers it, if none of those alerts is firm. The premises of one
   * alert are enough.
   */
  public List<List<Premise>> premises() {
    List<List<Premise>> all =
        cases()
            .filter(any -> standing() == Standing.FINE)
            .flatMap(each -> each.ownPremises().stream())
            .distinct()
            .toList();
    return all.stream()
        .filter(
            each -> all.stream().noneMatch(it -> it.size() < each.size() && each.containsAll(it)))
        .toList();
  }

  /** Harm to users needs a page, and stopped work any notification. */
  private List<List<Premise>> ownPremises() {
    if (standing() != Standing.FINE || !(hurts() || stopsWork())) {
      return List.of();
    }
    List<Alert> covering =
        hurts()
            ? pages()
            : alerts().stream().filter(each -> each.level != Response.SILENT).toList();
    boolean hasFirmAlert =
        covering.stream()
            .anyMatch(each -> each.level != Response.SOMETIMES && each.premises().isEmpty());
    return hasFirmAlert
        ? List.of()
        : covering.stream().map(Alert::premises).filter(each -> !each.isEmpty()).toList();
  }

  public Standing standing() {
    if (isUnpaged()) {
      return Standing.UNPAGED;
    }
    return isUnnoticedRisk() ? Standing.UNNOTICED : Standing.FINE;
  }

  /**
   * The variations with another standing, without those that only add to one with the same effect.
   */
  public List<Variation> flips() {
    List<Variation> all = variations.stream().filter(each -> differsFrom(each.failure())).toList();
    return all.stream()
        .filter(
            each ->
                all.stream()
                    .noneMatch(
                        other ->
                            each.buildsOn(other)
                                && each.failure().standing() == other.failure().standing()))
        .toList();
  }

  /** A fault that pages in some runs can page in the next ones by chance. */
  private boolean differsFrom(Failure other) {
    boolean mayBeChance = isUnpaged() && pagedRuns() > 0 && other.hurts();
    return other.standing() != standing() && !mayBeChance;
  }

  /** Itself, and the failures of its variations. */
  public Stream<Failure> cases() {
    return Stream.concat(Stream.of(this), variations.stream().map(Variation::failure));
  }

  /** The greatest harm without a page if the failure is conditional; otherwise its own harm. */
  public Harm harmAtStake() {
    return isConditional()
        ? cases()
            .filter(Failure::mayBeUnpaged)
            .map(Failure::harm)
            .max(Comparator.comparingDouble(Harm::share))
            .orElseThrow()
        : harm();
  }

  /** The suggested rules that together catch it under every alternative, as far as any does. */
  public List<SymptomRule> catchers() {
    return cases().flatMap(each -> each.catcher().stream()).distinct().toList();
  }

  /** Whether it does other damage, and notifies nobody. */
  public boolean isUnnoticedRisk() {
    return risk().isPresent() && response() == Response.SILENT;
  }

  /** Whether the team should add a rule for it. */
  public boolean needsRule() {
    return cases().anyMatch(each -> each.standing() != Standing.FINE);
  }

  public boolean pagesWithoutHarm() {
    return pagedRuns() > 0 && harm().level() == Harm.Level.NONE && risk().isEmpty();
  }

  public boolean sendsManyPages() {
    return burst() >= MANY_PAGES;
  }

  /** The alerts that page, from the first to the last. */
  public List<Alert> pages() {
    return alerts().stream().filter(Alert::isPaging).toList();
  }

  /** The paging alerts that resolve while users are still hurt. */
  public List<Alert> quiet() {
    return pages().stream().filter(each -> each.quietAfterMillis.isPresent()).toList();
  }

  /** Whether {@code skew train} can play it. */
  public boolean hasDrill() {
    return hurts() && harm().share() > MIN_DRILL_SHARE && fault.fault().incident().isPresent();
  }
}
