package dev.skew.system.pekko.cluster;

import dev.skew.system.pekko.api.Facts;
import dev.skew.system.pekko.process.Frame;
import dev.skew.system.pekko.process.LogRecord;
import dev.skew.system.pekko.process.NodeCodeException;
import dev.skew.system.pekko.process.NodeHost;
import dev.skew.system.pekko.process.NodeProgram;
import dev.skew.system.pekko.process.RunningActor;
import dev.skew.system.pekko.process.StoredData;
import dev.skew.world.network.Channel;
import dev.skew.world.node.NodeContext;
import java.util.Objects;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Gives the actor system of one process the clocks, timers and network of its machine. */
final class MachineHost implements NodeHost {

  private enum Timer {
    WAKE_UP
  }

  private final PekkoNode node;
  private final NodeContext context;
  private final NodeObservation observed;
  private @Nullable NodeProgram program;
  private OptionalLong wakeUpTimer = OptionalLong.empty();
  private boolean isStarting = true;

  /** The first error that was logged while the process started. */
  private @Nullable String startError;

  MachineHost(PekkoNode node, NodeContext context, NodeObservation observed) {
    this.node = node;
    this.context = context;
    this.observed = observed;
  }

  void start(NodeProgram created) {
    program = created;
    created.start(node.spec());
  }

  void onStarted() {
    isStarting = false;
  }

  /** A guardian that fails at once would otherwise only be restarted, again and again. */
  void throwIfStartFailed() {
    if (startError != null) {
      throw new NodeCodeException(
          "ends directly after its start: " + startError,
          "Correct the guardian or its configuration.");
    }
  }

  @Override
  public NodeProgram program() {
    return Objects.requireNonNull(program);
  }

  @Override
  public long monotonicNanos() {
    return context.clock().monotonicNanos(context.nowNanos());
  }

  @Override
  public long wallNanos() {
    return context.clock().wallNanos(context.nowNanos());
  }

  @Override
  public void wakeAt(long monotonicNanos) {
    wakeUpTimer.ifPresent(context::cancelTimer);
    long delayNanos = Math.max(1, monotonicNanos - monotonicNanos());
    wakeUpTimer = OptionalLong.of(context.setTimer(delayNanos, Timer.WAKE_UP));
  }

  @Override
  public void log(LogRecord line) {
    if (isStarting && startError == null && line.level() == LogRecord.Level.ERROR) {
      startError = line.message();
    }
    context.trace(new PekkoEvent.Logged(context.self(), line));
  }

  @Override
  public boolean isNode(String hostName) {
    return node.spec().nodes().contains(hostName);
  }

  @Override
  public void send(String peer, Frame frame) {
    context.send(node.peer(peer), channel(frame.isControl()), new ArteryFrame(frame));
  }

  @Override
  public void resetConnection(String peer, boolean isControl) {
    context.disconnect(node.peer(peer), channel(isControl));
  }

  private static Channel channel(boolean isControl) {
    return isControl ? Channel.PEER_CONTROL : Channel.PEER_MESSAGE;
  }

  @Override
  public StoredData database() {
    return node.database();
  }

  @Override
  public StoredData disk() {
    return node.files();
  }

  @Override
  public Facts facts() {
    return observed;
  }

  @Override
  public void onActorStarted(RunningActor actor) {
    observed.onActorStarted(actor);
  }

  @Override
  public void onActorStopped(RunningActor actor) {
    observed.onActorStopped(actor);
  }
}
