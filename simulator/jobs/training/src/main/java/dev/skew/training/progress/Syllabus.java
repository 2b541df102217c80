package dev.skew.training.progress;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.kernel.text.JsonObject;
import dev.skew.training.course.Course;
import dev.skew.training.course.Level;
import dev.skew.training.lesson.Outline;
import java.util.List;
import java.util.stream.Stream;

/**
 * What trainees may know about a course.
 *
 * @param name empty for the built-in course
 * @param drills the drills, at least one, in the order of the course
 */
public record Syllabus(String name, String title, List<Briefing> drills, List<Outline> lessons) {

  public Syllabus {
    drills = List.copyOf(drills);
    lessons = List.copyOf(lessons);
  }

  public static Syllabus of(Course course) {
    return new Syllabus(
        course.name(),
        course.title(),
        course.drills().stream().map(drill -> Briefing.of(drill, /* isSurprise= */ false)).toList(),
        course.lessons().stream().map(each -> Outline.of(each.lesson())).toList());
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
            .toList(),
        json.path("lessons").valueStream().map(Outline::read).toList());
  }

  public List<String> names() {
    return drills.stream().map(Briefing::name).toList();
  }

  /**
   * The names of the drills along the path: those of the lessons, in their order, and then the
   * rest.
   */
  public List<String> path() {
    List<String> names = names();
    Stream<String> paired = lessons.stream().map(Outline::drill).filter(names::contains);
    return Stream.concat(paired, names.stream()).distinct().toList();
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
    json.putObjects("lessons", lessons, (out, lesson) -> lesson.writeTo(out));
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
