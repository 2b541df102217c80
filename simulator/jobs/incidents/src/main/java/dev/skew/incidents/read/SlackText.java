package dev.skew.incidents.read;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The text that Slack shows for a message: its blocks or text, attachments and files.
 *
 * @param names the names of users and channels, by their ID
 */
record SlackText(Map<String, String> names) {
  /** A link, channel or mention, with an optional label. */
  private static final Pattern REFERENCE = Pattern.compile("<([^<>|]+)(?:\\|([^<>]*))?>");

  String of(JsonNode message) {
    List<String> parts = new ArrayList<>();
    message.path("blocks").forEach(block -> addBlock(block, parts));
    // What a person types is both in the text and in a rich text block.
    boolean isTyped =
        !message.has("bot_id")
            && message.path("blocks").path(0).path("type").asText().equals("rich_text")
            && message.path("blocks").size() == 1;
    String text = plain(message.path("text"));
    if (parts.stream().allMatch(String::isBlank) || (isTyped && !text.isBlank())) {
      parts.clear();
      parts.add(text.strip());
    }
    message.path("attachments").forEach(attachment -> addAttachment(attachment, parts));
    message.path("files").forEach(file -> parts.add("file " + file.path("name").asText("")));
    String joined =
        String.join("; ", parts.stream().filter(part -> !part.isBlank()).distinct().toList());
    return joined.isEmpty() ? "(no text)" : joined;
  }

  /** The preview of a link or of a shared message is a quotation, and not a new event. */
  private void addAttachment(JsonNode attachment, List<String> parts) {
    if (Stream.of("is_msg_unfurl", "is_app_unfurl", "is_share")
            .anyMatch(flag -> attachment.path(flag).asBoolean())
        || attachment.has("from_url")) {
      if (parts.stream().allMatch(String::isBlank)) {
        parts.add(("(quotation) " + attachment.path("from_url").asText("")).strip());
      }
      return;
    }
    String title = plain(attachment.path("title"));
    parts.add(plain(attachment.path("pretext")));
    parts.add(
        title.isBlank() && !attachment.has("blocks") ? plain(attachment.path("fallback")) : title);
    parts.add(plain(attachment.path("text")));
    for (JsonNode field : attachment.path("fields")) {
      String name = plain(field.path("title"));
      parts.add((name.isBlank() ? "" : name + ": ") + plain(field.path("value")));
    }
    attachment.path("blocks").forEach(block -> addBlock(block, parts));
  }

  /** Buttons, images and inputs have no text of the message. */
  private void addBlock(JsonNode block, List<String> parts) {
    switch (block.path("type").asText()) {
      case "mrkdwn", "plain_text", "markdown" -> parts.add(plain(block.path("text")));
      case "header", "section" -> {
        parts.add(plain(block.path("text").path("text")));
        block.path("fields").forEach(field -> parts.add(plain(field.path("text"))));
      }
      case "context", "rich_text", "rich_text_list" ->
          block.path("elements").forEach(element -> addBlock(element, parts));
      case "rich_text_section", "rich_text_quote", "rich_text_preformatted" -> {
        StringBuilder line = new StringBuilder();
        block.path("elements").forEach(element -> line.append(inline(element)));
        parts.add(line.toString().strip());
      }
      default -> {}
    }
  }

  private String inline(JsonNode element) {
    String text = element.path("text").asText("");
    return switch (element.path("type").asText()) {
      case "link" -> reference(element.path("url").asText(""), text);
      case "user" -> reference("@" + element.path("user_id").asText(""), "");
      case "usergroup" -> reference("@" + element.path("usergroup_id").asText(""), "");
      case "channel" -> reference("#" + element.path("channel_id").asText(""), "");
      case "broadcast" -> "@" + element.path("range").asText("");
      case "emoji" -> ":" + element.path("name").asText("") + ":";
      case "date" -> element.path("fallback").asText("");
      default -> text;
    };
  }

  private String plain(JsonNode markup) {
    return REFERENCE
        .matcher(markup.asText(""))
        .replaceAll(found -> Matcher.quoteReplacement(reference(found)))
        .replace("&lt;", "<")
        .replace("&gt;", ">")
        .replace("&amp;", "&");
  }

  private String reference(MatchResult found) {
    String label = Objects.requireNonNullElse(found.group(2), "");
    return found.group(1).startsWith("!date^")
        ? label
        : reference(found.group(1).replaceFirst("^!", "@"), label);
  }

  private String reference(String target, String label) {
    if (target.startsWith("@") || target.startsWith("#")) {
      String id = target.substring(1);
      return target.charAt(0)
          + (label.isEmpty() ? names.getOrDefault(id, id) : label.replaceFirst("^@", ""));
    }
    if (label.isEmpty()) {
      return target;
    }
    return target.endsWith(label) ? label : label + " (" + target + ")";
  }
}
