package dev.skew.incidents.document;

import dev.skew.incidents.document.IncidentDocument.Event;
import dev.skew.incidents.source.IncidentContent;
import dev.skew.rehearse.incident.Row;
import dev.skew.rehearse.incident.Timeline;
import dev.skew.rehearse.incident.impact.Topic;
import dev.skew.rehearse.incident.metrics.Finding;
import dev.skew.rehearse.scenario.Model;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Carries edits from the rows of a stored document to the rows that its files give now. They differ
 * if another release stored the document. Findings also change with the team's scenario.
 */
public final class Redraft {

  private static final Pattern ROW_ID = Pattern.compile("(?<![\\w-])row-(\\d{1,7})");
  private static final int MAX_NOTICES = 20;

  /** A line can have several rows, and a reader can change the text or the time of a row. */
  private static final List<UnaryOperator<Key>> MATCHES =
      List.of(
          key -> key,
          key -> new Key(key.place, "", key.message),
          key -> new Key(key.place, key.time, ""));

  private record Key(String place, String time, String message) {

    static Key of(String place, @Nullable Object datetime, double offset, String message) {
      return new Key(place, String.valueOf(datetime == null ? offset : datetime), message);
    }
  }

  private final IncidentDocument stored;

  /** The current number of each stored event that still exists. */
  private final Map<Integer, Integer> numbers = new TreeMap<>();

  private final Set<Integer> dropped = new TreeSet<>();

  Redraft(IncidentDocument stored, List<Row> rows, List<Finding> findings) {
    this.stored = stored;
    Map<Integer, Key> current = new TreeMap<>();
    for (int i = 0; i < rows.size(); i++) {
      Row row = rows.get(i);
      if (IncidentContent.isEvent(row)) {
        double offset = Documents.seconds(row.offsetNanos());
        current.put(i, Key.of(IncidentEvents.place(row), row.datetime(), offset, row.message()));
      }
    }
    for (int i = 0; i < findings.size(); i++) {
      current.put(
          rows.size() + i, Key.of("", findings.get(i).start(), 0, findings.get(i).summary()));
    }
    stored.events().forEach(event -> dropped.add(event.row()));
    MATCHES.forEach(part -> match(current, part));
  }

  /** Takes the edits with which the findings of the stored document were made. */
  public static Redraft of(IncidentDocument stored, IncidentContent content, Edits edits) {
    return new Redraft(stored, content.timeline().rows(), edits.findings(content.metrics()));
  }

  private void match(Map<Integer, Key> unmatched, UnaryOperator<Key> part) {
    Map<Key, Deque<Integer>> rows = new HashMap<>();
    unmatched.forEach(
        (row, key) -> rows.computeIfAbsent(part.apply(key), any -> new ArrayDeque<>()).add(row));
    for (Event event : stored.events()) {
      Key key = Key.of(event.place(), event.datetime(), event.offset(), event.message());
      Deque<Integer> same = rows.get(part.apply(key));
      if (same != null && !same.isEmpty() && dropped.remove(event.row())) {
        unmatched.remove(same.peek());
        numbers.put(event.row(), same.remove());
      }
    }
  }

  /** Renumbers edits, and leaves out those that refer to a row that is no longer read. */
  public Edits apply(Edits edits) {
    Map<Integer, String> commands = new TreeMap<>();
    for (var each : withEndedFaults(edits.commands()).entrySet()) {
      int row = each.getKey();
      if (!dropped.contains(row) && isIntact(each.getValue())) {
        commands.put(numbers.getOrDefault(row, row), renumber(each.getValue()));
      }
    }
    Map<String, String> answers = new TreeMap<>(edits.answers());
    answers.values().removeIf(text -> !isIntact(text));
    answers.replaceAll((topic, text) -> renumber(text));
    return new Edits(
        commands, answers, edits.scenario(), edits.fit(), edits.model(), edits.written());
  }

  /** A decision to end a fault needs that fault, which this release may not suggest. */
  private Map<Integer, String> withEndedFaults(Map<Integer, String> commands) {
    Map<Integer, String> all = new TreeMap<>(commands);
    commands.values().stream()
        .filter(command -> isOfEarlierRelease())
        .flatMap(Redraft::rowsIn)
        .flatMap(row -> stored.event(row).stream())
        .filter(Event::isSuggested)
        .forEach(event -> all.putIfAbsent(event.row(), event.command()));
    return all;
  }

  /** Earlier releases had fewer facts, and replayed causes and rows that now need an answer. */
  private boolean isOfEarlierRelease() {
    return stored.facts().size() < Topic.values().length;
  }

  private static Stream<Integer> rowsIn(String text) {
    return ROW_ID.matcher(text).results().map(id -> Integer.parseInt(id.group(1)) - 1);
  }

  private boolean isIntact(String text) {
    return rowsIn(text).noneMatch(dropped::contains);
  }

  private String renumber(String text) {
    return ROW_ID
        .matcher(text)
        .replaceAll(
            id -> {
              int row = Integer.parseInt(id.group(1)) - 1;
              return Timeline.entryId(numbers.getOrDefault(row, row));
            });
  }

  /** Says that the incident was drafted again, and which of its commands are gone. */
  List<String> notices(List<Event> events, Model model) {
    boolean isRenumbered =
        numbers.entrySet().stream().anyMatch(each -> !each.getKey().equals(each.getValue()));
    if (!isOfEarlierRelease() && dropped.isEmpty() && !isRenumbered) {
      return List.of();
    }
    Map<Integer, String> commands = new HashMap<>();
    events.forEach(event -> commands.put(event.row(), event.command()));
    String redrafted =
        "The incident has been drafted again from its files and your decisions, and runs under model %d. Review its facts and suggestions.";
    List<String> notices = new ArrayList<>(List.of(redrafted.formatted(model.number())));
    for (Event old : stored.events().stream().filter(it -> !it.command().isEmpty()).toList()) {
      Integer row = numbers.get(old.row());
      String command = isIntact(old.command()) ? renumber(old.command()) : old.command();
      if (row == null) {
        notices.add(
            "'%s' (%s) is no longer a row, so its command `%s` is gone."
                .formatted(old.message(), old.place(), old.command()));
      } else if (!command.equals(commands.get(row))) {
        notices.add("Row %d no longer has the command `%s`.".formatted(row + 1, command));
      }
    }
    return notices.stream().limit(1 + MAX_NOTICES).toList();
  }
}
