package dev.skew.training.live;

import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.interpreter.Completion;
import dev.skew.rehearse.shell.session.SingleUserShell;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.TimedCommand;
import dev.skew.training.course.CourseLesson;
import dev.skew.training.lesson.Lesson;
import dev.skew.training.lesson.LessonMove;
import dev.skew.training.lesson.LessonRun;
import dev.skew.training.lesson.LessonState;
import dev.skew.training.lesson.LessonStatus;
import dev.skew.training.lesson.LessonTools;
import dev.skew.training.lesson.Reference;
import dev.skew.training.lesson.Rehearsals;
import dev.skew.training.lesson.Tutor;
import dev.skew.training.progress.Notice;
import dev.skew.training.progress.NoticeWatch;
import dev.skew.world.fault.FaultSyntaxException;
import dev.skew.world.fault.grammar.FaultGrammar;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A lesson in this process. Virtual time passes only while a command waits. */
public final class LocalLesson implements Training.OpenLesson, Session {

  private final CourseLesson lesson;
  private final Runnable onFinished;
  private final Reference reference;
  private Consumer<LessonPlace> places = place -> {};
  private LessonState state;
  private SingleUserShell sandbox;
  private LocalShellSession session;

  public LocalLesson(CourseLesson lesson, Runnable onFinished) {
    this(lesson, onFinished, null);
  }

  /**
   * Creates a lesson with a given reference.
   *
   * @param reference null to rehearse the lesson when that is first needed
   */
  public LocalLesson(CourseLesson lesson, Runnable onFinished, @Nullable Reference reference) {
    this(lesson, onFinished, reference, start(lesson.lesson()));
  }

  private LocalLesson(
      CourseLesson lesson, Runnable onFinished, @Nullable Reference reference, LessonPlace place) {
    this.lesson = lesson;
    this.onFinished = onFinished;
    this.state = place.state();
    replay(place.commands(), place.atNanos());
    Scenario scenario = sandbox.bastion().monitoring().scenario();
    this.reference =
        reference == null
            ? new Rehearsals(lesson.lesson(), scenario, lesson.alerting(), lesson.runbooks())
            : reference;
  }

  private static LessonPlace start(Lesson lesson) {
    return new LessonPlace(lesson.initialState(), lesson.setup(), lesson.startNanos(), "");
  }

  /** Replays a lesson up to a place. Empty if its commands no longer lead there. */
  static Optional<LocalLesson> resume(CourseLesson lesson, Runnable onFinished, LessonPlace place) {
    if (!place.commands().stream().allMatch(LocalLesson::isValid)) {
      return Optional.empty();
    }
    LocalLesson resumed = new LocalLesson(lesson, onFinished, null, place);
    if (resumed.place().equals(place)) {
      return Optional.of(resumed);
    }
    resumed.close();
    return Optional.empty();
  }

  private static boolean isValid(TimedCommand command) {
    try {
      FaultGrammar.parse(command.line());
      return true;
    } catch (FaultSyntaxException e) {
      return false;
    }
  }

  /** Starts a run, and takes it to a time. */
  private void replay(List<TimedCommand> commands, long atNanos) {
    RunRequest request =
        Lesson.extend(
            new RunRequest(
                lesson.scenario(), lesson.lesson().seed(), commands, OptionalLong.empty()));
    NoticeWatch notices = new NoticeWatch(request.scenario(), lesson.alerting());
    sandbox = new SingleUserShell(request, atNanos, lesson.runbooks(), lesson.alerting(), notices);
    session = new LocalShellSession(sandbox, notices, request.endNanos());
    new LessonTools(this::tutor).addTo(sandbox.shell());
  }

  /** Reports the current place, and then the place after each line and each move. */
  synchronized void reportPlacesTo(Consumer<LessonPlace> listener) {
    places = listener;
    places.accept(place());
  }

  /** Whether the learner has done anything that lasts. */
  synchronized boolean hasBegun() {
    LessonRun run = tutor().run();
    return state.step() > 1
        || state.lineNanos() != null
        || !state.answer().isEmpty()
        || run.nowNanos() > state.start().atNanos()
        || run.commands().size() > state.start().commands();
  }

  private LessonPlace place() {
    LessonRun run = tutor().run();
    String hash = run.premises().find(Cluster.class).orElseThrow().trace().hash();
    return new LessonPlace(state, run.commands(), run.nowNanos(), hash);
  }

  public synchronized Tutor tutor() {
    return new Tutor(lesson.lesson(), state, LessonRun.of(sandbox.bastion()), reference);
  }

  @Override
  public synchronized LessonStatus status() {
    return tutor().status();
  }

  @Override
  public synchronized LessonStatus move(LessonMove move) {
    Tutor before = tutor();
    Tutor.Reply reply = before.reply(move);
    state = reply.state();
    if (state.rewindsFrom(before.state())) {
      sandbox.close();
      replay(before.run().commands().subList(0, state.start().commands()), state.start().atNanos());
    }
    if (state.isFinished() && !before.state().isFinished()) {
      onFinished.run();
    }
    places.accept(place());
    return status().withFeedback(reply.feedback());
  }

  /** Runs a line without showing its output as it is produced. */
  public synchronized ShellAnswer type(String line) {
    ShellAnswer output = sandbox.type(line);
    state = tutor().afterLine(line, output);
    places.accept(place());
    return output;
  }

  @Override
  public synchronized int run(
      String line, Consumer<ShellAnswer> output, BooleanSupplier isInterrupted) {
    int exitCode = session.run(line, output, isInterrupted);
    state = tutor().afterLine(line, sandbox.shell().output());
    places.accept(place());
    return exitCode;
  }

  @Override
  public Session shell() {
    return this;
  }

  @Override
  public synchronized String prompt() {
    return session.prompt();
  }

  @Override
  public synchronized boolean hasExited() {
    return session.hasExited();
  }

  @Override
  public synchronized boolean hasEnded() {
    return session.hasEnded();
  }

  @Override
  public synchronized Completion complete(String line, int cursor) {
    return session.complete(line, cursor);
  }

  @Override
  public synchronized List<Notice> poll() {
    return session.poll();
  }

  @Override
  public synchronized void close() {
    sandbox.close();
  }
}
