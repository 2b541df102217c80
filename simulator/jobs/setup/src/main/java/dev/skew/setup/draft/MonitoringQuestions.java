package dev.skew.setup.draft;

import dev.skew.map.coverage.ScrapeFacts;
import dev.skew.map.plan.TeamRules;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.binding.Binding;
import dev.skew.observe.pager.DefaultRouting;
import dev.skew.observe.pager.PagingPolicy;
import dev.skew.observe.pager.Receiver;
import dev.skew.observe.pager.Routing;
import dev.skew.observe.promql.Quotes;
import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.adopt.AdoptedAlert;
import dev.skew.rehearse.adopt.Adoption;
import dev.skew.rehearse.adopt.AssumedBinding;
import dev.skew.rehearse.adopt.Reading;
import dev.skew.rehearse.adopt.RuledOutAlerts;
import dev.skew.rehearse.init.Decision;
import dev.skew.rehearse.init.Decision.Choice;
import dev.skew.rehearse.init.Decision.Kind;
import dev.skew.rehearse.init.Notes;
import dev.skew.rehearse.scenario.CallGraph;
import dev.skew.rehearse.scenario.DiscoveredTarget;
import dev.skew.rehearse.scenario.DraftFacts;
import dev.skew.rehearse.scenario.MetricSettings;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.tune.rule.Trend;
import dev.skew.rehearse.tune.rule.Triggers;
import dev.skew.runs.result.DisplayText;
import dev.skew.setup.draft.MonitoringCorrection.Pager;
import dev.skew.setup.question.Weights;
import dev.skew.world.application.Kind.Plain;
import dev.skew.world.meter.Signal;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Asks what decides whether alerts page, and what only the source or the team can tell. */
public final class MonitoringQuestions {

  private static final int MAX_DEPENDENCIES = 4;

  private final Adoption adoption;
  private final Scenario system;
  private final Routing routing;
  private final UnaryOperator<String> ownName;
  private final Notes notes;
  private final List<AdoptedAlert> paging;

  /**
   * @param adoption the adopted names of the alerts on the team's system
   * @param routing empty if the team has none
   * @param ownName gives the user's name for a component of the scenario
   */
  public MonitoringQuestions(
      Adoption adoption, Optional<Routing> routing, UnaryOperator<String> ownName, Notes notes) {
    List<Rule.Alerting> rules = adoption.alerts().stream().map(AdoptedAlert::rule).toList();
    Routing used = routing.orElseGet(() -> DefaultRouting.of(rules));
    this.adoption = adoption;
    this.system = adoption.system().orElseThrow();
    this.routing = used;
    this.ownName = ownName;
    this.notes = notes;
    this.paging =
        adoption.alerts().stream()
            .filter(each -> !each.rule().isHeartbeat() && TeamRules.mayPage(each.rule(), used))
            .toList();
  }

  /** Adds the questions that the profile and the corrections leave open to the notes. */
  public void ask(Corrections corrections) {
    if (!PagingPolicy.hasPager(routing)) {
      askAboutReceivers(corrections.ofMonitoring(Pager.class));
    }
    askAboutBindings();
    askAboutUnknownMetrics();
    askAboutTargets();
  }

  /** Only the receivers of urgent alerts matter, since no other alert pages through a chat. */
  private void askAboutReceivers(List<Pager> answered) {
    paging.stream()
        .map(AdoptedAlert::rule)
        .map(Rule::staticLabels)
        .flatMap(labels -> routing.receiversOf(labels).stream())
        .distinct()
        .flatMap(name -> Stream.ofNullable(routing.receivers().get(name)))
        .filter(Receiver::delivers)
        .map(Receiver::name)
        .filter(name -> Pager.isName(name) && answered.stream().noneMatch(each -> each.names(name)))
        .forEach(this::askAboutReceiver);
  }

  private void askAboutReceiver(String name) {
    String subject = MonitoringCorrection.RECEIVER + name.replaceAll("\\s", "");
    notes.ask(
        Weights.NO_PAGER,
        "No receiver is known to page, so every failure is a gap. Urgent alerts go to",
        "--set %s if someone on call watches it".formatted(DisplayText.quoted(subject + "=pager")),
        new Decision(
            Kind.MONITORING,
            subject,
            "Does an urgent alert to %s wake someone?".formatted(name),
            List.of(
                Choice.of("Yes, it is our pager", subject + "=pager"),
                Choice.of("No", subject + "=no-pager"))),
        name);
  }

  private void askAboutBindings() {
    for (AssumedBinding binding : adoption.assumed()) {
      List<AdoptedAlert> pages =
          paging.stream().filter(each -> each.assumed().contains(binding)).toList();
      String subject = MonitoringCorrection.METRIC + binding.metric();
      List<Choice> choices = new ArrayList<>(List.of(Choice.of("Yes", subject + "=confirmed")));
      choices.addAll(withoutSignal(subject));
      notes.ask(
          pages.isEmpty() ? Weights.ASSUMED_BINDING : Weights.ASSUMED_BINDING_OF_PAGE,
          pages.isEmpty()
              ? "Other metrics whose meaning is guessed from their names"
              : "Pages rest on metrics whose meaning is guessed from their names",
          "--set %s=confirmed, or none, unaffected or a signal".formatted(subject),
          new Decision(
              Kind.MONITORING,
              subject,
              "Does %s measure %s?".formatted(binding.metric(), meaningOf(binding)),
              choices),
          binding.metric());
    }
  }

  /** What the runs take a metric for, which is what an answer confirms. */
  private String meaningOf(AssumedBinding assumed) {
    MetricSettings.Entry entry =
        adoption.profile().metrics().entries().stream()
            .filter(each -> each.isOwn() && each.bindings().get(0).name().equals(assumed.metric()))
            .findFirst()
            .orElseThrow();
    Binding binding = entry.bindings().get(0);
    String what = describe(binding);
    String where =
        entry
            .services()
            .map(names -> String.join(", ", names.stream().map(ownName).toList()))
            .orElse("every scraped service");
    return "%s, in %s".formatted(what, where);
  }

  private static String describe(Binding binding) {
    if (binding.signal() != Signal.REQUEST_DURATION) {
      return "the signal " + binding.signal().name().toLowerCase(Locale.ROOT);
    }
    return binding.where().containsKey("status")
        ? "the requests that fail with a 5xx status"
        : "all answered requests";
  }

  private static List<Choice> withoutSignal(String subject) {
    return List.of(
        Choice.of(
            "It measures something that outages and delays do not move", subject + "=unaffected"),
        Choice.of("Nothing exports it", subject + "=none"));
  }

  private void askAboutUnknownMetrics() {
    RuledOutAlerts ruledOut = new RuledOutAlerts(adoption);
    Set<String> asked = new HashSet<>(); // never iterated
    for (AdoptedAlert alert : paging) {
      if (alert.coverage().gaps().isEmpty() || ruledOut.contains(alert)) {
        continue;
      }
      for (String sample : ruledOut.unexplainedMetrics(alert)) {
        String metric = sample.replaceFirst("_bucket$", "");
        if (Quotes.isLegacyMetricName(metric) && !isDeclared(sample) && asked.add(metric)) {
          askAboutUnknown(metric, alert);
        }
      }
    }
  }

  /** A binding can lack series because the system lacks its component, which no meaning changes. */
  private boolean isDeclared(String sample) {
    return adoption
        .profile()
        .metrics()
        .entryOf(sample)
        .filter(each -> each.isOwn() && !each.isAssumed())
        .isPresent();
  }

  private void askAboutUnknown(String metric, AdoptedAlert alert) {
    String subject = MonitoringCorrection.METRIC + metric;
    List<Choice> choices =
        new ArrayList<>(firesAtZero(alert, metric) ? reachability(metric) : List.of());
    choices.addAll(withoutSignal(subject));
    notes.ask(
        Weights.UNKNOWN_METRIC_OF_PAGE,
        "Paging alerts read metrics that Skew does not simulate",
        "--set %s=SIGNAL@SERVICE, or none or unaffected".formatted(subject),
        new Decision(
            Kind.MONITORING,
            subject,
            "The alert %2$s reads %1$s. Which signal is that, if any?"
                .formatted(metric, alert.rule().name()),
            choices),
        metric);
  }

  private static boolean firesAtZero(AdoptedAlert alert, String metric) {
    return Triggers.of(alert.rule(), alert.groups()).stream()
        .filter(each -> each.selector().metric().equals(metric))
        .anyMatch(each -> each.trend() != Trend.RISES && (each.limit() == 0 || each.limit() == 1));
  }

  /** The calls that a gauge could be about; only those of a service that its name starts with. */
  private List<Choice> reachability(String metric) {
    CallGraph graph = system.machinery().services();
    List<CallGraph.Call> all =
        graph.edges().stream()
            .filter(each -> graph.application().kindOf(each.from()) instanceof Plain)
            .toList();
    List<CallGraph.Call> named =
        all.stream()
            .filter(each -> metric.startsWith(each.from().replace('-', '_') + "_"))
            .toList();
    return (named.isEmpty() ? all : named)
        .stream()
            .limit(MAX_DEPENDENCIES)
            .map(each -> reachability(metric, ownName.apply(each.from()), ownName.apply(each.to())))
            .toList();
  }

  private static Choice reachability(String metric, String caller, String callee) {
    return Choice.of(
        "It is 1 while %s can reach %s".formatted(caller, callee),
        "%s%s=dependency_up@%s:%s".formatted(MonitoringCorrection.METRIC, metric, caller, callee));
  }

  /** The services that no input says are scraped, and any such target that a page reads. */
  private void askAboutTargets() {
    List<String> ofPages =
        paging.stream()
            .flatMap(
                alert ->
                    alert.targetsBehind(Labels.EMPTY).stream()
                        .filter(target -> isOpen(target, alert)))
            .map(ScrapeFacts::nameOf)
            .toList();
    int weight = ofPages.isEmpty() ? Weights.ASSUMED_TARGET : Weights.ASSUMED_TARGET_OF_PAGE;
    List<String> services = ScrapeFacts.of(system).assumed();
    Stream.concat(ofPages.stream().filter(each -> !services.contains(each)), services.stream())
        .map(ownName)
        .distinct()
        .forEach(name -> askAboutTarget(name, weight));
  }

  /**
   * The loss of a component that the draft has added is no gap, so its {@code up} decides nothing.
   */
  private boolean isOpen(DiscoveredTarget target, AdoptedAlert alert) {
    boolean isAdded = DraftFacts.of(system).added().contains(ScrapeFacts.nameOf(target));
    return target.settings(system.monitoring()).scraping().isAssumed()
        && !(isAdded && alert.metrics().equals(Set.of("up")));
  }

  static boolean isOfAllTargets(Reading reading) {
    return reading.selector().metric().equals("up")
        && reading.selector().matchers().stream().noneMatch(each -> each.name().equals("job"));
  }

  private void askAboutTarget(String name, int weight) {
    String subject = name + MonitoringCorrection.METRICS;
    notes.ask(
        weight,
        "Prometheus is assumed to get the metrics of",
        "--set %s=scraped, or none".formatted(subject),
        new Decision(
            Kind.MONITORING,
            subject,
            "Does Prometheus get metrics of %s?".formatted(name),
            List.of(
                Choice.of("Yes", subject + "=scraped"),
                Choice.of("No, it exports none or is not scraped", subject + "=none"))),
        name);
  }

  /** Asks about a correction that has no effect. */
  static void askAboutMisfit(MonitoringCorrection correction, String reason, Notes notes) {
    String subject = correction.subject();
    notes.ask(
        Weights.UNUSED_CORRECTION,
        "Corrections of the monitoring that have no effect",
        "--set %s withdraws one".formatted(DisplayText.quoted(subject + "=")),
        Decisions.withdrawal(subject, "The correction of %s has no effect: " + reason + "."),
        "%s (%s)".formatted(subject, reason));
  }
}
