package dev.skew.rehearse.incident.read;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Messages of a Slack export, or of a {@code conversations.history} response. */
final class Slack {

  private static final Set<String> MEMBERSHIP =
      Set.of("channel_join", "channel_leave", "group_join", "group_leave");

  /** A link, channel or mention, with an optional label. */
  private static final Pattern REFERENCE = Pattern.compile("<([^<>|]+)(?:\\|([^<>]*))?>");

  private Slack() {}

  static boolean isMessage(SourceRecord record) {
    return record.get("ts") != null
        && (record.text("type").equals("message") || record.get("text") != null);
  }

  static void read(SourceRecord message, FileRecords records) {
    if (MEMBERSHIP.contains(message.text("subtype"))) {
      records.warnOnce(
          message.line(), "notices of people joining or leaving the channel are ignored");
      return;
    }
    JsonNode profile = message.value("user_profile");
    String actor =
        first(
            profile.path("real_name"),
            profile.path("name"),
            message.value("username"),
            message.value("bot_profile").path("name"),
            message.value("user"));
    records.add(
        message
            .blank()
            .put(Columns.DATETIME, message.text("ts"))
            .put(Columns.MESSAGE, text(message))
            .put("actor", actor));
  }

  /** Alerting tools post attachments or blocks, often without any text. */
  private static String text(SourceRecord message) {
    List<String> parts = new ArrayList<>(List.of(message.text("text")));
    if (message.get("text") == null) {
      message
          .value("blocks")
          .forEach(block -> parts.add(block.path("text").path("text").asText("")));
    }
    for (JsonNode attachment : message.value("attachments")) {
      parts.add(first(attachment.path("title"), attachment.path("fallback")));
      parts.add(attachment.path("text").asText(""));
    }
    message.value("files").forEach(file -> parts.add("file " + file.path("name").asText("")));
    String text =
        String.join("; ", parts.stream().filter(part -> !part.isBlank()).distinct().toList());
    return text.isEmpty()
        ? "(no text)"
        : REFERENCE
            .matcher(text)
            .replaceAll(found -> Matcher.quoteReplacement(plain(found)))
            .replace("&lt;", "<")
            .replace("&gt;", ">")
            .replace("&amp;", "&");
  }

  private static String plain(MatchResult reference) {
    String target = reference.group(1).replaceFirst("^!", "@");
    String label = reference.group(2);
    if (label == null || label.isEmpty()) {
      return target;
    }
    if (target.startsWith("@") || target.startsWith("#")) {
      return target.charAt(0) + label.replaceFirst("^@", "");
    }
    return target.endsWith(label) ? label : label + " (" + target + ")";
  }

  private static String first(JsonNode... values) {
    return Stream.of(values)
        .map(value -> value.asText(""))
        .filter(text -> !text.isBlank())
        .findFirst()
        .orElse("");
  }
}
