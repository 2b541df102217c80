package dev.skew.training.progress;

import dev.skew.observe.alert.AlertEpisode;
import dev.skew.rehearse.drill.StakeholderMessage;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.simulation.AlertHistory;
import dev.skew.runs.result.DisplayText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * What {@code wait} prints: the events that a responder could have watched, but that sent no
 * notice. An alert that fires again soon, for example, does not page again.
 *
 * @param sinceNanos when the wait began
 * @param alerts up to the end of the wait, like the messages
 */
public record WaitReport(long sinceNanos, AlertHistory alerts, List<StakeholderMessage> messages) {

  /** The latest are listed. */
  private static final int MAX_EVENTS = 10;

  /** It is the same in every state, so that it does not tell whether a claim is right. */
  private static final String ENDING =
      """
      The drill ends one minute after full recovery if the exact cause and place have been claimed,
      and otherwise up to ten minutes after it. finish skips to the end.""";

  private record Event(long atNanos, String text) {}

  /** The result of a wait that reached its limit. */
  public ShellAnswer withoutNotice() {
    String events = events();
    String news =
        events.isEmpty()
            ? "wait: nothing new so far\n"
            : "wait: no new page or reply. Meanwhile:\n" + events;
    return ShellAnswer.failure(1, news + ENDING);
  }

  /** One line for each event; empty if there was none. */
  public String events() {
    List<Event> events = new ArrayList<>();
    periodsByAlert().forEach((name, periods) -> addChanges(name, periods, events));
    messages.forEach(
        each -> events.add(new Event(each.atNanos(), each.from() + " wrote: " + each.text())));
    events.removeIf(each -> each.atNanos() <= sinceNanos);
    events.sort(Comparator.comparingLong(Event::atNanos));
    return lines(events);
  }

  private static String lines(List<Event> events) {
    int omitted = Math.max(0, events.size() - MAX_EVENTS);
    return (omitted == 0
            ? ""
            : "  (the last %d of %d events)\n".formatted(MAX_EVENTS, events.size()))
        + events.stream()
            .skip(omitted)
            .map(
                each ->
                    "  [%s] %s\n".formatted(DisplayText.shortClock(each.atNanos()), each.text()))
            .collect(Collectors.joining());
  }

  /**
   * A time in which at least one alert of a name and severity was firing.
   *
   * @param untilNanos {@link Long#MAX_VALUE} if it continues
   */
  private record Period(long fromNanos, long untilNanos, String summary) {}

  private Map<String, List<Period>> periodsByAlert() {
    Map<String, List<Period>> all = new TreeMap<>();
    alerts.episodes().stream()
        .filter(each -> each.firedAtMillis().isPresent())
        .sorted(Comparator.comparingLong(each -> each.firedAtMillis().getAsLong()))
        .forEach(each -> add(each, all.computeIfAbsent(nameOf(each), name -> new ArrayList<>())));
    return all;
  }

  /** A warning can share the name of an alert that pages, and outlast it. */
  private static String nameOf(AlertEpisode episode) {
    String severity = episode.labels().toMap().getOrDefault("severity", "");
    return episode.alertName() + (severity.isEmpty() ? "" : " (" + severity + ")");
  }

  private void add(AlertEpisode episode, List<Period> periods) {
    long from = nanosOf(episode.firedAtMillis());
    long until = nanosOf(episode.endedAtMillis());
    int last = periods.size() - 1;
    if (last >= 0 && periods.get(last).untilNanos() >= from) {
      Period open = periods.get(last);
      periods.set(
          last, new Period(open.fromNanos(), Math.max(open.untilNanos(), until), open.summary()));
    } else {
      periods.add(new Period(from, until, episode.annotations().getOrDefault("summary", "")));
    }
  }

  private long nanosOf(OptionalLong millis) {
    return millis.isPresent() ? alerts.nanosAt(millis.getAsLong()) : Long.MAX_VALUE;
  }

  private static void addChanges(String alert, List<Period> periods, List<Event> events) {
    for (int i = 0; i < periods.size(); i++) {
      Period each = periods.get(i);
      String change = i == 0 ? " started firing" : " fired again";
      String summary = each.summary().isEmpty() ? "" : ": " + each.summary();
      events.add(new Event(each.fromNanos(), alert + change + summary));
      if (each.untilNanos() < Long.MAX_VALUE) {
        events.add(new Event(each.untilNanos(), alert + " stopped firing"));
      }
    }
  }
}
