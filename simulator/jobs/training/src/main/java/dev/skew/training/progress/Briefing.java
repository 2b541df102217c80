package dev.skew.training.progress;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.kernel.text.JsonObject;
import dev.skew.rehearse.runbook.Runbook;
import dev.skew.rehearse.runbook.TeamRunbooks;
import dev.skew.rehearse.scenario.ComposeFacts;
import dev.skew.rehearse.scenario.DrillPart;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.training.course.CourseDrill;
import dev.skew.training.course.Level;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The introduction that a trainee reads before a drill.
 *
 * @param text one paragraph per line
 * @param name empty for a drill outside a course, and for a surprise, whose identity stays hidden
 * @param level null if the name is empty
 * @param runbook the name of the runbook for the page; may be empty
 */
public record Briefing(
    String title, String text, String name, @Nullable Level level, String runbook) {

  private static final String UNBRIEFED =
      "You are on call and know nothing about what is coming. Find out what runs here while"
          + " it is quiet, and respond when you are paged.";

  private static final String PRACTICE =
      """
      You are on call. Find out what runs here while it is quiet, with `%s` and `dashboard`. \
      Not every fault pages, so check `alerts` too.
      Name each fault with `claim`, and repair it if it lasts. If the system stays healthy, type \
      `claim nothing`. `hint` helps, `wait` skips ahead, and `finish` shows your score.""";

  private static final String HOSTED =
      """
      Your team is on call. Agree on your roles, and find out what runs here while it is quiet, with \
      `%s` and `dashboard`. Not every fault pages, so check `alerts` too.
      Name each fault with `claim`, repair it if it lasts, and tell users with `status-update`. If the \
      system stays healthy, type `claim nothing`.""";

  public static final Briefing SURPRISE = unnamed("Surprise drill", UNBRIEFED);

  private static final int COLUMNS = 78;

  public static Briefing unnamed(String title, String text) {
    return new Briefing(title, text, "", null, "");
  }

  public static Briefing of(CourseDrill drill, boolean isSurprise) {
    return isSurprise ? SURPRISE : of(drill.scenario(), drill.runbooks());
  }

  /** The briefing of a scenario with a {@code drill.level}. */
  public static Briefing of(Scenario scenario, List<Runbook> runbooks) {
    DrillPart part = scenario.drill().orElseThrow();
    return new Briefing(
        part.title().isEmpty() ? scenario.name() : part.title(),
        part.briefing().isBlank() ? UNBRIEFED : part.briefing().strip(),
        scenario.name(),
        Level.of(part.level().orElseThrow()),
        TeamRunbooks.find(runbooks, part.runbook()).map(Runbook::name).orElse(""));
  }

  /** The briefing of a drill outside a course. The name of its scenario can reveal the fault. */
  public static Briefing ofPractice(Scenario scenario) {
    return outsideCourse(scenario, "Practice drill", PRACTICE);
  }

  /** The briefing of a drill for a team, whose trainer controls the clock. */
  public static Briefing ofHosted(Scenario scenario) {
    return outsideCourse(scenario, "Game day", HOSTED);
  }

  private static Briefing outsideCourse(Scenario scenario, String title, String text) {
    DrillPart part = scenario.drill().orElseGet(() -> new DrillPart(List.of()));
    String listing =
        ComposeFacts.of(scenario).isPresent() ? "docker compose ps" : "kubectl get pods";
    return unnamed(
        part.title().isEmpty() ? title : part.title(),
        part.briefing().isBlank() ? text.formatted(listing) : part.briefing());
  }

  /** Reads what {@link #writeTo} writes. */
  public static Briefing read(JsonNode json) {
    return new Briefing(
        json.path("title").asText(),
        json.path("briefing").asText(),
        json.path("name").asText(),
        json.has("level") ? Level.of(json.get("level").asInt()) : null,
        json.path("runbook").asText());
  }

  /** Formats the briefing for a terminal. */
  public String plainText() {
    return "%s%s\n\n%s\n%s\n"
        .formatted(
            title,
            level == null ? "" : " (level %d: %s)".formatted(level.number(), level.title()),
            wrap(text),
            runbook.isEmpty()
                ? "Type 'runbook' to list the runbooks."
                : "Type 'runbook %s' to open the runbook.".formatted(runbook))
        .replaceAll("[\\p{Cc}&&[^\n]]", " ");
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
    if (level != null) {
      json.put("name", name).put("level", level.number()).putUnlessEmpty("runbook", runbook);
    }
  }
}
