package dev.skew.training.progress;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.kernel.text.JsonObject;
import dev.skew.observe.pager.Page;
import dev.skew.observe.pager.PagingPolicy;
import dev.skew.observe.pager.Routing;
import dev.skew.rehearse.drill.Callout;
import dev.skew.rehearse.simulation.AlertHistory;
import dev.skew.runs.result.DisplayText;
import dev.skew.world.host.Tickets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/** An unsolicited notification to the on-call engineer. */
public record Notice(long atNanos, Kind kind, String text) {

  public enum Kind {
    /** An alert has paged, or support has called because none did. */
    PAGE,
    /** An alert that paged has stopped firing. */
    RESOLVED,
    /** A team has replied to an escalation. */
    REPLY,
    /**
     * Somebody has spoken. Only terminals show it: it is never part of {@link #all}, and ends no
     * wait.
     */
    MESSAGE,
    /** The run has ended. */
    END
  }

  /**
   * The notices of a run so far, oldest first. Later calls only add to the end of the list.
   *
   * @param callout the callout of a course drill
   * @param endNanos empty while the run continues
   */
  public static List<Notice> all(
      AlertHistory alerts,
      Routing routing,
      Optional<Callout> callout,
      List<Tickets.Reply> replies,
      OptionalLong endNanos) {
    List<Notice> all = new ArrayList<>();
    Set<Page.Alert> announced = new HashSet<>();
    for (Page page : alerts.pages()) {
      Map<List<Object>, List<Page.Alert>> newAlerts = new LinkedHashMap<>();
      for (Page.Alert alert : page.alerts()) {
        if (PagingPolicy.isPaging(routing, page.receiver(), alert.labels())
            && announced.add(key(alert))) {
          newAlerts
              .computeIfAbsent(
                  List.of(label(alert, "alertname"), alert.isFiring()), name -> new ArrayList<>())
              .add(alert);
        }
      }
      newAlerts.values().forEach(each -> all.add(of(alerts.nanosAt(page.atMillis()), each)));
    }
    callout
        .filter(each -> !each.isPage())
        .ifPresent(
            each ->
                all.add(
                    new Notice(
                        each.atNanos(),
                        Kind.PAGE,
                        each.alertName()
                            + ": support asks you to check the system, although no alert has paged")));
    for (Tickets.Reply reply : replies) {
      String text =
          "%s team, ticket %d: %s".formatted(reply.team().label(), reply.number(), reply.text());
      all.add(new Notice(reply.atNanos(), Kind.REPLY, text));
    }
    all.sort(Comparator.comparingLong(Notice::atNanos));
    endNanos.ifPresent(nanos -> all.add(new Notice(nanos, Kind.END, "The run has ended.")));
    return all;
  }

  public static Notice message(long atNanos, String from, String text) {
    return new Notice(atNanos, Kind.MESSAGE, from + ": " + text);
  }

  /** Repeated notifications differ in annotations that contain the current value. */
  private static Page.Alert key(Page.Alert alert) {
    return new Page.Alert(alert.labels(), Map.of(), alert.isFiring(), alert.startedAtMillis());
  }

  private static Notice of(long atNanos, List<Page.Alert> sameName) {
    Page.Alert first = sameName.get(0);
    String summary = first.annotations().getOrDefault("summary", "");
    String text =
        label(first, "alertname")
            + (summary.isEmpty() ? "" : ": " + summary)
            + (sameName.size() > 1 ? " (and %d more)".formatted(sameName.size() - 1) : "");
    return new Notice(atNanos, first.isFiring() ? Kind.PAGE : Kind.RESOLVED, text);
  }

  private static String label(Page.Alert alert, String name) {
    return alert.labels().toMap().getOrDefault(name, "");
  }

  /** Reads what {@link #writeTo} writes. */
  public static Notice read(JsonNode json) {
    return new Notice(
        Math.round(json.path("at").asDouble() * 1e9),
        Kind.valueOf(json.path("kind").asText().toUpperCase(Locale.ROOT)),
        json.path("text").asText());
  }

  public void writeTo(JsonObject json) {
    json.putSeconds("at", atNanos).putLowerCase("kind", kind).put("text", text);
  }

  /** The notice as shown in a terminal. */
  public String line() {
    return "[%s] %s %s".formatted(DisplayText.shortClock(atNanos), kind, text);
  }
}
