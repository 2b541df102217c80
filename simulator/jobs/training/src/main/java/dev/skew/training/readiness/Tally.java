package dev.skew.training.readiness;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.kernel.text.JsonObject;
import dev.skew.rehearse.drill.Medal;
import dev.skew.training.course.Skill;
import java.util.ArrayList;
import java.util.List;

/**
 * How strong the evidence for a skill is. The three medals count only the passes that showed it.
 *
 * @param passes the attempts that earned a medal, whether or not they showed the skill
 */
public record Tally(long gold, long silver, long bronze, long passes, long attempts) {

  /**
   * @param attempts the attempts that concern the skill
   */
  static Tally of(Skill skill, List<Judged> attempts) {
    List<Judged> showing =
        attempts.stream().filter(each -> each.statusFor(skill) == Status.SHOWN).toList();
    return new Tally(
        count(Medal.GOLD, showing),
        count(Medal.SILVER, showing),
        count(Medal.BRONZE, showing),
        attempts.stream().filter(each -> each.attempt().passes()).count(),
        attempts.size());
  }

  private static long count(Medal medal, List<Judged> attempts) {
    return attempts.stream().filter(each -> each.attempt().medal().equals(medal.label())).count();
  }

  /** Such as "2 gold, 1 bronze"; empty if no pass showed the skill. */
  public String medals() {
    List<String> parts = new ArrayList<>();
    addMedals(gold, Medal.GOLD, parts);
    addMedals(silver, Medal.SILVER, parts);
    addMedals(bronze, Medal.BRONZE, parts);
    return String.join(", ", parts);
  }

  private static void addMedals(long count, Medal medal, List<String> parts) {
    if (count > 0) {
      parts.add(count + " " + medal.label());
    }
  }

  void writeTo(JsonObject json) {
    json.put("gold", gold)
        .put("silver", silver)
        .put("bronze", bronze)
        .put("passes", passes)
        .put("attempts", attempts);
  }

  static Tally read(JsonNode json) {
    return new Tally(
        json.path("gold").asLong(),
        json.path("silver").asLong(),
        json.path("bronze").asLong(),
        json.path("passes").asLong(),
        json.path("attempts").asLong());
  }
}
