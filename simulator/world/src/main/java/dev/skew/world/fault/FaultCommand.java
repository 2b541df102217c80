package dev.skew.world.fault;

import dev.skew.kernel.text.Keyword;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One {@code chaos} command: a fault with its targets and duration.
 *
 * @param nodes the targets; {@link NodeSelector#ALL} if the command names none
 * @param require the condition on the selection, without which the command is rejected
 * @param lasting the duration, or null until it is cleared
 */
public record FaultCommand(
    Fault fault, NodeSelector nodes, Require require, @Nullable Duration lasting) {

  public FaultCommand {
    if (lasting != null && isOneTime(fault)) {
      throw new IllegalArgumentException("a one-time action does not take a duration");
    }
    if (lasting != null && (lasting.isNegative() || lasting.isZero())) {
      throw new IllegalArgumentException(
          "duration must be positive, got " + Quantities.duration(lasting));
    }
  }

  public static FaultCommand of(Fault fault, NodeSelector nodes) {
    return new FaultCommand(fault, nodes, Require.ANY, null);
  }

  /** Whether it is a one-time action that leaves nothing active. */
  private static boolean isOneTime(Fault fault) {
    return fault.withoutCause() instanceof NetworkFault.Heal
        || fault instanceof NodeFault.Restart
        || fault instanceof TimeFault.Leap
        || fault instanceof Fault.Clear
        || fault instanceof EndFault
        || fault instanceof RaftAct
        || fault instanceof RunbookAct
        || fault instanceof DeployFault
        || fault instanceof Mitigation.Uncordon
        || fault instanceof QuarantineAct
        || (fault instanceof ReplicationFault replication && replication.isDoneAtOnce())
        || (fault instanceof TimeFault.Ntp ntp && ntp.state() == TimeFault.NtpState.SYNC);
  }

  public Optional<Duration> duration() {
    return Optional.ofNullable(lasting);
  }

  public FaultCommand withDuration(@Nullable Duration duration) {
    return new FaultCommand(fault, nodes, require, duration);
  }

  FaultCommand withoutCause() {
    return new FaultCommand(fault.withoutCause(), nodes, require, lasting);
  }

  public FaultCommand withNodes(NodeSelector selector) {
    return new FaultCommand(fault, selector, require, lasting);
  }

  /** A condition on the number of selected nodes, checked per role. */
  public enum Require implements Keyword {
    ANY,
    /** Fewer than half of each affected role. */
    MINORITY,
    /** More than half of each affected role. */
    MAJORITY
  }
}
