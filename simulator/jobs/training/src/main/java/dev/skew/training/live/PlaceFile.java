package dev.skew.training.live;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.kernel.text.JsonText;
import dev.skew.kernel.text.Sha256;
import dev.skew.rehearse.scenario.SourceText;
import dev.skew.runs.file.OutputException;
import dev.skew.runs.file.OutputFile;
import dev.skew.training.course.CourseLesson;
import dev.skew.training.course.DrillFiles;
import dev.skew.training.progress.FinishedLesson;
import dev.skew.training.progress.ProgressFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * One learner's place in one unfinished lesson. It is a file of its own, so that the progress file
 * keeps its format. A problem with the file is reported, and never stops the lesson.
 */
final class PlaceFile {

  private static final int FORMAT = 1;
  private static final int NAME_DIGITS = 16;

  /**
   * What the file holds.
   *
   * @param sources the digest of the lesson's files
   * @param checksum the digest of the place, because a damaged one can still be valid JSON
   */
  private record Stored(
      int format, int model, String sources, LessonPlace place, String checksum) {}

  private final Path progress;
  private final Path file;
  private final int model;
  private final String sources;
  private final Consumer<String> warnings;
  private boolean isKept;
  private boolean hasWarned;

  /**
   * @param owner the learner, the course and the lesson
   */
  PlaceFile(
      ProgressFile progress, FinishedLesson owner, CourseLesson lesson, Consumer<String> warnings) {
    String id = digest(List.of(owner.trainee(), owner.course())).substring(0, NAME_DIGITS);
    this.progress = progress.file();
    this.file = Path.of(progress.file() + ".lessons", "%s-%s.json".formatted(lesson.name(), id));
    this.model = lesson.scenario().model().number();
    this.sources = digest(textsOf(lesson));
    this.warnings = warnings;
  }

  /** Without their paths, which depend on the working directory. */
  private static List<Object> textsOf(CourseLesson lesson) {
    DrillFiles files = lesson.files();
    List<String> rules = files.rules().stream().map(SourceText::text).toList();
    return List.of(lesson.text(), lesson.scenarioText(), rules, files.routing(), files.profile());
  }

  /** Empty if there is no place, or none that can be used. */
  Optional<LessonPlace> read() {
    if (!Files.exists(file)) {
      return Optional.empty();
    }
    try {
      JsonNode json = JsonText.mapper().readTree(new String(Files.readAllBytes(file), UTF_8));
      Optional<String> problem = problemOf(json);
      if (problem.isEmpty()) {
        return Optional.of(JsonText.mapper().treeToValue(json, Stored.class).place());
      }
      reject(problem.get());
    } catch (JsonProcessingException e) {
      reject(file + " is damaged");
    } catch (IOException e) {
      reject(file + " cannot be read");
    }
    return Optional.empty();
  }

  private Optional<String> problemOf(JsonNode json) {
    if (json.path("format").asInt() > FORMAT) {
      return Optional.of("a later release of Skew has stored your place");
    }
    if (!json.path("checksum").asText().equals(digest(json.path("place")))) {
      return Optional.of(file + " is damaged");
    }
    if (json.path("model").asInt() != model) {
      return Optional.of(
          "you began it under model %d, and it now runs under model %d"
              .formatted(json.path("model").asInt(), model));
    }
    return json.path("sources").asText().equals(sources)
        ? Optional.empty()
        : Optional.of("its files have changed since you left it");
  }

  /** Tells the learner why their place is lost. The next {@link #write} replaces it. */
  void reject(String reason) {
    warnings.accept("the lesson starts again from step 1, because " + reason);
  }

  void write(LessonPlace place) {
    if (Files.exists(progress) && !Files.isRegularFile(progress)) {
      return; // With a device such as /dev/null, the learner wants nothing kept.
    }
    Stored stored = new Stored(FORMAT, model, sources, place, digest(place));
    try {
      OutputFile.createDirectoryOf(file);
      try (OutputFile output = OutputFile.generated(file)) {
        output.write(JsonText.utf8(stored));
        output.commit();
      }
      isKept = true;
    } catch (OutputException e) {
      isKept = false;
      warnOnce("cannot store your place in the lesson: " + e.getMessage());
    }
  }

  /** Whether the last {@link #write} has succeeded. */
  boolean isKept() {
    return isKept;
  }

  void delete() {
    try {
      if (Files.exists(file)) {
        Files.delete(file);
      }
    } catch (IOException e) {
      warnOnce(file + ": cannot delete your place in the finished lesson");
    }
  }

  private void warnOnce(String problem) {
    if (!hasWarned) {
      warnings.accept(problem + "; choose another progress file with --progress");
    }
    hasWarned = true;
  }

  private static String digest(Object value) {
    return Sha256.hex(JsonText.of(value));
  }
}
