import dev.skew.kernel.EventQueue;
import dev.skew.kernel.RandomSource;
import dev.skew.kernel.Seed;
import dev.skew.kernel.SimTime;
import dev.skew.kernel.Trace;
import dev.skew.kernel.TraceEvent;
import dev.skew.kernel.TraceFields;
import dev.skew.kernel.TraceListener;
import dev.skew.kernel.pekko.VirtualActorSystem;
import dev.skew.observe.promql.Mode;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.observe.promql.PromqlOptions;
import dev.skew.observe.promql.PromqlResult;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Samples;
import dev.skew.observe.telemetry.Series;
import dev.skew.observe.telemetry.SeriesSource;
import dev.skew.rehearse.scenario.Expectation;
import dev.skew.rehearse.scenario.Expectation.Probe;
import dev.skew.rehearse.scenario.Labelled;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.scenario.Topology;
import dev.skew.rehearse.scenario.Workload;
import dev.skew.rehearse.simulation.Checkpoint;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.simulation.Onlooker;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.Simulation;
import dev.skew.rehearse.simulation.SimulationRunner;
import dev.skew.rehearse.simulation.TimedCommand;
import dev.skew.world.fault.DeployFault;
import dev.skew.world.fault.Fault;
import dev.skew.world.fault.FaultScript;
import dev.skew.world.fault.Mitigation;
import dev.skew.world.fault.NetworkFault;
import dev.skew.world.fault.NodeFault;
import dev.skew.world.fault.QuarantineAct;
import dev.skew.world.fault.RaftAct;
import dev.skew.world.fault.ReplicationFault;
import dev.skew.world.fault.RunbookAct;
import dev.skew.world.fault.ServiceFault;
import dev.skew.world.fault.TimeFault;
import dev.skew.world.fault.TimelineEntry;
import dev.skew.world.node.NodeActor;
import dev.skew.world.raft.Configuration;
import dev.skew.world.raft.RaftCore;
import dev.skew.world.raft.RaftEffect;
import dev.skew.world.raft.RaftInput;
import dev.skew.world.raft.RaftSettings;
import dev.skew.world.raft.RaftState;
import dev.skew.world.raft.RaftStep;
import dev.skew.world.topology.NodeId;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * A program written for release 46efa10e. It prints only what does not depend on the model version.
 * Do not edit it: program.jar holds its classes, and output.txt what it printed on that release.
 */
public final class UserProgram implements Function<String, List<String>> {

  private final List<String> lines = new ArrayList<>();

  public static void main(String[] args) throws Exception {
    new UserProgram().apply(Files.readString(Path.of(args[0]))).forEach(System.out::println);
  }

  @Override
  public List<String> apply(String yaml) {
    Scenario scenario;
    try {
      scenario = ScenarioReader.read("scenario.yaml", yaml);
    } catch (ScenarioException e) {
      throw new IllegalArgumentException(e);
    }
    inspect(scenario);
    inspect(scenario.machinery());
    Scenario rebuilt = rebuild(scenario);
    Watcher watcher = new Watcher(rebuilt);
    SimulationRunner runner = new Simulation();
    Report report = runner.run(request(rebuilt), watcher);
    read(report, watcher);
    Report again = runner.run(request(rebuilt), new Watcher(rebuilt));
    print("repeatable", again.traceHash().equals(report.traceHash()));
    query(watcher);
    electAlone();
    useKernel();
    return lines;
  }

  private void print(Object... values) {
    lines.add(String.join(" ", Arrays.stream(values).map(String::valueOf).toList()));
  }

  private void inspect(Scenario scenario) {
    print("scenario", scenario.name(), scenario.duration());
    for (Topology.Node node : scenario.topology().nodes()) {
      String purpose =
          switch (node.role()) {
            case ETCD -> "coordinates";
            case STORE, MYSQL -> "stores";
            case SERVICE -> "serves";
            case CLIENT -> "asks";
          };
      print("node", node.id().name(), node.role().label(), purpose);
    }
    for (Workload workload : scenario.workloads()) {
      Workload.Target target = workload.target();
      int servers = scenario.topology().ofRole(target.role()).size();
      print("workload", workload.name(), target.label(), servers, target.reads());
      print(
          "  load", workload.arrival().sessions(), workload.mix().total(), workload.keys().count());
    }
    print("target of carts", scenario.targetOf("carts"));
    for (TimelineEntry entry : scenario.timeline()) {
      for (FaultScript.Step step : entry.script().steps()) {
        String layer = step.command().fault().accept(new Layer());
        print("fault", entry.id(), entry.window().from(), layer);
      }
    }
    for (Expectation expectation : scenario.expect()) {
      if (expectation.probe() instanceof Probe.OfMeasure probe) {
        Labelled comparator = probe.condition().comparator();
        print("expect", probe.measure(), probe.measure().label(), comparator.label());
      } else if (expectation.probe() instanceof Probe.OfInvariant probe) {
        print("expect", probe.invariant().label(), probe.verdict().label());
      } else if (expectation.probe() instanceof Probe.OfMetric probe) {
        print("expect", probe.expression(), probe.condition().holds(1));
      }
    }
  }

  private void inspect(Scenario.Machinery machinery) {
    print("etcd", machinery.consensus().election(), machinery.consensus().heartbeatTicks());
    print("store", machinery.store().keyspaces().get(0).name(), machinery.store().vnodes());
    print("mysql", machinery.replication().heartbeat(), machinery.replication().autoPosition());
    print("services", machinery.services().serviceNames(), machinery.services().edgeNames());
    print("links", machinery.links().isUniform());
  }

  /** A shorter variant with another name, built from the parts of the scenario. */
  private Scenario rebuild(Scenario old) {
    List<Topology.Node> nodes =
        old.topology().nodes().stream()
            .map(n -> new Topology.Node(n.id(), n.role(), n.region(), n.version(), n.spare()))
            .toList();
    List<Workload> workloads = old.workloads().stream().map(UserProgram::copy).toList();
    List<TimelineEntry> timeline =
        old.timeline().stream()
            .map(e -> new TimelineEntry(e.id(), e.window(), e.repeat(), e.script(), e.comment()))
            .toList();
    List<Expectation> expect = old.expect().stream().map(UserProgram::copy).toList();
    Scenario.Machinery m = old.machinery();
    Scenario.Machinery machinery =
        new Scenario.Machinery(
            m.consensus(),
            m.store(),
            m.replication(),
            m.clocks(),
            m.links(),
            m.nodes(),
            m.services());
    print("equal nodes", nodes.equals(old.topology().nodes()));
    print("equal workloads", workloads.equals(old.workloads()));
    print("equal timeline", timeline.equals(old.timeline()));
    print("equal expectations", expect.equals(old.expect()));
    print("equal machinery", machinery.equals(m));
    return new Scenario(
        "short-" + old.name(),
        old.description(),
        old.teaches(),
        old.start(),
        Duration.ofSeconds(18),
        new Topology(old.topology().regions(), nodes),
        machinery,
        workloads,
        timeline,
        old.remedies(),
        expect,
        old.drill());
  }

  private static Workload copy(Workload w) {
    return new Workload(
        w.name(),
        w.target(),
        w.region(),
        w.arrival(),
        w.keys(),
        w.mix(),
        w.carryContext(),
        w.waitForPosition(),
        w.route(),
        w.requests(),
        w.start(),
        w.stop());
  }

  private static Expectation copy(Expectation e) {
    Probe probe =
        e.probe() instanceof Probe.OfMeasure p
            ? new Probe.OfMeasure(p.measure(), p.condition())
            : e.probe();
    return new Expectation(probe, e.span(), e.seeds(), e.workload(), e.comment());
  }

  private static RunRequest request(Scenario scenario) {
    TimedCommand crash =
        new TimedCommand(13_500 * SimTime.MILLISECOND, "chaos node crash --nodes store-2");
    return new RunRequest(scenario, 7, List.of(crash), OptionalLong.empty());
  }

  private void read(Report report, Watcher watcher) {
    print("report", report.scenario(), report.seed(), report.verdict(), report.virtualNanos());
    print("violations", report.violationCount(), report.violations().size());
    for (Report.ExpectationResult result : report.expectations()) {
      print("result", result.met(), result.scope().label(), result.failsTheRun());
    }
    print(
        "faults", report.timeline().stream().filter(e -> e.level() == Report.Level.FAULT).count());
    print("request-success measured", report.measures().containsKey("request-success"));
    print("checkpoints", watcher.checkpoints);
    print("store machines", watcher.machines.size());
    print("traced", watcher.traced > 0 && watcher.traced <= report.events());
    Report copy =
        new Report(
            report.scenario(),
            report.seed(),
            report.verdict(),
            report.traceHash(),
            report.virtualNanos(),
            report.events(),
            report.queueEvents(),
            List.of(new Report.ExpectationResult("mine", false, "", Report.Scope.EVERY_SEED)),
            report.violationCount(),
            report.violations(),
            report.criteria(),
            report.measures(),
            report.timeline());
    print("copied report", copy.scenario(), copy.expectations().get(0).failsTheRun());
  }

  private void query(Watcher watcher) {
    SeriesSource source =
        (matchers, from, to) ->
            watcher.series.stream()
                .filter(each -> matchers.stream().allMatch(m -> m.matches(each.labels())))
                .map(Series.class::cast)
                .toList();
    PromqlEngine engine = new PromqlEngine(PromqlOptions.of(Mode.V3));
    PromqlResult down = engine.instant(engine.parse("min_over_time(up[1m]) == 0"), source, 17_000);
    for (PromqlResult.Sample sample : ((PromqlResult.Vector) down).samples()) {
      print("was down", sample.labels().get("node"));
    }
    PromqlResult.Matrix up = engine.range(engine.parse("sum(up)"), source, 12_000, 16_000, 2_000);
    Samples samples = up.series().get(0).samples();
    for (int i = 0; i < samples.size(); i++) {
      print("up", samples.millisAt(i), samples.valueAt(i));
    }
    print("formatted", PromqlEngine.format(engine.parse("sum  by(node)(rate(x[5m]))")));
  }

  private void electAlone() {
    NodeId self = new NodeId(0, "solo");
    Configuration group = Configuration.ofVoters(List.of(self));
    RaftState state = RaftState.bootstrap(RaftSettings.ETCD, self, group, new Seed(1).random());
    RaftStep step = RaftCore.step(state, new RaftInput.Campaign());
    boolean persists = step.effects().stream().anyMatch(RaftEffect.Persist.class::isInstance);
    print("raft", step.state().role(), step.state().term(), persists);
  }

  private void useKernel() {
    EventQueue queue = new EventQueue();
    Trace trace = new Trace(queue);
    RandomSource random = new Seed(42).fork("demo", "bell").random();
    for (int i = 0; i < 3; i++) {
      queue.schedule(
          random.nextLong(SimTime.SECOND), bell -> trace.record((Bell) bell), new Bell(i));
    }
    trace.listen((atNanos, event) -> print("kernel", atNanos, event));
    while (queue.runNext()) {}
    print("kernel hash", trace.eventCount(), trace.hash());
    try (VirtualActorSystem actors = VirtualActorSystem.create(queue, trace, "demo")) {
      ActorRef<String> listener =
          actors.spawn(
              Behaviors.receiveMessage(
                  (String message) -> {
                    print("actor", message, actors.nowNanos());
                    return Behaviors.<String>same();
                  }),
              "listener");
      actors.schedule(SimTime.MINUTE, actors.target(listener), "hello");
      actors.runUntil(2 * SimTime.MINUTE);
    }
  }

  private record Bell(int number) implements TraceEvent {
    @Override
    public String kind() {
      return "bell";
    }

    @Override
    public void describe(TraceFields fields) {
      fields.put("number", number);
    }
  }

  private record Up(NodeId node, Labels labels, Samples samples) implements Series {
    @Override
    public void read(long fromMillis, long toMillis, Samples into) {
      for (int i = 0; i < samples.size(); i++) {
        if (samples.millisAt(i) >= fromMillis && samples.millisAt(i) <= toMillis) {
          into.add(samples.millisAt(i), samples.valueAt(i));
        }
      }
    }
  }

  /** Samples every second which stores are up. */
  private static final class Watcher implements RunListener {
    final List<Up> series = new ArrayList<>();
    final Set<ActorRef<NodeActor.Command>> machines = new HashSet<>();
    int checkpoints;
    long traced;

    Watcher(Scenario scenario) {
      for (Topology.Node node : scenario.topology().ofRole(Topology.Role.STORE)) {
        Labels labels = Labels.of(Labels.NAME, "up", "node", node.id().name());
        series.add(new Up(node.id(), labels, new Samples()));
      }
    }

    @Override
    public void onCheckpoint(Checkpoint checkpoint) {
      checkpoints++;
    }

    @Override
    public Optional<TraceListener> traceListener() {
      return Optional.of((atNanos, event) -> traced++);
    }

    @Override
    public List<Onlooker> onlookers(Cluster cluster) {
      series.forEach(up -> machines.add(cluster.machine(up.node())));
      return List.of(
          new Onlooker() {
            private long next = SimTime.SECOND;

            @Override
            public long nextNanos() {
              return next;
            }

            @Override
            public void look(long atNanos) {
              for (Up up : series) {
                up.samples().add(atNanos / SimTime.MILLISECOND, cluster.isUp(up.node()) ? 1 : 0);
              }

              next += SimTime.SECOND;
            }
          });
    }
  }

  private static final class Layer implements Fault.Handler<String> {
    @Override
    public String onNetwork(NetworkFault fault) {
      return fault instanceof NetworkFault.Delay ? "network delay" : "network";
    }

    @Override
    public String onNode(NodeFault fault) {
      return "node";
    }

    @Override
    public String onTime(TimeFault fault) {
      return "time";
    }

    @Override
    public String onReplication(ReplicationFault fault) {
      return "replication";
    }

    @Override
    public String onService(ServiceFault fault) {
      return "service";
    }

    @Override
    public String onRaft(RaftAct fault) {
      return "raft";
    }

    @Override
    public String onRunbook(RunbookAct fault) {
      return "runbook";
    }

    @Override
    public String onDeploy(DeployFault fault) {
      return "deploy";
    }

    @Override
    public String onMitigation(Mitigation fault) {
      return "mitigation";
    }

    @Override
    public String onQuarantine(QuarantineAct fault) {
      return "quarantine";
    }

    @Override
    public String onWorkload(Fault.Workload fault) {
      return "workload";
    }

    @Override
    public String onClear(Fault.Clear fault) {
      return "clear";
    }
  }
}
