package dev.skew.rehearse.shell.monitoring;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.skew.observe.alert.AlertEpisode;
import dev.skew.observe.pager.Routing;
import dev.skew.observe.pager.Silence;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.shell.Alertmanager;
import dev.skew.rehearse.shell.Dates;
import dev.skew.rehearse.shell.ToolSpec;
import dev.skew.rehearse.simulation.AlertHistory;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.function.LongUnaryOperator;
import java.util.function.Supplier;

/** Alertmanager's current firing alerts and silences. */
public final class AlertView {

  /** A firing alert, with the IDs of the silences and the alerts that suppress it. */
  record Alert(
      AlertEpisode episode,
      List<String> receivers,
      List<String> silencedBy,
      List<String> inhibitedBy) {

    boolean isActive() {
      return silencedBy.isEmpty() && inhibitedBy.isEmpty();
    }

    String state() {
      return isActive() ? "active" : "suppressed";
    }

    long startMillis() {
      return episode.firedAtMillis().orElseThrow();
    }
  }

  /** The API's filter parameters for listing alerts. */
  record Selection(boolean active, boolean silenced, boolean inhibited, String receiver) {}

  /** Prometheus sends a firing alert with an end that lies four resend delays ahead. */
  private static final long VALIDITY_MILLIS = 4 * 60_000;

  private final Supplier<AlertHistory> history;
  private final LongUnaryOperator toClient;
  private final long offsetMillis;
  final Alertmanager alertmanager;
  final long nowMillis;

  AlertView(ToolSpec.Session session) {
    this(
        session.queries().alertmanager(),
        session::alerts,
        session.monitoring().millisAt(session.hosts().premises().nowNanos()),
        LongUnaryOperator.identity(),
        0);
  }

  /**
   * A view for a client with a clock of its own.
   *
   * @param toClient converts the start of an alert
   * @param offsetMillis how far the client's clock is ahead now; added to all other times
   */
  public AlertView(
      Alertmanager alertmanager,
      Supplier<AlertHistory> history,
      long nowMillis,
      LongUnaryOperator toClient,
      long offsetMillis) {
    this.alertmanager = alertmanager;
    this.history = history;
    this.nowMillis = nowMillis;
    this.toClient = toClient;
    this.offsetMillis = offsetMillis;
  }

  /** The alerts, in the order of their start. */
  List<Alert> alerts(List<LabelMatcher> matchers, Selection selection) {
    List<AlertEpisode> firing =
        history.get().episodes().stream()
            .filter(each -> each.firedAtMillis().isPresent() && each.endedAtMillis().isEmpty())
            .toList();
    LabelMatcher receiver =
        LabelMatcher.of(LabelMatcher.Kind.MATCH, "receiver", selection.receiver());
    return firing.stream()
        .filter(each -> Filter.matches(matchers, each.labels()))
        .map(each -> alert(each, firing))
        .filter(each -> selection.active() || !each.isActive())
        .filter(each -> selection.silenced() || each.silencedBy().isEmpty())
        .filter(each -> selection.inhibited() || each.inhibitedBy().isEmpty())
        .filter(each -> each.receivers().stream().anyMatch(receiver::matches))
        .sorted(Comparator.comparingLong(Alert::startMillis))
        .toList();
  }

  private Alert alert(AlertEpisode episode, List<AlertEpisode> firing) {
    Routing routing = alertmanager.routing();
    Labels labels = episode.labels();
    List<String> silences =
        alertmanager.silences().stream()
            .filter(each -> state(each).equals("active"))
            .filter(each -> Filter.matches(each.silence().matchers(), routing.asSent(labels)))
            .map(Alertmanager.Entry::id)
            .toList();
    List<String> inhibitors =
        firing.stream()
            .map(AlertEpisode::labels)
            .filter(source -> routing.inhibits(source, labels))
            .limit(1)
            .map(Labels::fingerprint)
            .toList();
    return new Alert(episode, routing.receiversOf(labels), silences, inhibitors);
  }

  String state(Alertmanager.Entry entry) {
    Silence silence = entry.silence();
    if (silence.toMillis() <= nowMillis) {
      return "expired";
    }
    return silence.fromMillis() > nowMillis ? "pending" : "active";
  }

  /** The silences that have each of these matchers, in the order of their end. */
  List<Alertmanager.Entry> silences(List<LabelMatcher> matchers) {
    return alertmanager.silences().stream()
        .filter(each -> each.silence().matchers().containsAll(matchers))
        .sorted(Comparator.comparingLong(each -> each.silence().toMillis()))
        .toList();
  }

  ArrayNode alertsJson(List<Alert> alerts) {
    return alertsJson(alerts, List.of());
  }

  /** The alerts of a group, which these time intervals mute. */
  ArrayNode alertsJson(List<Alert> alerts, List<String> mutedBy) {
    ArrayNode all = JsonNodeFactory.instance.arrayNode();
    for (Alert alert : alerts) {
      ObjectNode json = all.addObject();
      new TreeMap<>(alert.episode().annotations()).forEach(json.putObject("annotations")::put);
      json.put("endsAt", date(nowMillis + VALIDITY_MILLIS));
      json.put("fingerprint", alert.episode().labels().fingerprint());
      ArrayNode receivers = json.putArray("receivers");
      alert.receivers().forEach(name -> receivers.addObject().put("name", name));
      json.put("startsAt", Dates.iso(toClient.applyAsLong(alert.startMillis())));
      ObjectNode status = json.putObject("status");
      alert.inhibitedBy().forEach(status.putArray("inhibitedBy")::add);
      mutedBy.forEach(status.putArray("mutedBy")::add);
      alert.silencedBy().forEach(status.putArray("silencedBy")::add);
      status.put("state", mutedBy.isEmpty() ? alert.state() : "suppressed");
      json.put("updatedAt", date(nowMillis));
      alert.episode().labels().forEach(json.putObject("labels")::put);
    }
    return all;
  }

  ArrayNode silencesJson(List<Alertmanager.Entry> entries) {
    ArrayNode all = JsonNodeFactory.instance.arrayNode();
    for (Alertmanager.Entry entry : entries) {
      ObjectNode json = all.addObject().put("id", entry.id());
      json.putObject("status").put("state", state(entry));
      long startMillis = Math.min(entry.silence().fromMillis(), entry.silence().toMillis());
      json.put("updatedAt", date(Math.min(startMillis, nowMillis)));
      new TreeMap<>(entry.annotations()).forEach(json.putObject("annotations")::put);
      json.put("comment", entry.comment()).put("createdBy", entry.author());
      json.put("endsAt", date(entry.silence().toMillis()));
      ArrayNode matchers = json.putArray("matchers");
      for (LabelMatcher each : entry.silence().matchers()) {
        matchers
            .addObject()
            .put("isEqual", each.kind().operator().startsWith("="))
            .put("isRegex", each.kind().operator().endsWith("~"))
            .put("name", each.name())
            .put("value", each.value());
      }
      json.put("startsAt", date(startMillis));
    }
    return all;
  }

  String date(long millis) {
    return Dates.iso(millis + offsetMillis);
  }
}
