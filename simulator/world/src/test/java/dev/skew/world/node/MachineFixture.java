package dev.skew.world.node;

import dev.skew.kernel.EventQueue;
import dev.skew.kernel.Seed;
import dev.skew.kernel.SimTime;
import dev.skew.kernel.Trace;
import dev.skew.kernel.TraceEvent;
import dev.skew.kernel.TraceFields;
import dev.skew.kernel.pekko.VirtualActorSystem;
import dev.skew.world.clock.ClockProfile;
import dev.skew.world.clock.NodeClock;
import dev.skew.world.clock.WallTime;
import dev.skew.world.network.Channel;
import dev.skew.world.network.Endpoint;
import dev.skew.world.network.Latency;
import dev.skew.world.network.LinkProfile;
import dev.skew.world.network.VirtualNetwork;
import dev.skew.world.network.WireMessage;
import dev.skew.world.sampling.Sampling;
import dev.skew.world.topology.NodeId;
import dev.skew.world.topology.Region;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;
import org.jspecify.annotations.Nullable;

/** A test fixture of one machine, whose process records its callbacks, and a peer. */
final class MachineFixture implements ServerSoftware {

  static final long BOOT = SimTime.SECOND;
  static final long SERVICE = 10 * SimTime.MILLISECOND;
  static final int QUEUE_LIMIT = 3;
  static final NodeId SELF = new NodeId(0, "etcd-0");
  static final NodeId PEER = new NodeId(1, "etcd-1");

  private static final Region REGION = new Region("here");

  /** A numbered message. */
  record Numbered(long number) implements WireMessage {

    @Override
    public String kind() {
      return "note";
    }

    @Override
    public int sizeBytes() {
      return 100;
    }

    @Override
    public void describe(TraceFields fields) {
      fields.put("number", number);
    }
  }

  final EventQueue queue = new EventQueue();
  final Trace trace = new Trace(queue);
  final List<TraceEvent> traced = new ArrayList<>();
  final VirtualActorSystem actors = VirtualActorSystem.create(queue, trace, "machine");
  final VirtualNetwork network =
      new VirtualNetwork(queue, trace, new Seed(1), LinkProfile.constant(Duration.ofMillis(1)));
  final NodeHandle handle = new NodeHandle();
  final List<String> durable = new ArrayList<>();
  final WalDisk<String> disk = TestDisk.on(queue, durable::add);

  /** The process's callbacks, with their times in milliseconds. */
  final List<String> events = new ArrayList<>();

  /** The peer's endpoint callbacks. */
  final List<String> peerEvents = new ArrayList<>();

  final ActorRef<NodeActor.Command> machine;
  private @Nullable NodeContext context;

  MachineFixture() {
    this(0);
  }

  MachineFixture(double driftPpm) {
    trace.listen((at, event) -> traced.add(event));
    network.attach(PEER, REGION, new Peer());
    NodeClock clock =
        new NodeClock(
            new WallTime(0),
            new ClockProfile(0, ClockProfile.ppbOfPpm(driftPpm), ClockProfile.Walk.NONE),
            new Seed(1).random());
    MachineSetup setup =
        new MachineSetup(
            SELF,
            REGION,
            actors,
            queue,
            trace,
            network,
            clock,
            new ServiceProfile(
                Latency.constant(Duration.ofNanos(SERVICE)),
                QUEUE_LIMIT,
                Latency.constant(Duration.ofNanos(BOOT))),
            this,
            new Seed(1).random(),
            handle,
            node -> {},
            Sampling.NONE);
    machine = actors.spawn(NodeActor.create(setup), SELF.name());
    actors.runReady();
  }

  /** A machine whose process has booted at one second. */
  static MachineFixture running() {
    MachineFixture rig = new MachineFixture();
    rig.tell(new NodeActor.Start());
    rig.runFor(BOOT);
    rig.events.clear();
    return rig;
  }

  void tell(NodeActor.Command command) {
    machine.tell(command);
    actors.runReady();
  }

  /** Delivers a message now. */
  void deliver(long number) {
    tell(new NodeActor.Deliver(PEER, Channel.RAFT_MESSAGE, new Numbered(number)));
  }

  void runFor(long nanos) {
    actors.runUntil(queue.nowNanos() + nanos);
  }

  /** The context of the current or last process. */
  NodeContext context() {
    return Objects.requireNonNull(context, "no process has booted yet");
  }

  <E extends TraceEvent> List<E> traced(Class<E> type) {
    return traced.stream().filter(type::isInstance).map(type::cast).toList();
  }

  <E extends TraceEvent> Optional<E> last(Class<E> type) {
    return traced(type).stream().reduce((one, next) -> next);
  }

  @Override
  public NodeProcess boot(NodeContext booted, int incarnation) {
    context = booted;
    return new RecordingProcess(incarnation);
  }

  @Override
  public WalDisk<String> disk() {
    return disk;
  }

  private void record(String event) {
    events.add(event + "@" + queue.nowNanos() / SimTime.MILLISECOND);
  }

  private final class RecordingProcess implements NodeProcess {

    private final int incarnation;

    RecordingProcess(int incarnation) {
      this.incarnation = incarnation;
    }

    @Override
    public void onStart() {
      record("start " + incarnation);
    }

    @Override
    public void onMessage(NodeId from, Channel channel, WireMessage message) {
      record("message " + ((Numbered) message).number());
    }

    @Override
    public void onTimer(Object token) {
      record("timer " + token);
    }

    @Override
    public void onDisk(Object token) {
      record("disk " + token);
    }

    @Override
    public void onDisconnect(NodeId peer, Channel channel) {
      record("disconnect " + peer.name());
    }

    @Override
    public void onTerminate() {
      record("terminate");
    }

    @Override
    public void onUnreachable(NodeId peer, Channel channel) {
      record("unreachable " + peer.name());
    }
  }

  private final class Peer implements Endpoint {

    @Override
    public void onMessage(NodeId from, Channel channel, WireMessage message) {
      peerEvents.add("message " + ((Numbered) message).number());
    }

    @Override
    public void onDisconnect(NodeId peer, Channel channel) {
      peerEvents.add("disconnect@" + queue.nowNanos() / SimTime.MILLISECOND);
    }
  }
}
