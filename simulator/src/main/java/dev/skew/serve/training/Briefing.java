package dev.skew.serve.training;

import dev.skew.kernel.text.JsonObject;
import dev.skew.rehearse.course.CourseDrill;
import org.jspecify.annotations.Nullable;

/**
 * The introduction that a trainee reads before a course drill.
 *
 * @param text one paragraph per line
 * @param drill null for a surprise drill, whose identity must stay hidden
 */
public record Briefing(String title, String text, @Nullable CourseDrill drill) {

  public static final Briefing SURPRISE =
      new Briefing(
          "Surprise drill",
          "You are on call and know nothing about what is coming. Find out what runs here while"
              + " it is quiet, and respond when you are paged.",
          null);

  private static final int COLUMNS = 78;

  public static Briefing of(CourseDrill drill, boolean isSurprise) {
    return isSurprise ? SURPRISE : new Briefing(drill.title(), drill.briefing(), drill);
  }

  /** Formats the briefing for a terminal. */
  public String plainText() {
    String level =
        drill == null
            ? ""
            : " (level %d: %s)".formatted(drill.level().number(), drill.level().title());
    String runbook =
        drill == null
            ? "Type 'runbook' to list the runbooks."
            : "Type 'runbook %s' to open the runbook.".formatted(drill.runbook().name());
    return "%s%s\n\n%s\n%s\n".formatted(title, level, wrap(text), runbook);
  }

  /** Wraps each line at word boundaries, and separates the resulting paragraphs. */
  public static String wrap(String paragraphs) {
    return paragraphs
        .strip()
        .replaceAll("\\s*\n\\s*", "\n\n")
        .replaceAll("(?m)(\\S.{0,%d}|\\S+)(?: +|$)".formatted(COLUMNS - 1), "$1\n")
        .replace("\n\n\n", "\n\n");
  }

  public void writeTo(JsonObject json) {
    json.put("title", title).put("briefing", text);
    if (drill != null) {
      json.put("name", drill.name())
          .put("level", drill.level().number())
          .put("runbook", drill.runbook().name());
    }
  }
}
