package dev.skew.training.live;

import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.interpreter.Completion;
import dev.skew.rehearse.shell.session.SingleUserShell;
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
import dev.skew.training.lesson.Rehearsal;
import dev.skew.training.lesson.Tutor;
import dev.skew.training.progress.Notice;
import dev.skew.training.progress.NoticeWatch;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A lesson in this process. Virtual time passes only while a command waits. */
public final class LocalLesson implements Training.OpenLesson, Session {

  private final CourseLesson lesson;
  private final Runnable onFinished;
  private @Nullable Reference reference;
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
    this.lesson = lesson;
    this.onFinished = onFinished;
    this.reference = reference;
    this.state = lesson.lesson().initialState();
    replay(lesson.lesson().setup());
  }

  /** Starts a run, and takes it to the start of the current step. */
  private void replay(List<TimedCommand> commands) {
    RunRequest request =
        Lesson.extend(
            new RunRequest(
                lesson.scenario(), lesson.lesson().seed(), commands, OptionalLong.empty()));
    NoticeWatch notices = new NoticeWatch(request.scenario(), lesson.alerting());
    sandbox =
        new SingleUserShell(
            request, state.start().atNanos(), lesson.runbooks(), lesson.alerting(), notices);
    session = new LocalShellSession(sandbox, notices, request.endNanos());
    new LessonTools(this::tutor).addTo(sandbox.shell());
  }

  public synchronized Tutor tutor() {
    return new Tutor(
        lesson.lesson(), state, LessonRun.of(sandbox.bastion()), step -> reference().of(step));
  }

  private synchronized Reference reference() {
    if (reference == null) {
      Scenario scenario = sandbox.bastion().monitoring().scenario();
      reference = Rehearsal.play(lesson.lesson(), scenario, lesson.alerting(), lesson.runbooks());
    }
    return reference;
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
      replay(before.run().commands().subList(0, state.start().commands()));
    }
    if (state.isFinished() && !before.state().isFinished()) {
      onFinished.run();
    }
    return status().withFeedback(reply.feedback());
  }

  /** Runs a line without showing its output as it is produced. */
  public synchronized ShellAnswer type(String line) {
    ShellAnswer output = sandbox.type(line);
    state = tutor().afterLine(line, output);
    return output;
  }

  @Override
  public synchronized int run(
      String line, Consumer<ShellAnswer> output, BooleanSupplier isInterrupted) {
    int exitCode = session.run(line, output, isInterrupted);
    state = tutor().afterLine(line, sandbox.shell().output());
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
