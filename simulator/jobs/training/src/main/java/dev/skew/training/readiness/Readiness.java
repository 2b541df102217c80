package dev.skew.training.readiness;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.kernel.text.JsonObject;
import dev.skew.observe.sql.CsvText;
import dev.skew.training.course.Course;
import dev.skew.training.course.Skill;
import dev.skew.training.progress.Attempt;
import dev.skew.training.progress.Progress;
import dev.skew.training.readiness.PersonReadiness.Standing;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * People by the skills of a course.
 *
 * @param title the title of the course
 * @param namesSkills false if each drill stands in for a skill, because the course names none
 * @param people ordered by name
 */
public record Readiness(
    String title,
    Instant asOf,
    boolean namesSkills,
    List<Column> skills,
    List<PersonReadiness> people) {

  /** Every form of the report has it. */
  public static final String NOTICE = "This is evidence from simulations, not a certificate.";

  private static final List<String> CSV_COLUMNS =
      List.of(
          "trainee",
          "skill",
          "status",
          "date",
          "drill",
          "result",
          "attempt",
          "last_practiced",
          "next_drill",
          "as_of",
          "notice",
          "gold",
          "silver",
          "bronze",
          "passes",
          "attempts",
          "reason");

  /** What trainees may know about a skill. */
  public record Column(String name, String description, List<String> drills) {

    public Column {
      drills = List.copyOf(drills);
    }

    private void writeTo(JsonObject json) {
      json.put("name", name).put("description", description).put("drills", drills);
    }

    private static Column read(JsonNode json) {
      return new Column(
          json.path("name").asText(),
          json.path("description").asText(),
          json.path("drills").valueStream().map(JsonNode::asText).toList());
    }
  }

  public Readiness {
    skills = List.copyOf(skills);
    people = List.copyOf(people);
  }

  /**
   * Assesses people. Their attempts in other courses are ignored.
   *
   * @param sandboxes the IDs of those that are still stored
   */
  public static Readiness of(
      Course course, Collection<Progress> people, Set<String> sandboxes, Instant now) {
    boolean namesSkills = !course.skills().isEmpty();
    List<Skill> skills =
        namesSkills ? course.skills() : course.drills().stream().map(Skill::of).toList();
    return new Readiness(
        course.title(),
        now,
        namesSkills,
        skills.stream()
            .map(each -> new Column(each.name(), each.description(), each.drills()))
            .toList(),
        people.stream()
            .sorted(Comparator.comparing(Progress::trainee, String.CASE_INSENSITIVE_ORDER))
            .map(each -> new Assessor(course, skills, each.in(course.name()), now).row(sandboxes))
            .toList());
  }

  /** The same report, which says of each attempt whether its debrief is stored. */
  public Readiness withDebriefs(Predicate<Attempt> isStored) {
    return new Readiness(
        title,
        asOf,
        namesSkills,
        skills,
        people.stream().map(each -> each.withDebriefs(isStored)).toList());
  }

  /** Reads what {@link #writeTo} writes. */
  public static Readiness read(JsonNode json) {
    return new Readiness(
        json.path("title").asText(),
        Instant.parse(json.path("asOf").asText()),
        json.path("namesSkills").asBoolean(),
        json.path("skills").valueStream().map(Column::read).toList(),
        json.path("people").valueStream().map(PersonReadiness::read).toList());
  }

  /** The date in UTC. */
  public static String day(Instant time) {
    return LocalDate.ofInstant(time, ZoneOffset.UTC).toString();
  }

  public void writeTo(JsonObject json) {
    json.put("title", title)
        .put("asOf", asOf.toString())
        .put("notice", NOTICE)
        .put("namesSkills", namesSkills)
        .putObjects("skills", skills, (out, each) -> each.writeTo(out))
        .putObjects(
            "statuses",
            List.of(Status.values()),
            (out, each) ->
                out.put("status", each.label())
                    .put("words", each.words())
                    .put("meaning", each.meaning()))
        .putObjects("people", people, (out, each) -> each.writeTo(out));
  }

  /** One line for each person and skill. Each has the notice, so that it survives filtering. */
  public String csv() {
    StringBuilder text = new StringBuilder(CsvText.line(CSV_COLUMNS));
    for (PersonReadiness person : people) {
      person.skills().forEach(standing -> text.append(CsvText.line(cells(person, standing))));
    }
    return text.toString();
  }

  private List<String> cells(PersonReadiness person, Standing standing) {
    Optional<Attempt> evidence = Optional.ofNullable(standing.evidence());
    Tally tally = standing.tally();
    return List.of(
        person.trainee(),
        standing.skill(),
        standing.status().label(),
        evidence.map(each -> day(each.ended())).orElse(""),
        evidence.map(Attempt::drill).orElse(""),
        evidence.map(Attempt::result).orElse(""),
        evidence.map(Attempt::id).orElse(""),
        Optional.ofNullable(standing.lastPracticed()).map(Readiness::day).orElse(""),
        person.drillFor(standing.skill()),
        day(asOf),
        NOTICE,
        String.valueOf(tally.gold()),
        String.valueOf(tally.silver()),
        String.valueOf(tally.bronze()),
        String.valueOf(tally.passes()),
        String.valueOf(tally.attempts()),
        standing.reason());
  }
}
