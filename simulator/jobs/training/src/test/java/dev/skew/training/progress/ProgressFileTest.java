package dev.skew.training.progress;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.text.JsonText;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.training.course.Course;
import dev.skew.world.fault.nemesis.PlannedEntry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProgressFileTest {

  private final List<String> warnings = new ArrayList<>();

  private static Attempt attempt(String drill, String medal, @Nullable Double seconds) {
    return new Attempt(
        "id",
        "ada",
        "",
        drill,
        7,
        "",
        Instant.EPOCH,
        medal,
        null,
        seconds,
        false,
        false,
        false,
        null);
  }

  private Progress ada(ProgressFile file) throws IOException {
    return Objects.requireNonNull(file.read(warnings::add).get("ada"));
  }

  @Test
  void keepsTheBestAndTheLatestAttempt(@TempDir Path directory) throws IOException {
    ProgressFile file = new ProgressFile(directory.resolve("new/progress.jsonl"));
    file.add(attempt("a", "gold", 300.0));
    file.add(attempt("a", "gold", 200.5));
    file.add(attempt("a", "silver", 100.0));
    file.add(attempt("a", "fail", null));
    file.add(attempt("b", "fail", null));

    assertThat(ada(file).of("a"))
        .contains(
            new Progress.Result(
                4, attempt("a", "gold", 200.5), attempt("a", "fail", null), List.of(""), 0));
    assertThat(ada(file).passed()).containsExactly("a");
    assertThat(warnings).isEmpty();
  }

  @Test
  void coursesDoNotShareResults(@TempDir Path directory) throws IOException {
    ProgressFile file = new ProgressFile(directory.resolve("progress.jsonl"));
    file.add(attempt("a", "fail", null));
    file.add(
        new Attempt(
            "id",
            "ada",
            "team",
            "a",
            7,
            "",
            Instant.EPOCH,
            "gold",
            null,
            1.0,
            false,
            false,
            false,
            null));

    assertThat(ada(file).in("").passed()).isEmpty();
    assertThat(ada(file).in("team").of("a").orElseThrow().attempts()).isOne();
    assertThat(Progress.in("other", List.of(ada(file)))).isEmpty();
  }

  @Test
  void everyCauseIsServedBeforeOneRepeats() {
    Scenario drill = Course.standard().find("member-down").orElseThrow().scenario();
    List<String> causes = PlannedEntry.causes(drill.timeline());
    for (int trainee = 0; trainee < 20; trainee++) {
      Progress progress = Progress.none("ada");
      for (int i = 0; i < causes.size(); i++) {
        long seed = progress.freshSeed(drill);
        progress =
            progress.with(
                Attempt.of("id", "ada", "", drill, seed, JsonText.parse("{\"medal\": \"fail\"}")));
      }

      assertThat(progress.of(drill.name()).orElseThrow().causes())
          .containsExactlyInAnyOrderElementsOf(causes);
      assertThat(progress.freshSeed(drill)).isPositive();
    }
  }

  @Test
  void aDamagedLineLosesOnlyItself(@TempDir Path directory) throws IOException {
    ProgressFile file = new ProgressFile(directory.resolve("progress.jsonl"));
    file.add(attempt("a", "gold", 1.0));
    Files.write(file.file(), new byte[] {-1, 0, '\n', '7', '\n', '{'}, StandardOpenOption.APPEND);

    file.add(attempt("b", "bronze", 1.0));

    assertThat(ada(file).passed()).containsExactlyInAnyOrder("a", "b");
    assertThat(warnings).hasSize(3).last().asString().contains("progress.jsonl:4: skipped");
  }

  @Test
  void concurrentSessionsLoseNothing(@TempDir Path directory) throws IOException {
    Path path = directory.resolve("progress.jsonl");

    IntStream.range(0, 20)
        .parallel()
        .forEach(
            i -> {
              try {
                new ProgressFile(path).add(attempt("a", "gold", 1.0));
              } catch (IOException e) {
                throw new UncheckedIOException(e);
              }
            });

    assertThat(ada(new ProgressFile(path)).of("a").orElseThrow().attempts()).isEqualTo(20);
  }

  @Test
  void aCompletedCourseContinuesWithTheWeakestResult() {
    Course course = Course.standard();
    Syllabus syllabus = Syllabus.of(course);
    String weakest = "member-down";
    Progress progress = Progress.none("ada");
    for (String drill : syllabus.path()) {
      assertThat(progress.next(syllabus)).isEqualTo(drill);
      progress = progress.with(attempt(drill, drill.equals(weakest) ? "bronze" : "gold", 1.0));
    }

    assertThat(progress.passed()).hasSameSizeAs(course.drills());
    assertThat(progress.next(syllabus)).isEqualTo(weakest);
  }
}
