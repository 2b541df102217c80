package dev.skew.training.progress;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.kernel.text.JsonObject;
import dev.skew.training.course.Course;
import dev.skew.training.course.Level;
import java.util.List;
import java.util.stream.Stream;

/**
 * What trainees may know about a course.
 *
 * @param name empty for the built-in course
 * @param drills at least one, in the order of the course
 */
public record Syllabus(String name, String title, List<Briefing> drills) {

  public Syllabus {
    drills = List.copyOf(drills);
  }

  public static Syllabus of(Course course) {
    return new Syllabus(
        course.name(),
        course.title(),
        course.drills().stream().map(drill -> Briefing.of(drill, false)).toList());
  }

  /** Reads what {@link #writeTo} writes. */
  public static Syllabus read(JsonNode json) {
    return new Syllabus(
        json.path("name").asText(),
        json.path("title").asText(),
        json.path("levels")
            .valueStream()
            .flatMap(level -> level.path("drills").valueStream())
            .map(Briefing::read)
            .toList());
  }

  public List<String> names() {
    return drills.stream().map(Briefing::name).toList();
  }

  /** The levels that have drills. */
  public List<Level> levels() {
    return Stream.of(Level.values()).filter(level -> !drills(level).isEmpty()).toList();
  }

  public List<Briefing> drills(Level level) {
    return drills.stream().filter(drill -> drill.level() == level).toList();
  }

  public void writeTo(JsonObject json) {
    json.putUnlessEmpty("name", name).put("title", title);
    json.putObjects(
        "levels",
        levels(),
        (out, level) ->
            out.put("level", level.number())
                .put("title", level.title())
                .put("summary", name.isEmpty() ? level.summary() : "")
                .putObjects("drills", drills(level), (each, drill) -> drill.writeTo(each)));
  }
}
