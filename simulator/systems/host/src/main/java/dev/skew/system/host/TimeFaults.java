package dev.skew.system.host;

import static dev.skew.world.fault.spi.FaultType.Layer.CLOCK;

import dev.skew.kernel.Reason;
import dev.skew.rehearse.cluster.ClusterClocks;
import dev.skew.rehearse.scenario.ClockSettings;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.world.fault.FaultScope;
import dev.skew.world.fault.FaultTargets;
import dev.skew.world.fault.TimeAct;
import dev.skew.world.fault.TimeFault;
import dev.skew.world.fault.TimeFault.Drift;
import dev.skew.world.fault.TimeFault.Jump;
import dev.skew.world.fault.TimeFault.Leap;
import dev.skew.world.fault.TimeFault.Ntp;
import dev.skew.world.fault.TimeFault.NtpState;
import dev.skew.world.fault.spi.ActiveFault;
import dev.skew.world.fault.spi.FaultType;
import dev.skew.world.fault.spi.Flag;
import dev.skew.world.fault.spi.SearchEntry;
import dev.skew.world.fault.spi.Verb;
import dev.skew.world.node.TimeDaemon;
import dev.skew.world.topology.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The {@code chaos time} commands. */
final class TimeFaults {

  private static final Flag<TimeFault.LeapMode> LEAP_MODE =
      Flag.choice(
          "mode", TimeFault.LeapMode.values(), TimeFault.LeapMode.REPEAT, "leap second handling");
  private static final Flag<TimeFault.NtpState> NTP_STATE =
      Flag.choice(
          "state",
          TimeFault.NtpState.values(),
          null,
          "stop the daemon, start it, step the clock now, or use a wrong time source");
  private static final Flag<Duration> NTP_ERROR =
      Flag.signedDuration("error", Duration.ZERO, "offset of the time source, with --state wrong");
  private static final Flag<String> NTP_SOURCE =
      TimeSourceFaults.host(
          "source", "", "with --state sync, query only this server and leave the daemon alone");

  static final List<FaultType<?>> ALL =
      List.of(
          FaultType.on(CLOCK, "time", "drift", Drift.class)
              .with(Flag.rate("rate", "drift rate, such as +50ms/min or 200ppm"), Drift::ppm)
              .makeRecord("make clocks run fast or slow")
              .phrase("make the clock drift by {rate}")
              .select(NeededEffect::clocks)
              .reconcile(TimeFaults::drift)
              .search(
                  SearchEntry.perRole(
                      "clock drift",
                      "--rate +1000ppm",
                      "--rate +100000ppm",
                      "--rate +500000ppm",
                      "--rate -500000ppm")),
          FaultType.on(CLOCK, "time", "jump", Jump.class)
              .active(Verb.Lifetime.IF_TIMED)
              .with(Flag.signedDuration("by", null, "step size, such as +30s or -5m"), Jump::by)
              .makeRecord("step clocks; with --duration, step them back afterward")
              .phrase("step the clock by {by}")
              .select(NeededEffect::clocks)
              .apply(active -> jump(active, active.fault().by()))
              .undo(active -> jump(active, active.fault().by().negated()))
              .search(SearchEntry.perRole("clock jump", "--by +1s", "--by +5m", "--by -5m")),
          FaultType.on(CLOCK, "time", "leap", Leap.class)
              .atOnce()
              .with(LEAP_MODE, Leap::mode)
              .makeRecord("insert a leap second")
              .phrase("insert a leap second[, in {mode} mode]")
              .select(NeededEffect::clocks)
              .apply(TimeFaults::leap),
          FaultType.on(CLOCK, "time", "ntp", Ntp.class)
              .with(NTP_STATE, Ntp::state)
              .with(NTP_ERROR, Ntp::error)
              .with(NTP_SOURCE, Ntp::source)
              .makeRecord("control the NTP daemon")
              .phraseIf("--state off", "stop the NTP daemon")
              .phraseIf("--state on", "start the NTP daemon")
              .phraseIf("--state sync", "step the clock to the time of its NTP server[ {source}]")
              .phraseIf("--state wrong", "follow a time server that is off by {error}")
              .atOnceIf(fault -> fault.state() == NtpState.SYNC)
              .select(NeededEffect::clocks)
              .validate(NeededEffect::checkError)
              .refuse(TimeFaults::refuseSilentSource)
              .apply(TimeFaults::ntp)
              .undo(TimeFaults::reconcileNtp)
              .causeIf(fault -> fault.state() == NtpState.OFF, List.of("ntp-stopped"))
              .causeIf(fault -> fault.state() == NtpState.WRONG, List.of("time-source"))
              .drillIf(fault -> fault.state() == NtpState.ON || fault.state() == NtpState.SYNC),
          TimeSourceFaults.FAIL,
          TimeSourceFaults.ADD,
          TimeSourceFaults.REMOVE,
          TimeSourceFaults.CONFIGURE,
          FaultType.on(CLOCK, "time", "restart", TimeAct.Restart.class)
              .atOnce()
              .makeRecord("restart a running time daemon")
              .requiring((action, nodes, choices) -> lacksDaemon(choices.scope(), nodes, false))
              .refuse(active -> refuseDaemon(active, /* needsChrony= */ false))
              .apply(active -> forEachDaemon(active, TimeDaemon::restart)),
          FaultType.on(CLOCK, "time", "makestep", TimeAct.MakeStep.class)
              .atOnce()
              .makeRecord("make chronyd step by the offset that it is slewing")
              .requiring((action, nodes, choices) -> lacksDaemon(choices.scope(), nodes, true))
              .refuse(active -> refuseDaemon(active, /* needsChrony= */ true))
              .apply(active -> forEachDaemon(active, TimeDaemon::makeStep)));

  private TimeFaults() {}

  private static void drift(ActiveFault<Drift> active) {
    for (NodeId node : active.nodes()) {
      double ppm = 0;
      for (Drift drift : active.activeOn(node, Drift.class)) {
        ppm += drift.ppm();
      }
      active.targets().drift(node, ppm);
    }
  }

  private static void jump(ActiveFault<Jump> active, Duration by) {
    active.nodes().forEach(node -> active.targets().jump(node, by));
  }

  private static void leap(ActiveFault<Leap> active) {
    active.nodes().forEach(node -> active.targets().leap(node, active.fault().mode()));
  }

  private static void ntp(ActiveFault<Ntp> active) {
    Ntp fault = active.fault();
    if (fault.state() != NtpState.SYNC) {
      reconcileNtp(active);
      if (fault.state() == NtpState.ON) {
        forEachDaemon(active, TimeDaemon::startIfExited);
      }
    } else if (fault.source().isEmpty()) {
      active.nodes().forEach(active.targets()::syncClock);
    } else {
      ClusterClocks clocks = TimeSourceFaults.clocks(active);
      for (NodeId node : active.nodes()) {
        clocks.query(node, fault.source()).ifPresent(answer -> clocks.stepTo(node, answer));
      }
    }
  }

  private static void reconcileNtp(ActiveFault<Ntp> active) {
    for (NodeId node : active.nodes()) {
      active.targets().ntp(node, condition(active.activeOn(node, Ntp.class)));
    }
  }

  private static Optional<Reason> refuseSilentSource(ActiveFault<Ntp> active) {
    String source = active.fault().source();
    boolean isSilent =
        !source.isEmpty()
            && active.nodes().stream()
                .anyMatch(node -> TimeSourceFaults.clocks(active).query(node, source).isEmpty());
    return isSilent ? Optional.of(HostReason.TIME_SOURCE_SILENT.with(source)) : Optional.empty();
  }

  private static Optional<Reason> lacksDaemon(
      FaultScope scope, List<NodeId> nodes, boolean needsChrony) {
    return scope.find(ClockSettings.class).stream()
        .flatMap(
            clocks ->
                nodes.stream()
                    .flatMap(
                        node ->
                            lacksDaemon(node, clocks.of(node.name()).ntp(), needsChrony).stream()))
        .findFirst();
  }

  private static Optional<Reason> lacksDaemon(
      NodeId node, ClockSettings.Ntp ntp, boolean needsChrony) {
    if (!ntp.enabled()) {
      return Optional.of(HostReason.NO_TIME_DAEMON.with(node));
    }
    return needsChrony && ntp.daemon() != ClockSettings.Daemon.CHRONY
        ? Optional.of(HostReason.NOT_CHRONY.with(node))
        : Optional.empty();
  }

  private static Optional<Reason> refuseDaemon(ActiveFault<?> active, boolean needsChrony) {
    for (NodeId node : active.nodes()) {
      TimeDaemon daemon = TimeSourceFaults.clocks(active).daemonOf(node);
      if (daemon == null) {
        return Optional.of(HostReason.NO_TIME_DAEMON.with(node));
      }
      if (needsChrony && !daemon.isChrony()) {
        return Optional.of(HostReason.NOT_CHRONY.with(node));
      }
      if (!daemon.isRunning()) {
        return Optional.of(HostReason.TIME_DAEMON_STOPPED.with(node));
      }
    }
    return Optional.empty();
  }

  private static void forEachDaemon(ActiveFault<?> active, Consumer<TimeDaemon> action) {
    Optional<Cluster> cluster = active.targets().find(Cluster.class);
    for (NodeId node : active.nodes()) {
      cluster.map(found -> found.clocks().daemonOf(node)).ifPresent(action);
    }
  }

  /** The last daemon fault and the last server fault take effect. */
  private static FaultTargets.NtpCondition condition(List<Ntp> faults) {
    boolean reachable = true;
    Duration error = Duration.ZERO;
    for (Ntp ntp : faults) {
      if (ntp.state() == NtpState.WRONG) {
        error = ntp.error();
      } else {
        reachable = ntp.state() == NtpState.ON;
      }
    }
    return new FaultTargets.NtpCondition(reachable, error);
  }
}
