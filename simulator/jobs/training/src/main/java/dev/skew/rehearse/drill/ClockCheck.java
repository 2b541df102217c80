package dev.skew.rehearse.drill;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.measure.HealthSampler;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.simulation.RecoveryProblem;
import dev.skew.world.clock.NtpPeerStatus;
import dev.skew.world.clock.NtpServer;
import dev.skew.world.fault.Fault;
import dev.skew.world.fault.Quantities;
import dev.skew.world.fault.TimeFault;
import dev.skew.world.fault.TimeSourceFault;
import dev.skew.world.fault.spi.FaultClass;
import dev.skew.world.node.TimeDaemon;
import dev.skew.world.topology.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Checks that a server's clock is correct and will remain so. */
record ClockCheck(Cluster cluster) {

  /** The largest frequency error that ntpd corrects. */
  private static final double NTPD_MAX_PPM = 500;

  /**
   * @param isAffected whether a clock fault has applied to the node
   */
  List<RecoveryProblem> problems(NodeId node, boolean isAffected, long atNanos) {
    List<RecoveryProblem> problems = new ArrayList<>();
    TimeDaemon daemon = cluster.clocks().daemonOf(node);
    if (daemon != null && !daemon.isRunning()) {
      problems.add(problem(node, "the time daemon of " + node.name() + " is not running"));
    }
    long offsetNanos = cluster.clocks().of(node).offsetNanos(atNanos);
    long configuredNanos =
        cluster.scenario().machinery().clocks().of(node.name()).offset().toNanos();
    if ((daemon != null || isAffected)
        && Math.abs(offsetNanos) >= HealthSampler.SKEWED_NANOS + Math.abs(configuredNanos)) {
      String amount =
          Quantities.duration(Duration.ofMillis(Math.abs(offsetNanos) / SimTime.MILLISECOND));
      String direction = offsetNanos > 0 ? "ahead" : "behind";
      problems.add(
          problem(node, "the clock of %s is %s %s".formatted(node.name(), amount, direction)));
    }
    return problems;
  }

  /** Whether an active clock fault can still skew the clock of a node. */
  boolean canSkew(Fault fault, NodeId node) {
    TimeDaemon daemon = cluster.clocks().daemonOf(node);
    if (fault instanceof TimeFault.Drift drift) {
      return daemon == null || (!daemon.isChrony() && Math.abs(drift.ppm()) > NTPD_MAX_PPM);
    }
    if (fault instanceof TimeSourceFault source) {
      return daemon != null && daemon.polls(source.name()) && !isOutvoted(source, daemon, node);
    }
    return fault instanceof TimeFault.Ntp ntp && ntp.state() == TimeFault.NtpState.WRONG;
  }

  /** Whether the daemon follows a majority of other sources, at least as many as at the start. */
  private boolean isOutvoted(TimeSourceFault source, TimeDaemon daemon, NodeId node) {
    NtpServer faulty = daemon.sources().server(daemon.sources().indexOf(source.name()));
    List<NtpPeerStatus> others =
        daemon.peers().stream().filter(peer -> !peer.server().equals(faulty)).toList();
    int initial = cluster.scenario().machinery().clocks().of(node.name()).ntp().servers().size();
    return others.size() >= Math.max(2, initial)
        && others.stream().anyMatch(peer -> peer.tally() == '*');
  }

  private static RecoveryProblem problem(NodeId node, String text) {
    return RecoveryProblem.of(RecoveryProblem.Kind.STATE, List.of(node), text)
        .causedBy(FaultClass.CLOCK);
  }
}
