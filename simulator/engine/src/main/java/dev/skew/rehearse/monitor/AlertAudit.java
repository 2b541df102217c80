package dev.skew.rehearse.monitor;

import dev.skew.observe.alert.AlertEpisode;
import dev.skew.observe.alert.AlertState;
import dev.skew.observe.alert.MetricDemand;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleStatus;
import dev.skew.observe.lint.DeliveryCheck;
import dev.skew.observe.lint.Gap;
import dev.skew.observe.lint.RuleCoverage;
import dev.skew.observe.lint.SelectorCoverage;
import dev.skew.observe.pager.Deliveries;
import dev.skew.observe.pager.PagingPolicy;
import dev.skew.observe.pager.Reach;
import dev.skew.observe.pager.Routing;
import dev.skew.observe.promql.Durations;
import dev.skew.observe.promql.Expr;
import dev.skew.rehearse.scenario.ModelFeature;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.Alarm;
import dev.skew.rehearse.simulation.AlertingConfig;
import dev.skew.rehearse.simulation.RunDates;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Determines which rules a run has tested so far, and which of its alerts were delivered. */
public final class AlertAudit {

  private static final int MAX_REASONS = 3;

  private final Monitoring monitoring;
  private final AlertingConfig config;
  private final RuleErrors errors;
  private final long nowNanos;
  private final SelectorCoverage coverage;

  private final Map<Rule, String> unevaluated = new HashMap<>(); // never iterated
  private final PagingIntent intent;

  /** Empty without a routing of the user's. */
  private final Optional<Deliveries> routed;

  private final List<AlertDelivery> deliveries;

  /** Examines a run whose monitoring system evaluates the rules of the configuration. */
  public AlertAudit(
      Monitoring monitoring, AlertingConfig config, RuleErrors errors, long nowNanos) {
    this.monitoring = monitoring;
    this.config = config.evaluatedBy(monitoring);
    this.errors = errors;
    this.nowNanos = nowNanos;
    this.coverage = RunCoverage.of(monitoring, nowNanos);
    errors.poll();
    for (RuleStatus status : monitoring.rules()) {
      if (status.evaluatedAtMillis().isEmpty()) {
        unevaluated.put(
            status.rule(),
            "rule %s was never evaluated; its group's interval is %s"
                .formatted(
                    status.rule().name(), Durations.format(status.group().intervalMillis())));
      }
    }
    this.intent = PagingIntent.of(config.alerts(), monitoring.scenario().model());
    this.routed = ownRouting().map(routing -> monitoring.deliveries(routing, nowNanos));
    List<AlertDelivery> all =
        routed
            .map(each -> AlertDelivery.of(monitoring, each, Reach.NOTIFIED))
            .orElseGet(this::withoutRouting);
    this.deliveries = all.stream().map(this::afterDowntime).toList();
  }

  private List<AlertDelivery> withoutRouting() {
    Routing byDefault = config.routingFor(monitoring.scenario());
    return AlertDelivery.unrouted(monitoring, monitoring.deliveries(byDefault, nowNanos));
  }

  private AlertDelivery afterDowntime(AlertDelivery delivery) {
    return delivery.after(monitoring.downtime(), monitoring.millisAt(nowNanos));
  }

  /**
   * The alerting rules that the run evaluated, in file order, without built-in ones of absent
   * systems.
   */
  public List<Rule.Alerting> alerts() {
    return config.alerts().stream().filter(monitoring::isListed).toList();
  }

  /** Why the absence of alerts from a rule proves nothing; empty if the rule was tested. */
  public Optional<String> untested(Rule rule) {
    return missingData(rule).or(() -> failure(rule, 0, nowNanos));
  }

  /** Why a query was not tested in a time window; empty if it was. */
  Optional<String> untested(Expr query, long fromNanos, long toNanos) {
    return explain(coverage.of(query))
        .or(() -> firstFailure(coverage.dependencies(query).stream(), fromNanos, toNanos));
  }

  Optional<String> missingData(Rule rule) {
    return explain(coverage.of(rule));
  }

  /**
   * The selectors of a testable rule that match nothing, except unused sources of a recording rule.
   */
  List<String> unmatched(Rule rule) {
    return coverage.of(rule).gaps().stream()
        .filter(gap -> gap.via().isEmpty() || gap.cause() != Gap.Cause.UNKNOWN_METRIC)
        .map(Gap::message)
        .toList();
  }

  boolean firesWithoutData(Rule rule) {
    return coverage.of(rule).firesWithoutData();
  }

  private Optional<String> explain(RuleCoverage result) {
    return result.isTestable() ? Optional.empty() : Optional.of(result.reason(config.skipped()));
  }

  /** Why a rule, or one that it reads, produced no result in a time window. */
  Optional<String> failure(Rule rule, long fromNanos, long toNanos) {
    return firstFailure(
        Stream.concat(Stream.of(rule), coverage.dependencies(rule.expression()).stream()),
        fromNanos,
        toNanos);
  }

  private Optional<String> firstFailure(Stream<Rule> rules, long fromNanos, long toNanos) {
    return rules
        .map(rule -> errors.of(rule, fromNanos, toNanos).orElse(unevaluated.getOrDefault(rule, "")))
        .filter(reason -> !reason.isEmpty())
        .findFirst();
  }

  /** Whether an alert fired only because series are missing. */
  public boolean isSpurious(AlertEpisode episode) {
    return rulesOf(episode).anyMatch(this::firesWithoutData);
  }

  /** Rules may share a name and differ in a label, such as the severity. */
  public Stream<Rule.Alerting> rulesOf(AlertEpisode episode) {
    return config.alerts().stream()
        .filter(rule -> rule.name().equals(episode.alertName()))
        .filter(
            rule ->
                rule.labels().entrySet().stream()
                    .filter(label -> label.getValue().isConstant())
                    .allMatch(
                        label ->
                            label.getValue().text().equals(episode.labels().get(label.getKey()))));
  }

  /** Whether an alert of this name is pending now, and now is no later than the given time. */
  boolean isStillPending(String alert, long untilNanos) {
    return nowNanos <= untilNanos
        && monitoring.episodes().stream()
            .anyMatch(each -> each.alertName().equals(alert) && each.state() == AlertState.PENDING);
  }

  /** Every alert that fired. */
  public List<AlertDelivery> deliveries() {
    return deliveries;
  }

  /** The paging alerts that reflect the system's state, delivered or not. */
  public List<AlertDelivery> pages() {
    List<AlertDelivery> candidates =
        routed
            .or(this::byDefaultRouting)
            .map(this::pagesAmong)
            .orElseGet(() -> deliveries.stream().filter(this::isMeantToPage).toList());
    Stream<AlertDelivery> signals =
        candidates.stream()
            .filter(
                each ->
                    !isSpurious(each.episode()) && rulesOf(each.episode()).anyMatch(this::isSignal))
            .map(this::afterDowntime);
    Stream<AlertDelivery> missedHeartbeats =
        ownRouting().stream()
            .flatMap(routing -> Heartbeat.missedIn(monitoring, routing, nowNanos).stream())
            .map(AlertDelivery::immediate);
    return Stream.concat(signals, missedHeartbeats).toList();
  }

  /** Empty in a model in which an alert without a routing pages as soon as it fires. */
  private Optional<Deliveries> byDefaultRouting() {
    Scenario scenario = monitoring.scenario();
    return ModelFeature.PAGED_WHEN_SENT.isIn(scenario.model())
        ? Optional.of(monitoring.deliveries(config.routingOutsideDrill(scenario), nowNanos))
        : Optional.empty();
  }

  /** The alerts that are meant to page or are routed to a pager, each with its first page. */
  private List<AlertDelivery> pagesAmong(Deliveries delivered) {
    Routing routing = delivered.routing();
    return AlertDelivery.of(monitoring, delivered, Reach.PAGED).stream()
        .filter(
            each ->
                isMeantToPage(each)
                    || PagingPolicy.whyNotPaging(routing, each.episode().labels()).isEmpty())
        .map(each -> each.asPage(routing))
        .toList();
  }

  boolean isMeantToPage(AlertDelivery alert) {
    return intent.includes(alert.episode().labels());
  }

  /** The rules that may page. A heartbeat such as {@code vector(1)} is not one. */
  public List<Rule.Alerting> pagingRules() {
    return config.alerts().stream().filter(this::mayPage).toList();
  }

  private boolean mayPage(Rule.Alerting rule) {
    return isSignal(rule)
        && (intent.mayInclude(rule)
            || ownRouting()
                .filter(routing -> new DeliveryCheck(routing, coverage).reachesPager(rule))
                .isPresent());
  }

  private boolean isSignal(Rule.Alerting rule) {
    boolean isHeartbeat =
        ModelFeature.HEARTBEATS_NEVER_PAGE.isIn(monitoring.scenario().model())
            ? rule.isHeartbeat()
            : !rule.expression().readsSeries();
    return !isHeartbeat && !config.ignored().contains(rule.name());
  }

  /** The delivered pages, each from its notification to its resolution. */
  public List<Alarm> alarms() {
    RunDates dates = monitoring.dates();
    return pages().stream()
        .filter(each -> each.notifiedMillis().isPresent())
        .map(
            each ->
                new Alarm(
                    each.episode().alertName(),
                    dates.nanosAt(each.notifiedMillis().getAsLong()),
                    each.episode().endedAtMillis().stream()
                        .map(dates::nanosAt)
                        .findFirst()
                        .orElse(Long.MAX_VALUE)))
        .toList();
  }

  /** The alarms of the alerts that read one of some metrics; without any metrics, all alarms. */
  public List<Alarm> alarmsOn(List<String> metrics) {
    List<String> alerts = alertsOn(metrics);
    return alarms().stream()
        .filter(each -> metrics.isEmpty() || alerts.contains(each.alert()))
        .toList();
  }

  /** The names of the alerts that read one of some metrics, also through recording rules. */
  List<String> alertsOn(List<String> metrics) {
    return config.alerts().stream()
        .filter(rule -> metrics.stream().anyMatch(demandOf(rule)))
        .map(Rule::name)
        .toList();
  }

  private MetricDemand demandOf(Rule rule) {
    Stream<Rule> inputs = coverage.dependencies(rule.expression()).stream();
    return new MetricDemand(
        List.of(), Stream.concat(Stream.of(rule), inputs).map(Rule::expression).toList());
  }

  /** Why no rule that may page was tested; empty if one was. */
  public Optional<String> pagingUntested() {
    if (!pages().isEmpty()) {
      return Optional.empty();
    }
    List<String> reasons = new ArrayList<>();
    for (Rule.Alerting rule : pagingRules()) {
      Optional<String> reason = untested(rule);
      if (reason.isEmpty()) {
        return Optional.empty();
      }
      reasons.add(rule.name() + ": " + reason.get());
    }
    config.skipped().forEach(rule -> reasons.add(rule.toString()));
    if (reasons.isEmpty() && config.ignored().isEmpty()) {
      return Optional.of("no alert has a paging severity");
    }
    return summarize(reasons).map(all -> "no paging alert can be exercised: " + all);
  }

  /** Why routing delivers none of the tested rules that may page; empty if it may deliver one. */
  public Optional<String> pagingUnreachable() {
    if (ownRouting().isEmpty() || !alarms().isEmpty()) {
      return Optional.empty();
    }
    DeliveryCheck check = new DeliveryCheck(config.routingFor(monitoring.scenario()), coverage);
    List<String> reasons = new ArrayList<>();
    for (Rule.Alerting rule : pagingRules()) {
      if (coverage.of(rule).isTestable()) {
        Optional<String> reason =
            check
                .whyUndeliveredDuring(rule, monitoring.millisAt(0), monitoring.millisAt(nowNanos))
                .or(() -> check.whyNotPaging(rule));
        if (reason.isEmpty()) {
          return Optional.empty();
        }
        reasons.add(rule.name() + ": " + reason.get());
      }
    }
    return summarize(reasons).map(all -> "no paging alert reaches anyone: " + all);
  }

  /** Pages that were blocked, and delivered pages that would be muted at another time. */
  public List<String> routingWarnings() {
    Set<String> warnings = new LinkedHashSet<>();
    for (AlertDelivery page : pages()) {
      if (page.isBlocked()) {
        boolean isLost = deliveries.contains(page);
        warnings.add(
            isLost
                ? page.message()
                : page.episode().alertName() + " did not page: " + page.problem());
      } else {
        timeLimits(page).forEach(limit -> warnings.add(page.episode().alertName() + ": " + limit));
      }
    }
    return List.copyOf(warnings);
  }

  List<String> timeLimits(AlertDelivery delivery) {
    return ownRouting()
        .map(routing -> routing.mutedAtOtherTimes(delivery.episode().labels()))
        .orElse(List.of());
  }

  private Optional<Routing> ownRouting() {
    return config.ownRoutingFor(monitoring.scenario());
  }

  static Optional<String> summarize(List<String> reasons) {
    List<String> distinct = reasons.stream().distinct().toList();
    int hidden = distinct.size() - MAX_REASONS;
    return distinct.stream()
        .limit(MAX_REASONS)
        .reduce((first, second) -> first + "; " + second)
        .map(shown -> hidden > 0 ? shown + "; and " + hidden + " more" : shown);
  }
}
