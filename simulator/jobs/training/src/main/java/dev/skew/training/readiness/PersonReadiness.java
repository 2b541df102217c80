package dev.skew.training.readiness;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.kernel.text.JsonObject;
import dev.skew.training.progress.Attempt;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The row of one person.
 *
 * @param skills the skills, in the order of the course
 * @param next what to practice, the most useful first; never empty
 * @param attempts the latest first
 */
public record PersonReadiness(
    String trainee, List<Standing> skills, List<Advice> next, List<Entry> attempts) {

  /**
   * The strongest evidence for one skill.
   *
   * @param reason why the evidence does not show the skill; empty if the status says it all
   * @param evidence the latest attempt with that status; null if the skill is untried
   * @param lastPracticed the end of the latest attempt with any status; null if there is none
   */
  public record Standing(
      String skill,
      Status status,
      String reason,
      Tally tally,
      @Nullable Attempt evidence,
      @Nullable Instant lastPracticed) {

    /** The status with its date. */
    public String words() {
      return evidence == null
          ? status.words()
          : status.words() + " " + Readiness.day(evidence.ended());
    }

    private void writeTo(JsonObject json) {
      json.put("skill", skill).put("status", status.label()).putUnlessEmpty("reason", reason);
      tally.writeTo(json.putObject("tally"));
      if (evidence != null) {
        evidence.writeTo(json.putObject("evidence"));
      }
      json.putIfPresent("lastPracticed", Optional.ofNullable(lastPracticed).map(Instant::toString));
    }

    private static Standing read(JsonNode json) {
      return new Standing(
          json.path("skill").asText(),
          Status.read(json.path("status")),
          json.path("reason").asText(""),
          Tally.read(json.path("tally")),
          json.has("evidence") ? Attempt.read(json.path("evidence")) : null,
          json.has("lastPracticed") ? Instant.parse(json.path("lastPracticed").asText()) : null);
    }
  }

  /**
   * A drill to play for a skill.
   *
   * @param reason one or two sentences
   */
  public record Advice(String skill, String drill, String reason) {

    private void writeTo(JsonObject json) {
      json.put("skill", skill).put("drill", drill).put("reason", reason);
    }

    private static Advice read(JsonNode json) {
      return new Advice(
          json.path("skill").asText(), json.path("drill").asText(), json.path("reason").asText());
    }
  }

  /**
   * An attempt, with what it counts as.
   *
   * @param shows the names of the skills that it has shown
   * @param reason why it has not shown all skills of its variant; empty if the status says it all
   * @param sandbox the ID of the sandbox in which it was played; empty if that is not stored
   * @param hasDebrief whether its debrief is stored with it
   */
  public record Entry(
      Attempt attempt,
      Status status,
      List<String> shows,
      String reason,
      String sandbox,
      boolean hasDebrief) {

    public Entry {
      shows = List.copyOf(shows);
    }

    private Entry withDebrief(Predicate<Attempt> isStored) {
      return new Entry(
          attempt,
          status,
          shows,
          reason,
          sandbox,
          !attempt.isAbandoned() && isStored.test(attempt));
    }

    private void writeTo(JsonObject json) {
      attempt.writeTo(json.putObject("attempt"));
      json.put("hasDebrief", hasDebrief);
      json.put("status", status.label())
          .put("shows", shows)
          .putUnlessEmpty("reason", reason)
          .putUnlessEmpty("sandbox", sandbox);
    }

    private static Entry read(JsonNode json) {
      return new Entry(
          Attempt.read(json.path("attempt")),
          Status.read(json.path("status")),
          json.path("shows").valueStream().map(JsonNode::asText).toList(),
          json.path("reason").asText(""),
          json.path("sandbox").asText(""),
          json.path("hasDebrief").asBoolean());
    }
  }

  public PersonReadiness {
    skills = List.copyOf(skills);
    next = List.copyOf(next);
    attempts = List.copyOf(attempts);
  }

  PersonReadiness withDebriefs(Predicate<Attempt> isStored) {
    return new PersonReadiness(
        trainee, skills, next, attempts.stream().map(each -> each.withDebrief(isStored)).toList());
  }

  /** The drill that the advice names for a skill; empty if it names none. */
  public String drillFor(String skill) {
    return next.stream()
        .filter(each -> each.skill().equals(skill))
        .map(Advice::drill)
        .findFirst()
        .orElse("");
  }

  /** The number of skills that are shown, and not due. */
  public long shown() {
    return skills.stream().filter(each -> each.status() == Status.SHOWN).count();
  }

  void writeTo(JsonObject json) {
    json.put("trainee", trainee)
        .put("shown", shown())
        .putObjects("skills", skills, (out, each) -> each.writeTo(out))
        .putObjects("next", next, (out, each) -> each.writeTo(out))
        .putObjects("attempts", attempts, (out, each) -> each.writeTo(out));
  }

  static PersonReadiness read(JsonNode json) {
    return new PersonReadiness(
        json.path("trainee").asText(),
        json.path("skills").valueStream().map(Standing::read).toList(),
        json.path("next").valueStream().map(Advice::read).toList(),
        json.path("attempts").valueStream().map(Entry::read).toList());
  }
}
