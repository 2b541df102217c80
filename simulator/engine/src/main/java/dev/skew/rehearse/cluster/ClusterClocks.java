package dev.skew.rehearse.cluster;

import dev.skew.kernel.EventQueue;
import dev.skew.kernel.Seed;
import dev.skew.kernel.SimTime;
import dev.skew.kernel.Trace;
import dev.skew.rehearse.scenario.ClockSettings;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.ModelFeature;
import dev.skew.world.clock.Chronyd;
import dev.skew.world.clock.ClockProfile;
import dev.skew.world.clock.LeapHandling;
import dev.skew.world.clock.NodeClock;
import dev.skew.world.clock.NodeSources;
import dev.skew.world.clock.NtpEffect;
import dev.skew.world.clock.NtpSettings;
import dev.skew.world.clock.Ntpd;
import dev.skew.world.clock.TimeProgram;
import dev.skew.world.clock.TimeSources;
import dev.skew.world.clock.WallTime;
import dev.skew.world.fault.TimeFault;
import dev.skew.world.node.ChronydLogged;
import dev.skew.world.node.ClockStepped;
import dev.skew.world.node.NtpdLogged;
import dev.skew.world.node.TimeDaemon;
import dev.skew.world.topology.NodeId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The clocks of all nodes, their NTP daemons, and the reference time. */
public final class ClusterClocks {

  private static final class Entry {
    final NodeClock clock;
    final ClockSettings.Clock settings;
    final NodeSources sources;
    @Nullable TimeDaemon daemon;
    TimeDaemon.Listener listener = (nowNanos, errorBoundNanos) -> {};

    Entry(NodeClock clock, ClockSettings.Clock settings, NodeSources sources) {
      this.clock = clock;
      this.sources = sources;
      this.settings = settings;
    }
  }

  /**
   * Traces clock steps and daemon log lines, and forwards synchronization to the node's listener.
   */
  private record TracingListener(Trace trace, NodeId node, Entry entry)
      implements TimeDaemon.Listener {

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

    @Override
    public void onChronyLogged(NtpEffect.Logged line) {
      trace.record(
          new ChronydLogged(
              node, line.message(), line.source(), line.offsetNanos(), line.limitNanos()));
    }
  }

  private final EventQueue queue;
  private final Trace trace;
  private final WallTime wallTime;
  private final boolean hasChronyDetails;
  private final List<Entry> entries = new ArrayList<>();
  private final Map<NodeId, NodeClock> shared = new HashMap<>(); // never iterated
  private final TimeSources sources = new TimeSources();
  private long lastLeapNanos = -1;

  public ClusterClocks(EventQueue queue, Trace trace, Instant start) {
    this(queue, trace, start, Model.DEFAULT);
  }

  public ClusterClocks(EventQueue queue, Trace trace, Instant start, Model model) {
    this.hasChronyDetails = ModelFeature.CHRONY_DETAILS.isIn(model);
    this.queue = queue;
    this.trace = trace;
    this.wallTime =
        new WallTime(Math.addExact(start.getEpochSecond() * SimTime.SECOND, start.getNano()));
  }

  /** Creates a node's clock; nodes must be added in index order. */
  public void add(NodeId node, ClockSettings.Clock settings, Seed seed) {
    NodeClock clock =
        new NodeClock(wallTime, profile(settings), seed.fork("clock", node.name()).random());
    List<TimeSources.Source> nodeServers =
        settings.ntp().servers().stream()
            .map(each -> sources.declare(each.name(), each.stratum(), each.error().toNanos()))
            .toList();
    Entry entry = new Entry(clock, settings, new NodeSources(sources, clock, nodeServers));
    entries.add(entry);
    if (settings.ntp().enabled()) {
      entry.daemon =
          new TimeDaemon(
              queue,
              clock,
              setup(entry),
              seed.fork("ntp", node.name()).random(),
              new TracingListener(trace, node, entry));
    }
  }

  /** Starts every NTP daemon. */
  public void start() {
    for (Entry entry : entries) {
      if (entry.daemon != null) {
        entry.daemon.restart();
      }
    }
  }

  public NodeClock of(NodeId node) {
    return node.index() < entries.size()
        ? entries.get(node.index()).clock
        : Objects.requireNonNull(shared.get(node));
  }

  /** Gives an address on a machine that machine's clock. */
  public void share(NodeId guest, NodeId machine) {
    shared.put(guest, of(machine));
  }

  /** The reference time. */
  public WallTime wallTime() {
    return wallTime;
  }

  /** A node's NTP daemon, or null if it has none. */
  public @Nullable TimeDaemon daemonOf(NodeId node) {
    return entries.get(node.index()).daemon;
  }

  /** Sets the listener that is called when a node's clock has been synchronized. */
  public void onSynchronized(NodeId node, TimeDaemon.Listener listener) {
    entries.get(node.index()).listener = listener;
  }

  /**
   * Sets the injected drift, which is added to the clock's own; the sum is clamped to the maximum.
   */
  public void addDrift(NodeId node, long ppb) {
    Entry entry = entries.get(node.index());
    long maxPpb = ClockProfile.ppbOfPpm(TimeFault.Drift.MAX_PPM);
    long sum = ClockProfile.ppbOfPpm(entry.settings.driftPpm()) + ppb;
    entry.clock.setDrift(queue.nowNanos(), Math.max(-maxPpb, Math.min(maxPpb, sum)));
  }

  /** Enables or disables a node's daemon, and sets the error added to all its time sources. */
  public void ntp(NodeId node, boolean isEnabled, long addedErrorNanos) {
    Entry entry = entries.get(node.index());
    entry.sources.setAddedError(addedErrorNanos);
    if (entry.daemon != null) {
      entry.daemon.setEnabled(isEnabled);
    }
  }

  /** The NTP servers of all nodes. */
  public TimeSources sources() {
    return sources;
  }

  /** The NTP servers of one node, which has them even without a daemon. */
  public NodeSources sourcesOf(NodeId node) {
    return entries.get(node.index()).sources;
  }

  /** Sets a node's clock forward, or back where negative, as {@code date -s} does. */
  public void step(NodeId node, long byNanos) {
    step(node, "date", byNanos);
  }

  private void step(NodeId node, String program, long byNanos) {
    of(node).step(queue.nowNanos(), byNanos);
    trace.record(new ClockStepped(node, program, byNanos));
    TimeDaemon daemon = daemonOf(node);
    if (daemon != null) {
      daemon.onClockStepped(byNanos);
    }
  }

  /** Steps a clock to the time of its own servers, and restarts its daemon if that is running. */
  public void syncNow(NodeId node) {
    Entry entry = entries.get(node.index());
    TimeDaemon daemon = entry.daemon;
    ClockSettings.Ntp ntp = entry.settings.ntp();
    if (daemon == null ? ntp.stoppable() : !daemon.isCutOff()) {
      Optional<NodeSources.Answer> answer =
          ntp.strictSelection()
              ? entry.sources.queryMajority(queue.nowNanos())
              : entry.sources.queryFirst(queue.nowNanos());
      answer.ifPresent(found -> stepTo(node, found));
    }
    if (daemon != null && daemon.program().isRunning()) {
      daemon.restart();
    }
  }

  /** Queries a server from a node; empty if it does not answer. */
  public Optional<NodeSources.Answer> query(NodeId node, String server) {
    return sourcesOf(node).query(queue.nowNanos(), server);
  }

  /** Steps a clock to the time of a server, as {@code ntpdate -b} does. */
  public void stepTo(NodeId node, NodeSources.Answer answer) {
    step(node, "ntpdate", answer.offsetNanos());
    entries
        .get(node.index())
        .listener
        .onSynchronized(queue.nowNanos(), TimeDaemon.QUERY_ERROR_NANOS);
  }

  /** The estimated heap usage of the daemons. */
  public long estimatedBytes() {
    return entries.stream()
        .mapToLong(each -> each.daemon == null ? 0 : each.daemon.program().estimatedBytes())
        .sum();
  }

  /**
   * Inserts a leap second now: once into the reference time, and into the node's clock as given.
   */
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

  private TimeDaemon.Setup setup(Entry entry) {
    ClockSettings.Ntp ntp = entry.settings.ntp();
    NtpSettings polling =
        NtpSettings.of(entry.sources.configured())
            .withPoll(ntp.minPollExponent(), ntp.maxPollExponent())
            .withSelectionByDistance(ntp.strictSelection());
    boolean isChrony = ntp.daemon() == ClockSettings.Daemon.CHRONY;
    TimeProgram program =
        isChrony
            ? new Chronyd(entry.clock, polling, ntp.chrony(), hasChronyDetails)
            : new Ntpd(entry.clock, polling);
    return new TimeDaemon.Setup(program, entry.sources, isChrony || ntp.stoppable());
  }
}
