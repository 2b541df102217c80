package dev.skew.serve.team;

import dev.skew.serve.sandbox.Sandboxes;
import dev.skew.training.maturity.Answers;
import dev.skew.training.maturity.PastRun;
import dev.skew.training.progress.Attempt;
import dev.skew.training.progress.FinishedLesson;
import dev.skew.training.progress.Progress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Scheduler;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.pattern.StatusReply;

/** Asynchronous access to the team history and trainee progress of a server or cluster. */
public record Team(
    ActorRef<TeamLog.Command> log, ActorRef<TrainingLog.Command> training, Scheduler scheduler) {

  /** The same timeout as for sandbox requests. */
  private static final Duration ASK_TIMEOUT = Duration.ofSeconds(20);

  /** Stores a run unless it is already stored, and returns its ID. */
  public CompletionStage<String> addRun(PastRun run) {
    return ask(replyTo -> new TeamLog.AddRun(run, replyTo));
  }

  /** Replaces the team's answers. */
  public CompletionStage<TeamAssessment> setAnswers(Answers answers) {
    return ask(replyTo -> new TeamLog.SetAnswers(answers, replyTo));
  }

  public CompletionStage<TeamAssessment> assessment() {
    return ask(TeamLog.Assess::new);
  }

  /** The most recent runs of a scenario, oldest first. */
  public CompletionStage<List<PastRun>> runs(String scenario, int limit) {
    return this.<TeamLog.Runs>ask(replyTo -> new TeamLog.Read(scenario, limit, replyTo))
        .thenApply(TeamLog.Runs::runs);
  }

  /** Adds an attempt to its trainee's progress, once, and returns its ID. */
  public CompletionStage<String> add(Attempt attempt) {
    return askTraining(replyTo -> new TrainingLog.Add(attempt, replyTo));
  }

  /** Adds a lesson to its trainee's progress, once, and returns its name. */
  public CompletionStage<String> add(FinishedLesson lesson) {
    return askTraining(replyTo -> new TrainingLog.AddLesson(lesson, replyTo));
  }

  /** Has no results if the trainee is unknown. */
  public CompletionStage<Progress> progress(String trainee) {
    return this.<TrainingLog.Found>askTraining(replyTo -> new TrainingLog.Read(trainee, replyTo))
        .thenApply(TrainingLog.Found::progress);
  }

  /** Every attempt of a trainee, in all courses. */
  public CompletionStage<List<Attempt>> attempts(String trainee) {
    return this.<TrainingLog.Attempts>askTraining(
            replyTo -> new TrainingLog.ListAttempts(trainee, replyTo))
        .thenApply(TrainingLog.Attempts::all);
  }

  /** Removes the attempts of a trainee, and returns their number. */
  public CompletionStage<Integer> forget(String trainee) {
    return askTraining(replyTo -> new TrainingLog.Forget(trainee, replyTo));
  }

  /** The progress of everyone who has finished a course drill, by name. */
  public CompletionStage<List<Progress>> trainees() {
    return traineeNames().thenCompose(names -> Sandboxes.atOnce(names, this::progress));
  }

  public CompletionStage<List<String>> traineeNames() {
    return askTraining(TrainingLog.ListTrainees::new).thenApply(TrainingLog.Trainees::names);
  }

  private <T> CompletionStage<T> askTraining(
      Function<ActorRef<StatusReply<T>>, TrainingLog.Command> request) {
    return AskPattern.askWithStatus(training, request::apply, ASK_TIMEOUT, scheduler);
  }

  private <T> CompletionStage<T> ask(Function<ActorRef<StatusReply<T>>, TeamLog.Command> request) {
    return AskPattern.askWithStatus(log, request::apply, ASK_TIMEOUT, scheduler);
  }
}
