package dev.skew.training.live;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.kernel.text.JsonText;
import dev.skew.rehearse.drill.ScoreJson;
import dev.skew.runs.file.OutputException;
import dev.skew.runs.input.BadInputException;
import dev.skew.runs.input.InputMessages;
import dev.skew.training.DrillReport;
import dev.skew.training.DrillRequest;
import dev.skew.training.course.Assignment;
import dev.skew.training.course.Course;
import dev.skew.training.course.CourseLesson;
import dev.skew.training.debrief.DebriefDirectory;
import dev.skew.training.debrief.StoredDebrief;
import dev.skew.training.live.Training.Debrief;
import dev.skew.training.progress.Attempt;
import dev.skew.training.progress.AttemptRequest;
import dev.skew.training.progress.Briefing;
import dev.skew.training.progress.FinishedLesson;
import dev.skew.training.progress.Progress;
import dev.skew.training.progress.ProgressFile;
import dev.skew.training.progress.Syllabus;
import dev.skew.training.readiness.Readiness;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Runs drills in this process and keeps progress in a file. */
public final class LocalTraining implements Training {

  public static final String ABANDONED = "The drill was abandoned and is not recorded.";

  private final Course course;
  private final ProgressFile file;
  private final DebriefDirectory debriefs;
  private final InputMessages messages;
  private final LongSupplier wallNanos;
  private final boolean isInteractive;
  private final Set<String> warnings = new HashSet<>();

  public LocalTraining(
      Course course,
      ProgressFile file,
      InputMessages messages,
      LongSupplier wallNanos,
      boolean isInteractive) {
    this.course = course;
    this.file = file;
    this.debriefs = DebriefDirectory.beside(file);
    this.messages = messages;
    this.wallNanos = wallNanos;
    this.isInteractive = isInteractive;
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

  @Override
  public Readiness readiness(@Nullable String trainee, Instant now) {
    return Readiness.of(
            course, trainee == null ? trainees() : List.of(progress(trainee)), Set.of(), now)
        .withDebriefs(each -> debriefs.has(each.id()));
  }

  /** Includes other courses, because a generated incident has none that a user could name. */
  @Override
  public List<Attempt> attempts(String trainee) {
    List<Attempt> all =
        new ArrayList<>(read().getOrDefault(trainee, Progress.none(trainee)).history());
    all.removeIf(Attempt::isPractice);
    Collections.reverse(all);
    return all;
  }

  @Override
  public Optional<StoredDebrief> debriefOf(Attempt attempt) {
    return debriefs.get(attempt.id());
  }

  private Map<String, Progress> read() {
    return read(
        file,
        warning -> {
          if (warnings.add(warning)) {
            messages.warn(warning);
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
  public Drill start(AttemptRequest request) {
    return new Started(request, assign(request));
  }

  @Override
  public OpenLesson startLesson(String trainee, String lesson) {
    requireWritable();
    CourseLesson chosen = course.findLesson(lesson).orElseThrow();
    FinishedLesson result = new FinishedLesson(trainee, course.name(), lesson);
    PlaceFile place = new PlaceFile(file, result, chosen, messages::warn);
    return KeptLesson.open(chosen, place, () -> recordLesson(result));
  }

  private void recordLesson(FinishedLesson lesson) {
    try {
      file.add(lesson);
    } catch (IOException e) {
      messages.warn(problem(file, "write", e));
    }
  }

  /** Chooses the incident of an attempt, and prepares its record. */
  public Assignment assign(AttemptRequest request) {
    // Repeating a known incident works without a readable progress file.
    boolean isKnownIncident = request.drill() != null && request.seed() != null;
    Progress progress =
        isKnownIncident ? Progress.none(request.trainee()) : progress(request.trainee());
    Assignment assignment = request.assign(course, progress);
    prepareRecord(request, assignment);
    return assignment;
  }

  /** Starts an incident that was chosen by other means, such as a generated one. */
  public Drill startAssigned(AttemptRequest request, Assignment assignment) {
    prepareRecord(request, assignment);
    return new Started(request, assignment);
  }

  /** Checks that a result can be recorded. Practice has none, and is recorded as seen at once. */
  private void prepareRecord(AttemptRequest request, Assignment assignment) {
    if (request.countsTowardProgress()) {
      requireWritable();
      return;
    }
    try {
      file.add(Attempt.practice(request.trainee(), course.name(), assignment));
    } catch (IOException e) {
      messages.warn(problem(file, "write", e));
    }
  }

  private void requireWritable() {
    try {
      file.requireWritable();
    } catch (IOException e) {
      throw new BadInputException(problem(file, "write", e));
    }
  }

  /** Records an attempt with its debrief, if it counts. A failed write only warns. */
  public void record(AttemptRequest request, Assignment played, Debrief debrief) {
    record(Attempt.freshId(), request, played, debrief);
  }

  /** The debrief comes first, so that no crash leaves a result without one. */
  private void record(String id, AttemptRequest request, Assignment played, Debrief debrief) {
    if (!request.countsTowardProgress()) {
      return;
    }
    keep(id, debrief);
    try {
      JsonNode json = JsonText.tree(out -> ScoreJson.write(out, debrief.score()));
      file.add(
          Attempt.of(
              id,
              request.trainee(),
              course.name(),
              played.drill().scenario(),
              played.seed(),
              json));
    } catch (IOException e) {
      messages.warn(problem(file, "write", e));
    }
  }

  private void keep(String attempt, Debrief debrief) {
    try {
      debriefs.put(attempt, debrief.stored());
    } catch (OutputException e) {
      messages.warn("the debrief is not stored: " + e.getMessage());
    }
  }

  /** The causes of a trainee's attempts in a course. */
  public static Set<String> causesSeen(
      ProgressFile file, String trainee, String course, InputMessages messages) {
    return read(file, messages::warn)
        .getOrDefault(trainee, Progress.none(trainee))
        .in(course)
        .causesSeen();
  }

  private final class Started implements Drill {

    private final AttemptRequest request;
    private final Assignment assignment;
    private final Briefing briefing;
    private final LiveDrill live;

    Started(AttemptRequest request, Assignment assignment) {
      this.request = request;
      this.assignment = assignment;
      this.briefing = Briefing.of(assignment.drill(), request.isSurprise());
      this.live =
          new LiveDrill(DrillRequest.of(assignment), request.trainee(), briefing, wallNanos);
      live.setInteractive(isInteractive);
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
      DrillReport report = live.finish();
      Debrief scored =
          new Debrief(
              Briefing.of(assignment.drill(), /* isSurprise= */ false),
              assignment.seed(),
              report.score(),
              report.explanation(),
              report.played().path(),
              List.of());
      String id = Attempt.freshId();
      record(id, request, assignment, scored);
      // The reference response takes another run, whose interruption must not lose the result.
      Debrief whole = scored.withReference(report.referencePath());
      if (debriefs.has(id)) {
        keep(id, whole);
      }
      return whole;
    }

    @Override
    public void close() {
      live.close();
    }
  }
}
