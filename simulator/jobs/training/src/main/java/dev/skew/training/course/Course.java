package dev.skew.training.course;

import dev.skew.kernel.Seed;
import dev.skew.rehearse.catalog.Catalog;
import dev.skew.rehearse.catalog.EntryKind;
import dev.skew.rehearse.runbook.RunbookPack;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.simulation.AlertingConfig;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Lessons and recovery drills, in the order in which a trainee takes them.
 *
 * @param name identifies it in the progress of trainees; empty for the built-in course
 * @param drills the drills, at least one, easiest level first
 * @param skills may be empty
 */
public record Course(
    String name,
    String title,
    List<CourseDrill> drills,
    List<CourseLesson> lessons,
    List<Skill> skills) {

  /** The files of a model are read on first use. */
  private static final Map<Model, Course> BUILT_IN = new ConcurrentHashMap<>();

  public Course {
    if (drills.isEmpty()) {
      throw new IllegalArgumentException("a course must have at least one drill");
    }
    drills = drills.stream().sorted(Comparator.comparing(CourseDrill::level)).toList();
    lessons = List.copyOf(lessons);
    skills = List.copyOf(skills);
  }

  /** A course that names no skills. */
  public Course(String name, String title, List<CourseDrill> drills, List<CourseLesson> lessons) {
    this(name, title, drills, lessons, List.of());
  }

  /** A course without lessons. */
  public Course(String name, String title, List<CourseDrill> drills) {
    this(name, title, drills, List.of());
  }

  public static Course standard() {
    return of(Model.DEFAULT);
  }

  /** The built-in course of a model. Models that share a course use the latest model's. */
  public static Course of(Model model) {
    Model latest =
        Stream.of(Model.values())
            .filter(each -> each.trainingDirectory().equals(model.trainingDirectory()))
            .max(Comparator.naturalOrder())
            .orElseThrow();
    return BUILT_IN.computeIfAbsent(latest, Course::read);
  }

  public List<CourseDrill> drills(Level level) {
    return drills.stream().filter(drill -> drill.level() == level).toList();
  }

  public Optional<CourseDrill> find(String drillName) {
    return drills.stream().filter(drill -> drill.name().equals(drillName)).findFirst();
  }

  public Optional<CourseLesson> findLesson(String lessonName) {
    return lessons.stream().filter(lesson -> lesson.name().equals(lessonName)).findFirst();
  }

  /** The first drill whose name is not among those passed; empty once the course is complete. */
  public Optional<CourseDrill> next(Set<String> passed) {
    return drills.stream().filter(drill -> !passed.contains(drill.name())).findFirst();
  }

  /**
   * A random drill, up to the level of the next one. Passed drills are included so that the trainee
   * cannot identify the last drill of a level by elimination.
   */
  public CourseDrill surprise(Set<String> passed, long seed) {
    Level reached = next(passed).map(CourseDrill::level).orElse(Level.ADVANCED);
    List<CourseDrill> candidates =
        drills.stream().filter(drill -> drill.level().compareTo(reached) <= 0).toList();
    return candidates.get(
        new Seed(seed).fork("course", "surprise").random().nextInt(candidates.size()));
  }

  private static Course read(Model model) {
    List<CourseDrill> drills =
        Catalog.onClassPath(model.trainingDirectory()).list(EntryKind.RESPONDER).stream()
            .map(responder -> read(model, responder))
            .toList();
    return new Course(
        "",
        "On-call course",
        drills,
        CourseLesson.builtIn(model),
        SkillReader.builtIn(model, drills));
  }

  private static CourseDrill read(Model model, Catalog.Entry responder) {
    String name = responder.name();
    String text =
        Catalog.onClassPath(model.trainingDirectory())
            .find(EntryKind.SCENARIO, "course/" + name)
            .orElseThrow()
            .text();
    try {
      Scenario scenario = ScenarioReader.read(name + ".yaml", text, model);
      return new CourseDrill(
          scenario,
          text,
          DrillFiles.NONE,
          AlertingConfig.of(scenario.builtInRules()),
          RunbookPack.of(model),
          responder.text());
    } catch (ScenarioException e) {
      throw new IllegalStateException("invalid built-in drill: " + e.getMessage(), e);
    }
  }
}
