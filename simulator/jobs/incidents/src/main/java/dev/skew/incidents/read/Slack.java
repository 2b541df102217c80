package dev.skew.incidents.read;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/**
 * Messages of a Slack export, or of a {@code conversations.history} response. Names and edits apply
 * across files.
 */
final class Slack {
  private static final Set<String> MEMBERSHIP =
      Set.of("channel_join", "channel_leave", "group_join", "group_leave");

  /** The field with the time of the edit that a row shows. */
  private static final String VERSION = "version";

  private final Map<String, String> names = new HashMap<>();
  private final SlackText text = new SlackText(names);

  /** The time of the last edit or deletion of a message, by its channel and time. */
  private final Map<List<String>, String> versions = new HashMap<>();

  static boolean isMessage(SourceRecord record) {
    return record.get("ts") != null
        && (record.text("type").equals("message") || record.get("text") != null);
  }

  /** Whether the record is an entry of an export's list of users or channels. */
  static boolean isName(SourceRecord record, FileRecords records) {
    return record.get("id") != null
        && record.get("ts") == null
        && SlackExport.isNameList(records.file);
  }

  void readName(SourceRecord entry) {
    JsonNode profile = entry.value("profile");
    String name =
        first(
            profile.path("real_name"),
            entry.value("real_name"),
            profile.path("display_name"),
            entry.value("name"),
            entry.value("id"));
    names.put(entry.text("id"), name);
  }

  void read(SourceRecord record, FileRecords records) {
    records.isSlack = true;
    JsonNode event = record.json();
    String subtype = record.text("subtype");
    if (MEMBERSHIP.contains(subtype)) {
      records.warnOnce(
          record.line(), "notices of people joining or leaving the channel are ignored");
      return;
    }
    JsonNode message = event;
    String time = record.text("ts");
    SourceRecord row = record.blank().put("incident", records.channel);
    if (subtype.equals("message_changed") || subtype.equals("message_deleted")) {
      message = event.has("message") ? event.path("message") : event;
      row.put(VERSION, time);
      time =
          first(
              event.at("/message/ts"),
              event.path("deleted_ts"),
              event.path("original_ts"),
              event.at("/original/ts"),
              event.path("ts"));
      List<String> key = List.of(records.channel, time);
      versions.merge(key, row.text(VERSION), BinaryOperator.maxBy(String::compareTo));
    }
    if (subtype.equals("message_deleted") || message.path("subtype").asText().equals("tombstone")) {
      records.warnOnce(record.line(), "deleted messages are ignored");
      return;
    }
    JsonNode profile = message.path("user_profile");
    String user = message.path("user").asText("");
    String actor =
        first(
            profile.path("real_name"),
            profile.path("name"),
            message.path("username"),
            message.at("/bot_profile/name"));
    records.add(
        row.put(Columns.DATETIME, time)
            .put(Columns.MESSAGE, text.of(message))
            .put("actor", actor.isEmpty() ? names.getOrDefault(user, user) : actor));
  }

  /** Removes the rows that were later edited or deleted, once all files are read. */
  void removeReplaced(FileRecords records) {
    records.all.removeIf(
        row -> {
          String last = versions.get(List.of(records.channel, row.text(Columns.DATETIME)));
          return last != null && !last.equals(row.text(VERSION));
        });
  }

  private static String first(JsonNode... values) {
    return Stream.of(values)
        .map(value -> value.asText(""))
        .filter(text -> !text.isBlank())
        .findFirst()
        .orElse("");
  }
}
