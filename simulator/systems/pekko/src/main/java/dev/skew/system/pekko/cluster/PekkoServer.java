package dev.skew.system.pekko.cluster;

import dev.skew.kernel.SimTime;
import dev.skew.system.pekko.api.Membership;
import dev.skew.system.pekko.api.NodeState;
import dev.skew.system.pekko.process.ManagementSettings;
import dev.skew.system.pekko.process.NodeCodeException;
import dev.skew.system.pekko.process.NodeProgram;
import dev.skew.system.pekko.process.NodeProgram.Answer;
import dev.skew.system.pekko.process.RunningActor;
import dev.skew.system.pekko.process.SimulatedProcess;
import dev.skew.world.kv.ClientRequest;
import dev.skew.world.kv.ClientResponse;
import dev.skew.world.kv.Operation;
import dev.skew.world.kv.Outcome;
import dev.skew.world.network.Channel;
import dev.skew.world.network.WireMessage;
import dev.skew.world.node.NodeContext;
import dev.skew.world.node.NodeProcess;
import dev.skew.world.node.PeerStatus;
import dev.skew.world.node.ServiceUnit;
import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.function.Consumer;

/** The JVM of a Pekko node: it passes each input of the machine to the real actor system. */
public final class PekkoServer implements NodeProcess {

  /** Measured for the built-in application, whose largest part is Artery's buffers. */
  private static final long ACTOR_SYSTEM_BYTES = 8L << 20;

  private static final long ENTITY_BYTES = 4L << 10;

  private enum Timer {
    PROBE_FOR_CLUSTER
  }

  private final PekkoNode node;
  private final NodeContext context;
  private final NodeObservation observed;
  private final MachineHost host;
  private final SimulatedProcess process;
  private boolean isTerminating;
  private boolean hasFailed;

  PekkoServer(PekkoNode node, NodeContext context, int incarnation) {
    this.node = node;
    this.context = context;
    this.observed = new NodeObservation(context, node.checks());
    this.host = new MachineHost(node, context, observed);
    this.process =
        new SimulatedProcess(
            host,
            node.code().newApplicationLoader(),
            node.seed().fork("incarnation", Integer.toString(incarnation)));
  }

  @Override
  public void onStart() {
    step(() -> host.start(node.code().newProgram()));
    host.onStarted();
    context.setTimer(SimTime.SECOND, Timer.PROBE_FOR_CLUSTER);
  }

  @Override
  public void onMessage(NodeId from, Channel channel, WireMessage message) {
    if (message instanceof ArteryFrame artery) {
      withProgram(program -> program.receive(from.name(), artery.frame()));
    } else if (message instanceof ClientRequest request) {
      withProgram(program -> serve(program, from, request));
    } else if (message instanceof LocalOrder order) {
      withProgram(order.action());
    }
  }

  private void serve(NodeProgram program, NodeId client, ClientRequest request) {
    Consumer<Answer> reply =
        answer -> context.send(client, Channel.CLIENT_REPLY, responseTo(request, answer));
    if (request.operation() instanceof Operation.Get get) {
      program.read(get.key(), reply);
    } else if (request.operation() instanceof Operation.Put put) {
      program.write(put.key(), put.value(), reply);
    } else {
      throw new AssertionError("a workload of this target cannot send " + request.operation());
    }
  }

  private static ClientResponse responseTo(ClientRequest request, Answer answer) {
    Outcome outcome =
        switch (answer.outcome()) {
          case OK -> Outcome.OK;
          case REJECTED -> Outcome.FAILED;
          case UNKNOWN -> Outcome.UNKNOWN;
        };
    return new ClientResponse(
        request.id(), outcome, answer.value().stream().toList(), "", 0, answer.error());
  }

  @Override
  public void onTimer(Object token) {
    if (token == Timer.PROBE_FOR_CLUSTER) {
      probeForCluster();
    } else {
      process.onWakeUp();
      step(() -> {});
    }
  }

  /** Stands in for Cluster Bootstrap, until the node has joined. */
  private void probeForCluster() {
    if (hasFailed || !host.program().discoversSeeds() || membership().self().isPresent()) {
      return;
    }
    context.setTimer(SimTime.SECOND, Timer.PROBE_FOR_CLUSTER);
    if (node.mayFormCluster()) {
      withProgram(NodeProgram::joinSelf);
    }
  }

  @Override
  public void onDisconnect(NodeId peer, Channel channel) {
    onUnreachable(peer, channel);
  }

  @Override
  public void onUnreachable(NodeId peer, Channel channel) {
    if (channel == Channel.PEER_CONTROL || channel == Channel.PEER_MESSAGE) {
      withProgram(
          program -> program.onConnectionFailed(peer.name(), channel == Channel.PEER_CONTROL));
    }
  }

  @Override
  public void onTerminate() {
    isTerminating = true;
    withProgram(NodeProgram::terminate);
  }

  private void withProgram(Consumer<NodeProgram> input) {
    step(() -> input.accept(host.program()));
  }

  private void step(Runnable input) {
    if (hasFailed) {
      return;
    }
    try {
      process.step(input, () -> observed.onMembership(host.program().membership()));
      observed.onStepEnded();
      if (process.hasExited()) {
        exit();
      }
    } catch (NodeCodeException e) {
      hasFailed = true;
      node.stopRun(e);
    }
  }

  private void exit() {
    if (isTerminating) {
      context.exit();
      return;
    }
    if (!observed.hasJoined()) {
      host.throwIfStartFailed();
    }
    context.trace(new PekkoEvent.Terminated(context.self()));
    context.fail(ServiceUnit.Exit.EXIT_CODE);
  }

  /** The node's own view of its cluster. */
  public Membership membership() {
    return observed.membership();
  }

  @Override
  public PeerStatus peerStatus() {
    List<NodeId> missing =
        MissingPeers.of(context.self().name(), membership()).stream().map(node::peer).toList();
    return new PeerStatus(null, missing, List.of());
  }

  /** Whether its actor system has Pekko Cluster. */
  public boolean hasCluster() {
    return !hasFailed && host.program().hasCluster();
  }

  public ManagementSettings management() {
    return host.program().management();
  }

  /** The names of its running actors of one kind, in alphabetical order. */
  public List<String> running(RunningActor.Kind kind) {
    return observed.running(kind);
  }

  boolean runs(RunningActor actor) {
    return observed.runs(actor);
  }

  /** What a team's invariants and tests see of it. */
  public NodeState state() {
    return observed.state();
  }

  @Override
  public long estimatedBytes() {
    return ACTOR_SYSTEM_BYTES + ENTITY_BYTES * observed.actorCount();
  }
}
