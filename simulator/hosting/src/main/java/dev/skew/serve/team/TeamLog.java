package dev.skew.serve.team;

import dev.skew.serve.journal.Stored;
import dev.skew.serve.sandbox.PeerMessage;
import dev.skew.training.maturity.Answers;
import dev.skew.training.maturity.Maturity;
import dev.skew.training.maturity.MaturityReport.Point;
import dev.skew.training.maturity.PastRun;
import java.time.Clock;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.pattern.StatusReply;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;

/** The event-sourced team history, shared by all servers that use the same journal. */
public final class TeamLog extends EventSourcedBehavior<TeamLog.Command, TeamLog.Event, Memory> {

  private static final int EVENTS_PER_SNAPSHOT = 50;

  public sealed interface Command extends PeerMessage {}

  /** Stores a run, unless its ID is known. */
  record AddRun(PastRun run, ActorRef<StatusReply<String>> replyTo) implements Command {}

  /** Replaces the team's answers. */
  record SetAnswers(Answers answers, ActorRef<StatusReply<TeamAssessment>> replyTo)
      implements Command {}

  /** Requests the team's current assessment. */
  record Assess(ActorRef<StatusReply<TeamAssessment>> replyTo) implements Command {}

  /** Requests the most recent runs of a scenario. */
  record Read(String scenario, int most, ActorRef<StatusReply<Runs>> replyTo) implements Command {}

  /** Runs ordered by end time. */
  record Runs(List<PastRun> runs) implements PeerMessage {}

  sealed interface Event extends Stored {}

  record Kept(PastRun run) implements Event {}

  record Answered(Answers answers) implements Event {}

  record Scored(Point point) implements Event {}

  private final Clock clock;

  /**
   * Creates the actor, which recovers its state from the journal.
   *
   * @param clock the wall clock
   */
  public static Behavior<Command> create(Clock clock) {
    return Behaviors.setup(context -> new TeamLog(clock));
  }

  private TeamLog(Clock clock) {
    super(
        PersistenceId.ofUniqueId("team"),
        SupervisorStrategy.restartWithBackoff(Duration.ofMillis(200), Duration.ofSeconds(5), 0.1));
    this.clock = clock;
  }

  @Override
  public Memory emptyState() {
    return Memory.NONE;
  }

  @Override
  public EventHandler<Memory, Event> eventHandler() {
    return Memory::with;
  }

  @Override
  public RetentionCriteria retentionCriteria() {
    return RetentionCriteria.snapshotEvery(EVENTS_PER_SNAPSHOT, 1).withDeleteEventsOnSnapshot();
  }

  @Override
  public CommandHandler<Command, Event, Memory> commandHandler() {
    return newCommandHandlerBuilder()
        .forAnyState()
        .onCommand(AddRun.class, this::onAddRun)
        .onCommand(
            SetAnswers.class,
            (state, answer) ->
                assess(state, List.of(new Answered(answer.answers())), answer.replyTo()))
        .onCommand(Assess.class, (state, assess) -> assess(state, List.of(), assess.replyTo()))
        .onCommand(Read.class, this::onRead)
        .build();
  }

  private Effect<Event, Memory> onAddRun(Memory state, AddRun add) {
    List<Event> events = state.contains(add.run()) ? List.of() : List.of(new Kept(add.run()));
    return Effect()
        .persist(withScore(state, events))
        .thenRun(() -> add.replyTo().tell(StatusReply.success(add.run().id())));
  }

  private Effect<Event, Memory> assess(
      Memory state, List<Event> events, ActorRef<StatusReply<TeamAssessment>> replyTo) {
    return Effect()
        .persist(withScore(state, events))
        .thenRun(
            (Memory updated) ->
                replyTo.tell(
                    StatusReply.success(new TeamAssessment(maturity(updated), updated.history()))));
  }

  /** Appends a score event if new events or expired evidence have changed the score. */
  private List<Event> withScore(Memory state, List<Event> events) {
    Memory updated = state;
    for (Event each : events) {
      updated = updated.with(each);
    }
    int points = maturity(updated).points();
    List<Point> history = updated.history();
    int before = history.isEmpty() ? 0 : history.get(history.size() - 1).points();
    if (points == before) {
      return events;
    }
    List<Event> all = new ArrayList<>(events);
    all.add(new Scored(new Point(LocalDate.ofInstant(clock.instant(), ZoneOffset.UTC), points)));
    return all;
  }

  private Maturity maturity(Memory state) {
    return Maturity.of(state.runs(), state.answers(), clock.instant());
  }

  private Effect<Event, Memory> onRead(Memory state, Read read) {
    List<PastRun> all =
        state.runs().stream().filter(run -> run.scenario().equals(read.scenario())).toList();
    List<PastRun> latest = all.subList(Math.max(0, all.size() - read.most()), all.size());
    return Effect().reply(read.replyTo(), StatusReply.success(new Runs(List.copyOf(latest))));
  }
}
