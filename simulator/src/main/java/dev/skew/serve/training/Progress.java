package dev.skew.serve.training;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.kernel.text.JsonObject;
import dev.skew.rehearse.course.Course;
import dev.skew.rehearse.course.CourseDrill;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A trainee's progress in the course.
 *
 * @param results one for each attempted drill, ordered by latest attempt
 */
public record Progress(String trainee, List<Result> results) {

  /** All attempts at one drill. */
  public record Result(int attempts, Attempt best, Attempt last) {

    private Result with(Attempt next) {
      return new Result(
          attempts + 1, Attempt.BEST_FIRST.compare(next, best) < 0 ? next : best, next);
    }
  }

  public Progress {
    results = List.copyOf(results);
  }

  public static Progress none(String trainee) {
    return new Progress(trainee, List.of());
  }

  /** Reads what {@link #writeTo} writes. */
  public static Progress read(JsonNode json) {
    return new Progress(
        json.path("trainee").asText(),
        json.path("results")
            .valueStream()
            .map(
                each ->
                    new Result(
                        each.path("attempts").asInt(),
                        Attempt.read(each.path("best")),
                        Attempt.read(each.path("last"))))
            .toList());
  }

  public Progress with(Attempt attempt) {
    Optional<Result> before = of(attempt.drill());
    List<Result> all = new ArrayList<>(results);
    before.ifPresent(all::remove);
    all.add(before.map(each -> each.with(attempt)).orElse(new Result(1, attempt, attempt)));
    return new Progress(trainee, all);
  }

  public Optional<Result> of(String drill) {
    return results.stream().filter(each -> each.best().drill().equals(drill)).findFirst();
  }

  /** The names of the drills in which the trainee has earned a medal. */
  public Set<String> passed() {
    return results.stream()
        .map(Result::best)
        .filter(Attempt::passes)
        .map(Attempt::drill)
        .collect(Collectors.toSet());
  }

  /** The first drill without a medal or, once the course is complete, the weakest result. */
  public CourseDrill next(Course course) {
    Comparator<CourseDrill> byBestAttempt =
        Comparator.comparing(drill -> of(drill.name()).orElseThrow().best(), Attempt.BEST_FIRST);
    return course
        .next(passed())
        .orElseGet(() -> course.drills().stream().max(byBestAttempt).orElseThrow());
  }

  public void writeTo(JsonObject json, Course course) {
    Set<String> passed = passed();
    json.put("trainee", trainee);
    json.put(
        "passed", course.drills().stream().filter(each -> passed.contains(each.name())).count());
    json.put("next", next(course).name()).putObjects("results", results, Progress::write);
  }

  private static void write(JsonObject json, Result result) {
    json.put("drill", result.best().drill()).put("attempts", result.attempts());
    result.best().writeTo(json.putObject("best"));
    result.last().writeTo(json.putObject("last"));
  }
}
