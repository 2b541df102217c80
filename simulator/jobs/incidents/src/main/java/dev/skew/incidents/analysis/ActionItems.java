package dev.skew.incidents.analysis;

import dev.skew.alerts.coverage.PresumedPages;
import dev.skew.incidents.document.DrillScenarios;
import dev.skew.incidents.document.TimelineChange;
import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.YamlText;
import dev.skew.observe.alert.RuleFile;
import dev.skew.rehearse.incident.ImpactChange.Tally;
import dev.skew.rehearse.incident.ImpactRecorder;
import dev.skew.rehearse.incident.ItemVerdict;
import dev.skew.rehearse.incident.ItemVerdict.Effect;
import dev.skew.rehearse.incident.RecordedImpact;
import dev.skew.rehearse.measure.ClientTraffic;
import dev.skew.rehearse.meter.Units;
import dev.skew.rehearse.monitor.AlertDelivery;
import dev.skew.rehearse.scenario.Replayed;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.simulation.AlertingConfig;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.SimulationRunner;
import dev.skew.runs.input.BadInputException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Tests action items on the replay of an incident. An item that cannot be tested causes an {@link
 * UntestableItemException}.
 *
 * @param text the source of the request's scenario
 * @param replayed empty if it is not known
 * @param exceededLimit says why a scenario is too large to run, if it is
 */
public record ActionItems(
    String text,
    RunRequest request,
    AlertingConfig alerting,
    Optional<RecordedImpact> recorded,
    Optional<Replayed> replayed,
    Function<Scenario, Optional<String>> exceededLimit) {

  private static final String ALERT = "ActionItem";
  private static final String RULE =
      "groups: [{name: %s, interval: 15s, rules: [{alert: %1$s, expr: %s, for: %s, labels: %s}]}]";
  private static final String CONDITION =
      "metric: %s, comparator: at-least, value: 1, edge: any, %s";

  /** See {@code IncidentOutcome} in {@code openapi.yaml}. */
  public record Outcome(
      String item,
      String effect,
      String verdict,
      String summary,
      @Nullable Tally requests,
      @Nullable Double pageDelay) {}

  private record Variant(Map<Object, Object> source, Scenario scenario, AlertingConfig alerting) {}

  public static void validate(List<String> items) {
    if (items.isEmpty() || items.stream().map(ActionItem::of).toList().size() > 5) {
      throw new BadInputException("give 1 to 5 action items");
    }
  }

  /** The replay as it happened, and then each item. */
  List<Outcome> compare(
      List<String> items, MonitoredRun base, Function<List<String>, MonitoredRun> runs) {
    long startNanos =
        base.impact().observed().map(ImpactRecorder.Observed::startNanos).orElse(faultNanos());
    Outcome before = outcome("as it happened", base, startNanos, null);
    List<Outcome> all = new ArrayList<>(List.of(before));
    for (String item : items) {
      try {
        all.add(outcome(item, runs.apply(List.of(item)), startNanos, before));
      } catch (UntestableItemException e) {
        String reason = String.valueOf(e.getMessage());
        all.add(new Outcome(item, Effect.NOT_TESTED.label(), "not tested", reason, null, null));
      }
    }
    return all;
  }

  private Outcome outcome(String item, MonitoredRun run, long start, @Nullable Outcome before) {
    Tally tally = Tally.of(run.impact(), faultNanos());
    AlertDelivery page = run.pagesFrom(faultNanos()).stream().findFirst().orElse(null);
    Double delay = null;
    var early =
        run.pagesFrom(0).stream()
            .filter(each -> run.nanosAt(each.episode().activeAtMillis()) < faultNanos());
    var names = early.map(each -> each.episode().alertName()).distinct().toList();
    String paged = names.isEmpty() ? "no page" : "no new page";
    if (page != null) {
      delay = run.secondsTo(page, start);
      String when = Units.wholeSeconds(Math.abs(delay)) + (delay < 0 ? " before" : " after");
      paged = "%s paged %s the impact began".formatted(page.episode().alertName(), when);
    }
    if (!names.isEmpty()) {
      long failed = Tally.of(run.impact(), 0).failed() - tally.failed();
      paged +=
          " (already before the first fault, %s%s began to page)"
              .formatted(
                  failed == 0 ? "" : failed + " requests failed and ", String.join(", ", names));
    }
    String summary = tally.describe() + "; " + paged;
    if (!run.report().warnings().isEmpty()) {
      summary += ". " + String.join(" ", run.report().warnings());
    }
    if (before == null) {
      return new Outcome(item, "", "", summary, tally, delay);
    }
    ItemVerdict verdict =
        ActionItem.of(item).alert().isEmpty()
            ? tally.verdict(Objects.requireNonNull(before.requests))
            : sooner(before.pageDelay, delay);
    return new Outcome(item, verdict.effect().label(), verdict.text(), summary, tally, delay);
  }

  private static ItemVerdict sooner(@Nullable Double before, @Nullable Double delay) {
    if (delay == null) {
      return ItemVerdict.NO_EFFECT;
    }
    if (before == null) {
      return new ItemVerdict(Effect.PAGES_SOONER, "pages sooner: no other rule pages");
    }
    // A smaller difference depends on when the rules happen to be evaluated.
    return before < delay + 15
        ? ItemVerdict.NO_EFFECT
        : new ItemVerdict(
            Effect.PAGES_SOONER, "pages sooner by " + Units.wholeSeconds(before - delay));
  }

  private long faultNanos() {
    return TimelineChange.requireFault(request.scenario());
  }

  /** Throws if the run would not test an item. */
  MonitoredRun run(List<String> items, SimulationRunner runner) {
    Variant variant = variant(items);
    RunRequest changed = request.withScenario(variant.scenario.withoutMeasuredExpectations());
    MonitoredRun run = MonitoredRun.of(recorded, changed, variant.alerting, runner);
    refuseIf(!items.isEmpty() && !run.warnings().isEmpty(), String.join("; ", run.warnings()));
    var added = run.overview().faults().stream().filter(each -> each.startNanos() == 0);
    boolean isCleared = faultNanos() > 0 && added.anyMatch(each -> each.endNanos().isPresent());
    refuseIf(isCleared && !items.isEmpty(), "the change is cleared during the run");
    for (var rule : variant.alerting.alerts().stream().skip(alerting.alerts().size()).toList()) {
      run.audit().untested(rule).ifPresent(reason -> refuseIf(true, reason));
      var own = run.audit().deliveries().stream().map(AlertDelivery::episode);
      var first = own.filter(each -> each.alertName().equals(rule.name())).findFirst();
      if (first.isEmpty()) {
        var episodes = run.monitoring().episodes().stream();
        refuseIf(
            episodes.anyMatch(each -> each.alertName().equals(rule.name())),
            "the alert is pending, but the replay is too short for its duration");
        run.faults(changed.scenario())
            .whyUntested(rule, faultNanos(), changed.endNanos())
            .ifPresent(reason -> refuseIf(true, reason));
      }
      long activeNanos =
          first.map(each -> run.nanosAt(each.activeAtMillis())).orElse(Long.MAX_VALUE);
      refuseIf(activeNanos < faultNanos(), "the alert is active before the first fault");
    }
    return run;
  }

  private Variant variant(List<String> items) {
    Scenario base = request.scenario();
    Map<Object, Object> source = DrillScenarios.load(text);
    source.put("model", base.model().number());
    var groups = new ArrayList<>(alerting.rules());
    var routing = PresumedPages.routed(alerting, base).routing();

    try {
      for (ActionItem item : items.stream().map(ActionItem::of).toList()) {
        List<String> alert = item.alert();
        if (alert.isEmpty()) {
          requireCause();
        }
        source.putAll(item.applyTo(source, base.machinery().services()));
        if (!alert.isEmpty()) {
          String name = name(item.text(), items);
          var labels = PresumedPages.pagingLabels(name, alerting, routing.orElseThrow());
          refuseIf(labels.isEmpty(), "the routing pages for none of your alerts' labels");
          String expression = YamlText.json(alert.get(0));
          String rule = RULE.formatted(name, expression, alert.get(1), YamlText.json(labels.get()));
          RuleFile file = RuleFile.read("alert", rule, base.monitoring().dialect());
          refuseIf(!file.skipped().isEmpty(), String.join("; ", file.messages()));
          groups.addAll(file.groups());
        }
      }
      String changed = DrillScenarios.dump(source);
      Scenario read = ScenarioReader.read("scenario", changed);
      exceededLimit.apply(read).ifPresent(reason -> refuseIf(true, reason));
      for (var added : read.timeline().stream().skip(base.timeline().size()).toList()) {
        refuseIf(!TimelineChange.isResponse(added, List.of()), "it is not an operator action");
        refuseIf(faultNanos() < 30e9, "a command needs 30 s before the first fault to settle");
      }
      var rules = new AlertingConfig(groups, alerting.skipped(), routing, alerting.ignored());
      return new Variant(
          source, read.withMonitoring(base.monitoring()).withHistory(base.history()), rules);
    } catch (ScenarioException e) {
      throw new UntestableItemException(e.problems());
    } catch (BadFileException e) {
      throw new UntestableItemException(e.problems());
    }
  }

  /** An injected symptom stays the same whatever is changed in the system. */
  private void requireCause() {
    refuseIf(
        replayed.isEmpty(),
        "the scenario's fault may be only a symptom; if it is the cause, add 'replay: cause' to the scenario");
    refuseIf(
        replayed.orElseThrow() == Replayed.SYMPTOM, "a symptom replay does not simulate the cause");
    var shares = recorded.stream().flatMap(each -> each.phases().values().stream());
    refuseIf(
        shares.filter(share -> share > 0).distinct().count() > 1,
        "the larger phases are replayed as symptoms; set the phases to none");
  }

  private static String name(String item, List<String> items) {
    return ALERT + (items.size() == 1 ? "" : 1 + items.indexOf(item));
  }

  private static void refuseIf(boolean condition, String reason) {
    if (condition) {
      throw new UntestableItemException(reason);
    }
  }

  /** The items that fit the recorded service. */
  List<String> suggestions() {
    List<String> fitting = new ArrayList<>();
    for (Map<?, ?> kind : ActionItem.KINDS) {
      if (!(kind.get("suggestion") instanceof String suggestion)) {
        continue;
      }
      String service = recorded.map(RecordedImpact::service).orElse("");
      String item = suggestion.replace("${service}", service);
      if (ActionItem.parse(item).isEmpty()) {
        continue; // the record names no service
      }
      try {
        var unused = variant(List.of(item));
        fitting.add(item);
      } catch (UntestableItemException e) {
        // It does not fit.
      }
    }
    return fitting;
  }

  /** A scenario with all items, which expects no more failures and no later page than it has. */
  String regressionCheck(List<String> items, MonitoredRun run) {
    List<Object> expect = new ArrayList<>();
    for (var each : run.overview().traffic().byOperation().entrySet()) {
      double failed = 1 - each.getValue().availability(0, ClientTraffic.INTERVALS);
      double least = Math.floor(1e4 * Math.max(0, 0.999 - 1.1 * failed)) / 100;
      String measure = each.getKey().replaceFirst("s$", "-availability");
      if (least > 0) {
        expect.add(entry("measure: %s, comparator: at-least, value: %s%%", measure, least));
      }
    }
    // Slow requests are available, so a check that the items keep them fast needs a bound of its
    // own.
    Tally tally = Tally.of(run.impact(), faultNanos());
    if (tally.slow() != null && tally.slow() < tally.total() / 200) {
      long millis = recorded.flatMap(RecordedImpact::latency).orElseThrow().toMillis() / 2;
      expect.add(entry("measure: %s, comparator: at-most, value: %sms", "request-p99", millis));
    }
    var page = run.pagesFrom(faultNanos()).stream().map(AlertDelivery::episode);
    for (var alert : page.filter(each -> !each.alertName().startsWith(ALERT)).limit(1).toList()) {
      long firedNanos = run.nanosAt(alert.firedAtMillis().orElseThrow());
      expect.add(entry("alert: %s, %s", YamlText.json(alert.alertName()), window(firedNanos)));
    }
    // A scenario cannot contain a rule, so it expects the condition of a new alert.
    for (String item : items.stream().filter(each -> each.startsWith("alert ")).toList()) {
      var own = run.pagesFrom(faultNanos()).stream().map(AlertDelivery::episode);
      var first = own.filter(each -> each.alertName().equals(name(item, items))).findFirst();
      refuseIf(first.isEmpty(), "'" + item + "' does not page");
      String query = "count(%s) or vector(0)".formatted(ActionItem.of(item).alert().get(0));
      String window = window(run.nanosAt(first.orElseThrow().activeAtMillis()));
      expect.add(entry(CONDITION, YamlText.json(query), window));
    }
    refuseIf(expect.isEmpty(), "the replay has neither requests nor a page to check");
    Map<Object, Object> check = variant(items).source;
    expect.addAll(DrillScenarios.invariants(check));
    check.put("expect", expect);
    return DrillScenarios.dump(check);
  }

  /** From the first fault to a minute after a time. */
  private String window(long nanos) {
    long end = Math.min(nanos / 1_000_000_000 + 60, request.endNanos() / 1_000_000_000);
    return "start: %ss, end: %ss".formatted(faultNanos() / 1_000_000_000, end);
  }

  private static Object entry(String format, Object first, Object second) {
    return DrillScenarios.parse("{" + format.formatted(first, second) + "}");
  }
}
