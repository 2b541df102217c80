package dev.skew.serve.sandbox;

import dev.skew.kernel.TraceEvent;
import dev.skew.kernel.TraceListener;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.pager.Routing;
import dev.skew.observe.table.Table;
import dev.skew.rehearse.drill.DrillMonitor;
import dev.skew.rehearse.drill.DrillScript;
import dev.skew.rehearse.monitor.Monitoring;
import dev.skew.rehearse.monitor.Premises;
import dev.skew.rehearse.monitor.SiteRecorder;
import dev.skew.rehearse.run.Run;
import dev.skew.rehearse.run.StepState;
import dev.skew.rehearse.runbook.Checklists;
import dev.skew.rehearse.runbook.Runbook;
import dev.skew.rehearse.scene.Chronicle;
import dev.skew.rehearse.scene.ConnectionWindow;
import dev.skew.rehearse.scene.FaultHistory;
import dev.skew.rehearse.scene.LinkRecorder;
import dev.skew.rehearse.scene.MessageTap;
import dev.skew.rehearse.scene.SceneRecorder;
import dev.skew.rehearse.shell.Alertmanager;
import dev.skew.rehearse.shell.Hosts;
import dev.skew.rehearse.shell.RemoteApi;
import dev.skew.rehearse.shell.interpreter.Shell;
import dev.skew.rehearse.shell.monitoring.RunAlertmanager;
import dev.skew.rehearse.silence.RunSilence;
import dev.skew.rehearse.simulation.AlertHistory;
import dev.skew.rehearse.simulation.AlertingConfig;
import dev.skew.rehearse.simulation.Checkpoint;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.simulation.Onlooker;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.RunDates;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.TimedCommand;
import dev.skew.runs.report.RunEffects;
import dev.skew.serve.prometheus.ClockMap;
import dev.skew.serve.prometheus.PrometheusApi;
import dev.skew.serve.prometheus.QueryLimits;
import dev.skew.training.progress.Notice;
import dev.skew.training.review.Review;
import dev.skew.world.fault.nemesis.FaultEvent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The run of a sandbox with its monitoring, operational tables and event feed. Only one thread at a
 * time may use it.
 */
public final class SandboxRun implements AutoCloseable {

  private final RunRequest request;
  private final Consumer<Checkpoint> checkpoints;

  private final MonitoringSetup setup;
  private final Routing routing;
  private final Monitoring monitoring;
  private final SiteRecorder site;
  private final DrillMonitor drill;
  private final Checklists checklists;
  private final RunEffects effects;
  private final EventFeed feed = new EventFeed();
  private final MessageTap messages = new MessageTap();
  private final Chronicle chronicle = new Chronicle();
  private final FaultHistory faultHistory = new FaultHistory();
  private final List<TimedFaultEvent> faults = new ArrayList<>();
  private final ShellSessions shells = new ShellSessions(this::newShell);
  private final SharedReplay<Review> review = new SharedReplay<>();
  private final SharedReplay<List<DrillScript.ShellLine>> referencePath = new SharedReplay<>();
  private final Map<String, RemoteApi.Server> remotes = new HashMap<>();
  private final Run run;
  private final SandboxCommands commands;
  private final long fixedBytes;
  private final ClockMap clock;
  private final PrometheusApi wallClockApi;
  private final PrometheusApi virtualClockApi;
  private @Nullable SceneRecorder scenes;
  private @Nullable LinkRecorder links;
  private @Nullable ConnectionWindow connections;
  private Checkpoint checkpoint = new Checkpoint(0, 0, "");
  private @Nullable Report report;
  private boolean endsWhenResolved;
  private boolean isPaused;

  /** A fault event with its virtual time. */
  public record TimedFaultEvent(long atNanos, FaultEvent event) {}

  /**
   * Starts the run.
   *
   * @param request includes the stored commands to replay
   * @param injections the zero-based indexes of the trainer's commands
   * @param wallMillis the current Unix time
   * @param checkpoints receives every checkpoint of the run
   */
  SandboxRun(
      RunRequest request,
      List<Integer> injections,
      MonitoringSetup setup,
      List<Runbook> runbooks,
      long wallMillis,
      Consumer<Checkpoint> checkpoints) {
    this.request = request;
    this.checkpoints = checkpoints;

    this.setup = setup;
    this.routing = setup.alerting().routingFor(request.scenario());
    this.monitoring = setup.monitoring(request);
    this.site = new SiteRecorder(request.scenario());
    this.drill = new DrillMonitor(request);
    // The commands at time 0 run as the run begins.
    injections.stream()
        .filter(index -> request.commands().get(index).atNanos() == 0)
        .forEach(drill::markInjection);
    drill.follow(monitoring, setup.alerting());
    this.checklists = new Checklists(runbooks, site, monitoring);
    this.effects = new RunEffects(request, monitoring);
    this.clock = new ClockMap(wallMillis, monitoring.millisAt(0), 0);
    this.wallClockApi = prometheus(clock);
    this.virtualClockApi = prometheus(ClockMap.absolute());
    this.fixedBytes =
        MemoryEstimate.fixedBytes(request.scenario())
            + MemoryEstimate.ruleBytes(setup.rules().groups());
    this.run = Run.begin(request, new CombinedListener());
    this.commands = new SandboxCommands(run, drill, faults, injections);
  }

  private PrometheusApi prometheus(ClockMap clockMap) {
    return new PrometheusApi(
        monitoring, clockMap, () -> monitoring.millisAt(nowNanos()), QueryLimits.DEFAULT);
  }

  /** Combines all observers of the run. */
  private final class CombinedListener implements RunListener {

    @Override
    public void onCheckpoint(Checkpoint reached) {
      checkpoint = reached;
      checkpoints.accept(reached);
    }

    @Override
    public Optional<TraceListener> traceListener() {
      TraceListener drillListener = drill.traceListener().orElseThrow();
      return Optional.of(
          (atNanos, event) -> {
            onTraceEvent(atNanos, event);
            messages.onTraceEvent(atNanos, event);
            chronicle.onTraceEvent(atNanos, event);
            faultHistory.onTraceEvent(atNanos, event);
            drillListener.onTraceEvent(atNanos, event);
          });
    }

    @Override
    public List<Onlooker> onlookers(Cluster cluster) {
      List<Onlooker> all = new ArrayList<>(site.onlookers(cluster));
      site.follow(
          line -> {
            feed.add(cluster.queue().nowNanos(), line);
            chronicle.onLine(cluster.queue().nowNanos(), line);
          });
      all.addAll(monitoring.onlookers(cluster));
      all.addAll(drill.onlookers(cluster));
      faultHistory.follow(cluster);
      effects.attach(cluster);
      messages.locateIn(cluster.guests());
      SceneRecorder recorder = new SceneRecorder(site.premises());
      scenes = recorder;
      all.add(recorder);
      LinkRecorder linkRecorder = new LinkRecorder(cluster.network(), site.premises());
      links = linkRecorder;
      all.add(linkRecorder);
      ConnectionWindow window = new ConnectionWindow(cluster.network(), site.premises());
      connections = window;
      all.add(window);
      return all;
    }

    @Override
    public boolean endsRun(long atNanos) {
      return endsWhenResolved && !commands.hasScheduled() && drill.endsRun(atNanos);
    }

    @Override
    public List<RuleGroup> ruleGroups() {
      return setup.rules().groups();
    }

    @Override
    public Optional<AlertingConfig> alerting() {
      return Optional.of(setup.alerting());
    }
  }

  private void onTraceEvent(long atNanos, TraceEvent event) {
    if (event instanceof FaultEvent fault) {
      faults.add(new TimedFaultEvent(atNanos, fault));
      feed.add(atNanos, fault);
    }
  }

  /** Makes this a drill, which ends once it is resolved or lost. */
  void endWhenResolved() {
    endsWhenResolved = true;
    drill.hideFaultsFrom(site);
    monitoring.addBackdrop();
  }

  /** The request that reproduces the run so far. */
  public RunRequest request() {
    return requestWith(commands.executed());
  }

  /** The request with the commands that have yet to run, for a replay that goes further. */
  public RunRequest plannedRequest() {
    return requestWith(commands.planned());
  }

  private RunRequest requestWith(List<TimedCommand> timed) {
    return new RunRequest(request.scenario(), request.seed(), timed, OptionalLong.of(nowNanos()));
  }

  public SandboxCommands commands() {
    return commands;
  }

  /** The zero-based indexes of the trainer's commands. */
  public List<Integer> injections() {
    return commands.injections();
  }

  /** The number of commands executed so far. */
  public int commandCount() {
    return run.performedCount();
  }

  /** Its rules, routing and profile. */
  public MonitoringSetup setup() {
    return setup;
  }

  /** The given routing, or the default of the model. */
  public Routing routing() {
    return routing;
  }

  /** The alerts and notifications up to a time, with the silences applied. */
  public AlertHistory alerts(ResponderActivity activity, long untilNanos) {
    return monitoring.alerts(
        routing, AlertHandling.of(activity).toSilences(monitoring.millisAt(0)), untilNanos);
  }

  /** The silences of the run's commands, or those that a frozen model has stored beside them. */
  public List<RunSilence> silences(ResponderActivity activity) {
    return activity.silences().isEmpty() ? run.silences() : activity.runSilences();
  }

  public Alertmanager alertmanager(ResponderActivity activity) {
    RunDates dates = new RunDates(monitoring.millisAt(0));
    return new RunAlertmanager(
        routing, silences(activity), dates, nowNanos(), SandboxSilences::request);
  }

  public long nowNanos() {
    return run.nowNanos();
  }

  public long endNanos() {
    return run.endNanos();
  }

  public boolean isOver() {
    return run.isFinished();
  }

  /**
   * Estimates the live heap of this run from counts. The result depends only on the history, and
   * takes time in proportion to the number of nodes.
   */
  public long estimatedBytes() {
    return fixedBytes
        + run.estimatedBytes()
        + feed.estimatedBytes()
        + faults.size() * MemoryEstimate.FAULT_EVENT_BYTES;
  }

  void advanceTo(long nanos) {
    commands.beforeAdvanceTo(nanos);
    run.advanceTo(nanos);
  }

  /** The faults and operator actions so far, in time order. For the trainer only. */
  public List<TimedFaultEvent> faults() {
    return List.copyOf(faults);
  }

  /**
   * The response to a command or its rejection; empty until there is one.
   *
   * @param index the command's zero-based index
   */
  public Optional<FaultEvent> responseTo(int index) {
    String id = Run.commandId(index);
    return faults.stream()
        .map(TimedFaultEvent::event)
        .filter(event -> event.entry().equals(id))
        .filter(
            event -> event instanceof FaultEvent.Answered || event instanceof FaultEvent.Refused)
        .reduce((first, last) -> last);
  }

  /** Whether virtual time stands still until the pace is changed. */
  public boolean isPaused() {
    return isPaused;
  }

  void setPaused(boolean isPaused) {
    this.isPaused = isPaused;
  }

  public SharedReplay<Review> review() {
    return review;
  }

  public SharedReplay<List<DrillScript.ShellLine>> referencePath() {
    return referencePath;
  }

  public ShellSessions shells() {
    return shells;
  }

  private Shell newShell(Supplier<ResponderActivity> activity) {
    Shell shell = new Shell(site, monitoring, checklists, at -> alerts(activity.get(), at));
    shell.connect(() -> alertmanager(activity.get()));
    return shell;
  }

  /** The notices for the on-call engineer so far. */
  public List<Notice> notices(ResponderActivity activity) {
    return Notice.all(
        alerts(activity, nowNanos()),
        routing,
        drill.callout(),
        site.premises().tickets().replies(),
        isOver() ? OptionalLong.of(nowNanos()) : OptionalLong.empty());
  }

  /** The checkpoint at the last whole second. */
  public Checkpoint checkpoint() {
    return checkpoint;
  }

  /** Records a change of speed for queries in wall time. */
  void recordSpeed(double speed, long wallMillis) {
    clock.anchor(wallMillis, monitoring.millisAt(nowNanos()), speed);
  }

  /** After a replay, records the wall time by which the run had reached its current time. */
  void rebaseClock(long wallMillis) {
    clock.rebase(wallMillis, monitoring.millisAt(nowNanos()));
  }

  /** The wall time at which the run reached a virtual time, in milliseconds since the epoch. */
  public long wallMillisOf(long virtualMillis) {
    return clock.toWall(virtualMillis);
  }

  FiringAlerts firingAlerts(String sandbox) {
    return FiringAlerts.of(sandbox, monitoring.rules(), clock);
  }

  /**
   * The monitoring system as a data source.
   *
   * @param usesVirtualClock whether queries use virtual time instead of wall time
   */
  public PrometheusApi prometheus(boolean usesVirtualClock) {
    return usesVirtualClock ? virtualClockApi : wallClockApi;
  }

  /** The server of an API for real clients, which is created on first use. */
  public RemoteApi.Server remote(RemoteApi api) {
    return remotes.computeIfAbsent(
        api.name(), name -> api.open(new Hosts(premises()), new ClientClock(clock)));
  }

  public DrillMonitor drill() {
    return drill;
  }

  public Checklists checklists() {
    return checklists;
  }

  public Monitoring monitoring() {
    return monitoring;
  }

  public EventFeed feed() {
    return feed;
  }

  void publishEvents() {
    feed.publish(isOver());
  }

  /** The current and past states of the cluster, for visualization. */
  public SceneRecorder scenes() {
    return Objects.requireNonNull(scenes);
  }

  /** A summary of the whole run. */
  public Chronicle chronicle() {
    return chronicle;
  }

  /** What the run does to its users. For the trainer only, until the run has ended. */
  public RunEffects effects() {
    return effects;
  }

  /** The faults and their durations. For the trainer only. */
  public FaultHistory faultHistory() {
    return faultHistory;
  }

  /** The most recently delivered messages. For the trainer only. */
  public MessageTap messages() {
    return messages;
  }

  /** The links that faults affect. For the trainer only. */
  public LinkRecorder links() {
    return Objects.requireNonNull(links);
  }

  /** Which machines talk to each other. Their numbers of messages are for the trainer only. */
  public ConnectionWindow connections() {
    return Objects.requireNonNull(connections);
  }

  public Premises premises() {
    return site.premises();
  }

  /** A snapshot of the operational tables. */
  public List<Table> tables() {
    return site.snapshots();
  }

  /** The virtual date, in nanoseconds since the Unix epoch. */
  public long dateNanos() {
    return site.nowNanos();
  }

  public List<StepState> steps() {
    return run.steps();
  }

  /** The report, once the run has ended. */
  public Optional<Report> report() {
    if (report == null && isOver()) {
      report = run.report();
    }
    return Optional.ofNullable(report);
  }

  @Override
  public void close() {
    feed.publish(true);
    run.close();
  }
}
