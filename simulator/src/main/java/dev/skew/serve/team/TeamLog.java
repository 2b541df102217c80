package dev.skew.serve.team;

import dev.skew.rehearse.maturity.Answers;
import dev.skew.rehearse.maturity.Maturity;
import dev.skew.rehearse.maturity.PastRun;
import dev.skew.serve.journal.Stored;
import dev.skew.serve.sandbox.Sent;
import dev.skew.serve.team.Standing.Point;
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

/** The one log of all servers that share a journal. */
public final class TeamLog extends EventSourcedBehavior<TeamLog.Command, TeamLog.Event, Memory> {

  private static final int EVENTS_PER_SNAPSHOT = 50;

  /** What the log can be asked. */
  public sealed interface Command extends Sent {}

  /** Remember a run; the second time nothing is done. */
  record Keep(PastRun run, ActorRef<StatusReply<String>> replyTo) implements Command {}

  /** Take these answers for those that there were. */
  record Answer(Answers answers, ActorRef<StatusReply<Standing>> replyTo) implements Command {}

  /** Say how the team stands. */
  record Judge(ActorRef<StatusReply<Standing>> replyTo) implements Command {}

  /** Say what the last runs of a scenario have left behind. */
  record Read(String scenario, int most, ActorRef<StatusReply<Runs>> replyTo) implements Command {}

  /** In the order in which they ended. */
  record Runs(List<PastRun> runs) implements Sent {}

  sealed interface Event extends Stored {}

  record Kept(PastRun run) implements Event {}

  record Answered(Answers answers) implements Event {}

  record Scored(Point point) implements Event {}

  private final Clock clock;

  /**
   * Remembers what was remembered before.
   *
   * @param clock the machine's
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
        .onCommand(Keep.class, this::onKeep)
        .onCommand(
            Answer.class,
            (memory, answer) ->
                judge(memory, List.of(new Answered(answer.answers())), answer.replyTo()))
        .onCommand(Judge.class, (memory, judge) -> judge(memory, List.of(), judge.replyTo()))
        .onCommand(Read.class, this::onRead)
        .build();
  }

  private Effect<Event, Memory> onKeep(Memory memory, Keep keep) {
    List<Event> news = memory.knows(keep.run()) ? List.of() : List.of(new Kept(keep.run()));
    return Effect()
        .persist(withScore(memory, news))
        .thenRun(() -> keep.replyTo().tell(StatusReply.success(keep.run().id())));
  }

  private Effect<Event, Memory> judge(
      Memory memory, List<Event> news, ActorRef<StatusReply<Standing>> replyTo) {
    return Effect()
        .persist(withScore(memory, news))
        .thenRun(
            (Memory now) ->
                replyTo.tell(StatusReply.success(new Standing(maturity(now), now.history()))));
  }

  /** The score changes with what is new, and with what is too old by now. */
  private List<Event> withScore(Memory memory, List<Event> news) {
    Memory now = memory;
    for (Event each : news) {
      now = now.with(each);
    }
    int points = maturity(now).points();
    List<Point> history = now.history();
    int before = history.isEmpty() ? 0 : history.get(history.size() - 1).points();
    if (points == before) {
      return news;
    }
    List<Event> all = new ArrayList<>(news);
    all.add(new Scored(new Point(LocalDate.ofInstant(clock.instant(), ZoneOffset.UTC), points)));
    return all;
  }

  private Maturity maturity(Memory memory) {
    return Maturity.of(memory.runs(), memory.answers(), clock.instant());
  }

  private Effect<Event, Memory> onRead(Memory memory, Read read) {
    List<PastRun> all =
        memory.runs().stream().filter(run -> run.scenario().equals(read.scenario())).toList();
    List<PastRun> latest = all.subList(Math.max(0, all.size() - read.most()), all.size());
    return Effect().reply(read.replyTo(), StatusReply.success(new Runs(List.copyOf(latest))));
  }
}
