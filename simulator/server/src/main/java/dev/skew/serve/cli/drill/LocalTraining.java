package dev.skew.serve.cli.drill;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.kernel.text.JsonText;
import dev.skew.rehearse.drill.PlayedDrill;
import dev.skew.rehearse.drill.Score;
import dev.skew.rehearse.drill.ScoreJson;
import dev.skew.runs.input.BadInputException;
import dev.skew.serve.cli.console.Console;
import dev.skew.training.course.Course;
import dev.skew.training.course.CourseDrill;
import dev.skew.training.progress.Attempt;
import dev.skew.training.progress.Briefing;
import dev.skew.training.progress.Progress;
import dev.skew.training.progress.ProgressFile;
import dev.skew.training.progress.Syllabus;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/** Runs drills in this process and keeps progress in a file. */
final class LocalTraining implements Training {

  static final String ABANDONED = "The drill was abandoned and is not recorded.";

  private final Course course;
  private final ProgressFile file;
  private final Console console;
  private final LongSupplier wallNanos;
  private final Set<String> warnings = new HashSet<>();

  LocalTraining(Course course, ProgressFile file, Console console, LongSupplier wallNanos) {
    this.course = course;
    this.file = file;
    this.console = console;
    this.wallNanos = wallNanos;
  }

  @Override
  public Syllabus syllabus() {
    return Syllabus.of(course);
  }

  @Override
  public Progress progress(String trainee) {
    return read().getOrDefault(trainee, Progress.none(trainee)).in(course.name());
  }

  @Override
  public List<Progress> trainees() {
    return Progress.in(course.name(), read().values());
  }

  private Map<String, Progress> read() {
    return read(
        file,
        warning -> {
          if (warnings.add(warning)) {
            console.warn(warning);
          }
        });
  }

  private static Map<String, Progress> read(ProgressFile file, Consumer<String> warnings) {
    try {
      return file.read(warnings);
    } catch (IOException e) {
      throw new BadInputException(problem(file, "read", e));
    }
  }

  private static String problem(ProgressFile file, String verb, IOException e) {
    String reason = e instanceof FileSystemException known ? known.getReason() : e.getMessage();
    if (reason == null) {
      reason = e instanceof AccessDeniedException ? "permission denied" : "not a directory";
    }
    return "%s: cannot %s the progress file (%s); choose another with --progress"
        .formatted(file.file(), verb, reason);
  }

  @Override
  public Drill start(DrillRequest order) {
    if (order.seed() != null) {
      return start(
          order, course.find(Objects.requireNonNull(order.drill())).orElseThrow(), order.seed());
    }
    Progress progress = progress(order.trainee());
    CourseDrill drill = progress.choose(course, order.drill(), order.isSurprise());
    return start(order, drill, progress.freshSeed(drill.scenario()));
  }

  /** Starts an incident that has been chosen. It is recorded unless the request has a seed. */
  Drill start(DrillRequest order, CourseDrill drill, long seed) {
    try {
      if (order.seed() == null) {
        file.requireWritable();
      }
    } catch (IOException e) {
      throw new BadInputException(problem(file, "write", e));
    }
    return new Started(order, drill, seed);
  }

  /** A failed write must not prevent the debrief. */
  void record(String trainee, CourseDrill drill, long seed, Score score) {
    try {
      JsonNode json = JsonText.tree(out -> ScoreJson.write(out, score));
      String id = UUID.randomUUID().toString();
      file.add(Attempt.of(id, trainee, course.name(), drill.scenario(), seed, json));
    } catch (IOException e) {
      console.warn(problem(file, "write", e));
    }
  }

  /** The causes of a trainee's attempts in a course. */
  static Set<String> causesSeen(ProgressFile file, String trainee, String course, Console console) {
    return read(file, console::warn)
        .getOrDefault(trainee, Progress.none(trainee))
        .in(course)
        .results()
        .stream()
        .flatMap(each -> each.causes().stream())
        .collect(Collectors.toSet());
  }

  private final class Started implements Drill {

    private final DrillRequest order;
    private final CourseDrill drill;
    private final long seed;
    private final Briefing briefing;
    private final LiveDrill live;

    Started(DrillRequest order, CourseDrill drill, long seed) {
      this.order = order;
      this.drill = drill;
      this.seed = seed;
      this.briefing = Briefing.of(drill, order.isSurprise());
      this.live = new LiveDrill(drill, seed, order.trainee(), briefing, wallNanos);
    }

    @Override
    public String briefing() {
      return briefing.plainText();
    }

    @Override
    public LiveDrill session() {
      return live;
    }

    @Override
    public String earlyExitMessage() {
      return ABANDONED;
    }

    @Override
    public Debrief debrief() {
      PlayedDrill played = live.result();
      Score score = played.score();
      if (order.seed() == null) {
        record(order.trainee(), drill, seed, score);
      }
      return new Debrief(
          Briefing.of(drill, false),
          seed,
          score,
          drill.debrief(seed),
          played.path(),
          drill.reference(seed));
    }

    @Override
    public void close() {
      live.close();
    }
  }
}
