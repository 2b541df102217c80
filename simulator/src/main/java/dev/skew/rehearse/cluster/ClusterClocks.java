package dev.skew.rehearse.cluster;

import dev.skew.kernel.EventQueue;
import dev.skew.kernel.Seed;
import dev.skew.kernel.SimTime;
import dev.skew.kernel.Trace;
import dev.skew.rehearse.scenario.ClockSettings;
import dev.skew.world.clock.ClockProfile;
import dev.skew.world.clock.LeapHandling;
import dev.skew.world.clock.NodeClock;
import dev.skew.world.clock.NtpServer;
import dev.skew.world.clock.NtpSettings;
import dev.skew.world.clock.WallTime;
import dev.skew.world.fault.TimeFault;
import dev.skew.world.node.ClockStepped;
import dev.skew.world.node.NtpdLogged;
import dev.skew.world.node.TimeDaemon;
import dev.skew.world.topology.NodeId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The clocks of all addresses, their time daemons, and the true time they are measured against. */
public final class ClusterClocks {

  private static final class Entry {
    final NodeClock clock;
    final ClockSettings.Clock settings;
    @Nullable TimeDaemon daemon;
    TimeDaemon.Listener listener = (nowNanos, errorBoundNanos) -> {};

    Entry(NodeClock clock, ClockSettings.Clock settings) {
      this.clock = clock;
      this.settings = settings;
    }
  }

  /** Puts on record when a node's clock is set, and tells of the rest whoever wants to know. */
  private record Notices(Trace trace, NodeId node, Entry entry) implements TimeDaemon.Listener {

    @Override
    public void onSynchronized(long nowNanos, long errorBoundNanos) {
      entry.listener.onSynchronized(nowNanos, errorBoundNanos);
    }

    @Override
    public void onStepped(String program, long byNanos) {
      trace.record(new ClockStepped(node, program, byNanos));
    }

    @Override
    public void onLogged(NtpdLogged.Finding finding, long offsetNanos) {
      trace.record(new NtpdLogged(node, finding, offsetNanos));
    }
  }

  private final EventQueue queue;
  private final Trace trace;
  private final WallTime wallTime;
  private final List<Entry> entries = new ArrayList<>();
  private long lastLeapNanos = -1;

  public ClusterClocks(EventQueue queue, Trace trace, Instant start) {
    this.queue = queue;
    this.trace = trace;
    this.wallTime =
        new WallTime(Math.addExact(start.getEpochSecond() * SimTime.SECOND, start.getNano()));
  }

  /** Makes the next node's clock; nodes come in the order of their index. */
  public void add(NodeId node, ClockSettings.Clock settings, Seed seed) {
    NodeClock clock =
        new NodeClock(wallTime, profile(settings), seed.fork("clock", node.name()).random());
    Entry entry = new Entry(clock, settings);
    entries.add(entry);
    if (settings.ntp().enabled()) {
      ClockSettings.Ntp ntp = settings.ntp();
      entry.daemon =
          new TimeDaemon(
              queue,
              clock,
              NtpSettings.of(servers(ntp)).withPoll(ntp.minPollExponent(), ntp.maxPollExponent()),
              seed.fork("ntp", node.name()).random(),
              new Notices(trace, node, entry));
      ntp(node, true, 0);
    }
  }

  /** Starts every time daemon. */
  public void start() {
    for (Entry entry : entries) {
      if (entry.daemon != null) {
        entry.daemon.restart();
      }
    }
  }

  public NodeClock of(NodeId node) {
    return entries.get(node.index()).clock;
  }

  /** What a right clock shows. */
  public WallTime wallTime() {
    return wallTime;
  }

  /** Who keeps a node's clock right, null where nobody does. */
  public @Nullable TimeDaemon daemonOf(NodeId node) {
    return entries.get(node.index()).daemon;
  }

  /** Whom to tell when a node's clock has been set right. */
  public void onSynchronized(NodeId node, TimeDaemon.Listener listener) {
    entries.get(node.index()).listener = listener;
  }

  /**
   * Sets the drift that faults add to a clock's own; together they stay within what a clock can.
   */
  public void addDrift(NodeId node, long ppb) {
    Entry entry = entries.get(node.index());
    long most = ClockProfile.ppbOfPpm(TimeFault.Drift.MAX_PPM);
    long sum = ClockProfile.ppbOfPpm(entry.settings.driftPpm()) + ppb;
    entry.clock.setDrift(queue.nowNanos(), Math.max(-most, Math.min(most, sum)));
  }

  public void ntp(NodeId node, boolean reachable, long addedErrorNanos) {
    Entry entry = entries.get(node.index());
    if (entry.daemon != null) {
      long[] errorNanos =
          entry.settings.ntp().servers().stream()
              .mapToLong(server -> server.error().toNanos() + addedErrorNanos)
              .toArray();
      entry.daemon.serversAre(reachable, errorNanos);
    }
  }

  /** Sets a node's clock forward, or back where negative, as {@code date -s} does. */
  public void step(NodeId node, long byNanos) {
    of(node).step(queue.nowNanos(), byNanos);
    trace.record(new ClockStepped(node, "date", byNanos));
  }

  public void syncNow(NodeId node) {
    Entry entry = entries.get(node.index());
    if (entry.daemon != null) {
      entry.daemon.stepToServer();
    }
  }

  /** A leap second is inserted now, into true time once and into the node's clock as it does it. */
  public void leap(NodeId node, LeapHandling handling) {
    long nowNanos = queue.nowNanos();
    long leapNanos =
        handling == LeapHandling.SMEAR ? nowNanos + 12 * 60 * SimTime.MINUTE : nowNanos;
    if (leapNanos != lastLeapNanos) {
      lastLeapNanos = leapNanos;
      wallTime.insertLeapSecond(leapNanos);
    }
    of(node).expectLeapSecond(nowNanos, leapNanos, handling);
  }

  private static ClockProfile profile(ClockSettings.Clock settings) {
    return new ClockProfile(
        settings.offset().toNanos(),
        ClockProfile.ppbOfPpm(settings.driftPpm()),
        walk(settings.walk()));
  }

  private static ClockProfile.Walk walk(ClockSettings.Walk walk) {
    return walk.interval().isZero()
        ? ClockProfile.Walk.NONE
        : new ClockProfile.Walk(
            walk.interval().toNanos(),
            ClockProfile.ppbOfPpm(walk.stepPpm()),
            ClockProfile.ppbOfPpm(walk.boundPpm()));
  }

  private static List<NtpServer> servers(ClockSettings.Ntp ntp) {
    return ntp.servers().stream()
        .map(server -> new NtpServer(server.name(), ".GPS.", server.stratum()))
        .toList();
  }
}
