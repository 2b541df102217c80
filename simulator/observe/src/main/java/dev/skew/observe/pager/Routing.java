package dev.skew.observe.pager;

import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.Problem;
import dev.skew.observe.alert.AlertTransition;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.pager.Undelivered.Cause;
import dev.skew.observe.promql.Quotes;
import dev.skew.observe.telemetry.Labels;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The parts of an Alertmanager configuration that decide who is notified.
 *
 * @param root the route that every alert takes
 * @param receivers the receivers, by name, in the order of the file
 * @param notes warnings about the file
 * @param externalLabels the labels that Prometheus adds to the alerts that lack them
 * @param unsent the rules that Prometheus does not load, or whose alerts it does not send
 */
public record Routing(
    Route root,
    List<Inhibition> inhibitions,
    Map<String, Receiver> receivers,
    List<Problem> notes,
    Labels externalLabels,
    UnsentRules unsent) {

  static final String DROPPED = "alert_relabel_configs drops it";

  /** Pages go to the person on call, all else to the team's queue; a page inhibits its warning. */
  private static final String BUILT_IN =
      """
      route:
        receiver: team
        group_by: [alertname]
        routes:
        - receiver: on-call
          matchers: [severity=~"%1$s"]
          %3$s
      inhibit_rules:
      - source_matchers: [severity=~"%1$s"]
        target_matchers: [severity=~"%2$s"]
        equal: [alertname, instance]
      receivers:
      - {name: on-call, webhook_configs: [{url: <secret>}]}
      - {name: team, webhook_configs: [{url: <secret>}]}
      """;

  private static final Routing DEFAULT = builtIn("page|critical", "warn|warning", "");
  private static final Routing SHORT_WAIT =
      builtIn("page|critical", "warn|warning", "group_wait: 5s");
  private static final Routing PAGE_SEVERITY_ONLY = builtIn("page", "warn", "");

  public Routing {
    inhibitions = List.copyOf(inhibitions);
    receivers = Collections.unmodifiableMap(new LinkedHashMap<>(receivers));
    notes = List.copyOf(notes);
  }

  /** Creates a routing without external labels. */
  public Routing(
      Route root,
      List<Inhibition> inhibitions,
      Map<String, Receiver> receivers,
      List<Problem> notes) {
    this(root, inhibitions, receivers, notes, Labels.EMPTY, UnsentRules.NONE);
  }

  public Routing withExternalLabels(Labels labels) {
    return new Routing(root, inhibitions, receivers, notes, labels, unsent);
  }

  public Routing withUnsent(UnsentRules rules) {
    return new Routing(root, inhibitions, receivers, notes, externalLabels, rules);
  }

  /** Why the alerts of a rule never arrive at Alertmanager; empty if they do. */
  public Optional<String> whyUnsent(Rule.Alerting rule) {
    return unsent.reasonFor(rule);
  }

  /** The routing for rules that the team may add, and of which its audit therefore says nothing. */
  public Routing forNewRules() {
    return withUnsent(unsent.forNewRules());
  }

  public List<Route> routesOf(Labels alert) {
    return isDropped(alert) ? List.of() : root.routesOf(asSent(alert));
  }

  private boolean isDropped(Labels alert) {
    return !unsent.relabeling().isEmpty() && asSent(alert).isEmpty();
  }

  boolean mutes(Inhibition rule, Labels target, Collection<Labels> sources) {
    if (externalLabels.isEmpty() && unsent.relabeling().isEmpty()) {
      return rule.mutes(target, sources);
    }
    return rule.mutes(
        asSent(target),
        sources.stream().map(this::asSent).filter(each -> !each.isEmpty()).toList());
  }

  /** The labels with which Alertmanager gets an alert; none if relabeling drops it. */
  public Labels asSent(Labels alert) {
    return unsent.relabeling().apply(addExternalLabels(alert));
  }

  /** The labels of an alert before relabeling. */
  public Labels addExternalLabels(Labels alert) {
    if (externalLabels.isEmpty()) {
      return alert;
    }
    Map<String, String> sent = externalLabels.toMap();
    alert.forEach(sent::put);
    return Labels.of(sent);
  }

  /** The default, which pages on the severities {@code page} and {@code critical}. */
  public static Routing usual() {
    return DEFAULT;
  }

  /** The default of model 1, which pages only on the severity {@code page}. */
  public static Routing pageSeverityOnly() {
    return PAGE_SEVERITY_ONLY;
  }

  /** The default, but a page waits 5 s instead of 30 s for other alerts of its group. */
  public static Routing prompt() {
    return SHORT_WAIT;
  }

  /** A {@link #prompt} routing in which only the named alerts page, and all others go to a chat. */
  public static Routing promptOnly(List<String> alerts) {
    String names =
        alerts.stream().map(name -> name.replaceAll("\\W", ".")).collect(Collectors.joining("|"));
    return parse(
        BUILT_IN
            .formatted("page|critical", "warn|warning", "group_wait: 5s")
            .replaceFirst("\\[severity=~", "[alertname=~\"" + names + "\", severity=~")
            .replace("team, webhook_configs: [{url:", "team, slack_configs: [{api_url:"));
  }

  private static Routing builtIn(String paging, String warning, String timing) {
    return parse(BUILT_IN.formatted(paging, warning, timing));
  }

  static Routing parse(String text) {
    try {
      return read("alertmanager.yml", text);
    } catch (BadFileException e) {
      throw new AssertionError(e);
    }
  }

  /**
   * Reads a configuration: plain, in a Secret or ConfigMap, in Helm values, or as
   * AlertmanagerConfig resources.
   *
   * @param name the file name for error messages
   * @throws BadFileException with every problem, none of which quotes a credential
   */
  public static Routing read(String name, String text) throws BadFileException {
    return RoutingFile.read(name, text);
  }

  /** Whether the text holds an Alertmanager configuration, valid or not. */
  public static boolean isConfiguration(String text) {
    return RoutingFile.isConfiguration(text);
  }

  /**
   * A configuration that routes identically and is safe to store: it has no addresses, credentials,
   * comments or other documents.
   *
   * @throws BadFileException as {@link #read} does
   */
  public static String withoutCredentials(String name, String text) throws BadFileException {
    return read(name, text).text();
  }

  /** The routing as a configuration file, with placeholders for addresses and credentials. */
  public String text() {
    return UnsentComments.addTo(RoutingWriter.write(this), unsent);
  }

  /**
   * The routing as a file whose receivers have only names, because amtool rejects placeholders in
   * them.
   */
  public String withoutIntegrations() {
    Map<String, Receiver> bare = new LinkedHashMap<>(receivers);
    bare.replaceAll((name, receiver) -> new Receiver(name, List.of()));
    return RoutingWriter.write(new Routing(root, inhibitions, bare, notes));
  }

  /**
   * Alerts that are notified together.
   *
   * @param route the ID of their route
   * @param labels the labels by which the route groups
   * @param mutedBy the time intervals that mute the route
   */
  public record Group(int route, String receiver, Labels labels, List<String> mutedBy) {}

  /** The group of an alert in each matching route. */
  public List<Group> groupsOf(Labels alert, long atMillis) {
    return routesOf(alert).stream()
        .map(
            route ->
                new Group(
                    route.id(),
                    route.receiver(),
                    route.grouping().of(asSent(alert)),
                    route.mutedBy(atMillis)))
        .toList();
  }

  /** Whether one alert inhibits another while it fires. */
  public boolean inhibits(Labels source, Labels target) {
    return inhibitions.stream().anyMatch(rule -> mutes(rule, target, List.of(source)));
  }

  /** Whether an alert matches the source of an inhibition that can mute alerts of other names. */
  public boolean mayInhibitOtherAlerts(Labels source) {
    return inhibitions.stream()
        .filter(rule -> !rule.equal().contains(AlertTransition.ALERT_NAME))
        .anyMatch(rule -> Matchers.match(rule.source(), asSent(source)));
  }

  /** The receiver of each matching route, as {@code amtool config routes test} lists them. */
  public List<String> receiversOf(Labels alert) {
    return routesOf(alert).stream().map(Route::receiver).toList();
  }

  /**
   * Why each route of an alert does not deliver it; empty if any route does.
   *
   * @param atMillis the time since the epoch
   * @param firing the alerts that fire at that time
   */
  public List<Undelivered> undelivered(Labels alert, long atMillis, Collection<Labels> firing) {
    if (isDropped(alert)) {
      return List.of(new Undelivered(Cause.NOT_SENT, "", DROPPED));
    }
    List<Undelivered> reasons = new ArrayList<>();
    for (Route route : routesOf(alert)) {
      Optional<Undelivered> reason =
          whyBlocked(route, atMillis).or(() -> whyInhibited(route, alert, firing));
      if (reason.isEmpty()) {
        return List.of();
      }
      reasons.add(reason.get());
    }
    return reasons.stream().distinct().toList();
  }

  /** A warning for each route of an alert whose delivery depends on the date or time of day. */
  public List<String> mutedAtOtherTimes(Labels alert) {
    Set<String> warnings = new LinkedHashSet<>();
    for (Route route : routesOf(alert)) {
      if (receiver(route).delivers() && !route.muteIntervals().isEmpty()) {
        warnings.add(during(route, "muted", route.muteIntervals()));
      }
      if (receiver(route).delivers() && !route.activeIntervals().isEmpty()) {
        warnings.add(during(route, "active only", route.activeIntervals()));
      }
    }
    return List.copyOf(warnings);
  }

  Receiver receiver(Route route) {
    return Objects.requireNonNull(receivers.get(route.receiver()));
  }

  /** Why a route delivers no alert at this time. */
  Optional<Undelivered> whyBlocked(Route route, long atMillis) {
    String name = route.receiver();
    if (!receiver(route).delivers()) {
      String message = "receiver " + Quotes.quote(name) + " has no integration";
      return Optional.of(new Undelivered(Cause.NO_INTEGRATION, name, message));
    }
    List<TimeInterval> active = route.activeIntervals();
    if (!active.isEmpty() && active.stream().noneMatch(each -> each.contains(atMillis))) {
      return Optional.of(
          new Undelivered(Cause.INACTIVE, name, during(route, "active only", active)));
    }
    return route.muteIntervals().stream()
        .filter(each -> each.contains(atMillis))
        .findFirst()
        .map(each -> new Undelivered(Cause.MUTED, name, during(route, "muted", List.of(each))));
  }

  private Optional<Undelivered> whyInhibited(Route route, Labels alert, Collection<Labels> firing) {
    for (int i = 0; i < inhibitions.size(); i++) {
      Inhibition rule = inhibitions.get(i);
      Optional<Labels> source =
          firing.stream().filter(each -> mutes(rule, alert, List.of(each))).min(Labels::compareTo);
      if (source.isPresent()) {
        String message =
            "the notification to %s is inhibited by %s (inhibit_rules[%s])"
                .formatted(Quotes.quote(route.receiver()), source.get().get("alertname"), i);
        return Optional.of(new Undelivered(Cause.INHIBITED, route.receiver(), message));
      }
    }
    return Optional.empty();
  }

  private static String during(Route route, String state, List<TimeInterval> intervals) {
    return "the route to %s is %s during time interval %s"
        .formatted(
            Quotes.quote(route.receiver()),
            state,
            intervals.stream()
                .map(each -> Quotes.quote(each.name()))
                .collect(Collectors.joining(" or ")));
  }
}
