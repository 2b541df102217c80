package dev.skew.rehearse.scene;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.monitor.SiteRecorder;
import dev.skew.rehearse.run.Run;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.simulation.Onlooker;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.Simulation;
import dev.skew.testkit.Checkout;
import dev.skew.world.network.TouchedLink;
import dev.skew.world.topology.NodeId;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class SceneRecorderIT {

  private static final String SCENARIO =
      """
      name: cut
      duration: 2h
      topology: { nodes: [{ role: etcd, count: 3 }] }
      timeline:
        - { at: 10s, for: 20s, fault: chaos network partition --nodes etcd-0 }
      """;

  private static final String SERVICES =
      """
      name: services
      duration: 30s
      topology:
        nodes: [{ role: service, service: web, count: 2 }, { role: service, service: db }, { role: client }]
      services:
        default: { work: 2ms }
        graph: [{ name: web }, { name: db }]
        edges: [{ from: web, to: db, timeout: 100ms, retry: { attempts: 1 } }]
      workloads:
        - { name: users, target: services, open: { rate: 50/s }, requests: { retries: 0 } }
      timeline:
        - { at: 15s, for: 15s, fault: chaos node pause --nodes db-0 }
      """;

  /** A run with its recorders. */
  private static final class RecordedRun implements RunListener {

    private final SiteRecorder site;
    private @Nullable SceneRecorder scenes;
    private @Nullable LinkRecorder links;
    final Run run;

    RecordedRun() throws ScenarioException {
      this(SCENARIO);
    }

    RecordedRun(String scenario) throws ScenarioException {
      RunRequest request = RunRequest.of(ScenarioReader.read("test.yaml", scenario), 1);
      site = new SiteRecorder(request.scenario());
      run = Run.begin(request, this);
    }

    @Override
    public List<Onlooker> onlookers(Cluster cluster) {
      List<Onlooker> all = new ArrayList<>(site.onlookers(cluster));
      scenes = new SceneRecorder(site.premises());
      links = new LinkRecorder(cluster.network(), site.premises());
      all.addAll(List.of(scenes, links));
      return all;
    }

    SceneRecorder scenes() {
      return Objects.requireNonNull(scenes);
    }

    LinkRecorder links() {
      return Objects.requireNonNull(links);
    }
  }

  @Test
  void recordsEachMembersViewOfItsPeers() throws ScenarioException {
    RecordedRun recorded = new RecordedRun();
    recorded.run.advanceTo(25 * SimTime.SECOND);
    recorded.run.advanceTo(60 * SimTime.SECOND);

    Scene then = recorded.scenes().at(25 * SimTime.SECOND + 1);
    assertThat(then.atNanos()).isEqualTo(25 * SimTime.SECOND);
    assertThat(missingPeers(then)).containsExactly("[etcd-1, etcd-2]", "[etcd-0]", "[etcd-0]");
    assertThat(missingPeers(recorded.scenes().now())).containsExactly("[]", "[]", "[]");
    recorded.run.close();
  }

  @Test
  void recordsLinksAffectedByFaults() throws ScenarioException {
    RecordedRun recorded = new RecordedRun();
    recorded.run.advanceTo(60 * SimTime.SECOND);

    assertThat(recorded.links().at(9 * SimTime.SECOND)).isEmpty();
    assertThat(recorded.links().at(25 * SimTime.SECOND)).hasSize(4).allMatch(TouchedLink::isCut);
    assertThat(recorded.links().at(31 * SimTime.SECOND)).isEmpty();
    assertThat(recorded.links().now()).isEmpty();
    recorded.run.close();
  }

  @Test
  void recordsTheCallsOfEachEdgeWithoutChangingTheRun() throws ScenarioException {
    RecordedRun recorded = new RecordedRun(SERVICES);
    recorded.run.advanceTo(30 * SimTime.SECOND);

    List<TrafficGraph.Flow> healthy = recorded.scenes().at(14 * SimTime.SECOND).traffic().flows();
    assertThat(healthy)
        .extracting(flow -> flow.edge().from() + " " + flow.edge().to())
        .containsExactly("(users) web", "web db");
    assertThat(healthy)
        .allSatisfy(
            flow -> {
              assertThat(flow.perSecond()).isBetween(40.0, 60.0);
              assertThat(flow.errorRatio()).isZero();
            });
    List<TrafficGraph.Flow> failing = recorded.scenes().at(29 * SimTime.SECOND).traffic().flows();
    assertThat(failing).extracting(TrafficGraph.Flow::errorRatio).containsOnly(1.0);
    assertThat(failing.get(1).meanSeconds()).as("the timeout").isBetween(0.099, 0.101);
    assertThat(recorded.run.report().traceHash())
        .isEqualTo(
            new Simulation()
                .run(
                    RunRequest.of(ScenarioReader.read("test.yaml", SERVICES), 1),
                    new RunListener() {})
                .traceHash());
    recorded.run.close();
  }

  @Test
  void drawsEachKindWithTheRealRateOfSampledTraffic() throws IOException, ScenarioException {
    RecordedRun recorded =
        new RecordedRun(Files.readString(Checkout.testResource("application.yaml")));
    recorded.run.advanceTo(20 * SimTime.SECOND);

    TrafficGraph graph = recorded.scenes().now().traffic();

    assertThat(graph.components())
        .extracting(TrafficCounters.Component::kind)
        .containsExactly(
            "users", "ingress", "service", "service", "cache", "queue", "prober", "data-store");
    assertThat(graph.flows().get(0).perSecond()).isBetween(150.0, 250.0);
    recorded.run.close();
  }

  @Test
  void aServiceInPodsShowsThoseThatWereReadyAndTheirMachines()
      throws IOException, ScenarioException {
    RecordedRun recorded =
        new RecordedRun(
            Files.readString(Checkout.testResource("kubernetes-objects.yaml"))
                + "timeline: [{ at: 10s, fault: chaos node crash --nodes kubernetes-1 }]");
    recorded.run.advanceTo(90 * SimTime.SECOND);

    TrafficCounters.Component before =
        recorded.scenes().at(5 * SimTime.SECOND).traffic().components().get(1);
    TrafficCounters.Component after = recorded.scenes().now().traffic().components().get(1);

    assertThat(before.nodes())
        .extracting(NodeId::name)
        .containsExactlyInAnyOrder("kubernetes-0", "kubernetes-1");
    assertThat(before.pods()).contains(new TrafficCounters.Pods(2, 2));
    assertThat(after.pods()).contains(new TrafficCounters.Pods(1, 2));
    recorded.run.close();
  }

  private static List<String> missingPeers(Scene scene) {
    return scene.nodes().stream().map(node -> node.missingPeers().toString()).toList();
  }

  @Test
  void downsamplesLongRuns() throws ScenarioException {
    RecordedRun recorded = new RecordedRun();
    recorded.run.advanceTo(120 * SimTime.MINUTE);
    Scene then = recorded.scenes().at(3_601 * SimTime.SECOND);
    assertThat(then.atNanos())
        .isGreaterThan(3_590 * SimTime.SECOND)
        .isLessThanOrEqualTo(3_601 * SimTime.SECOND);
    assertThat(recorded.scenes().at(0).atNanos()).isLessThan(10 * SimTime.SECOND);
    recorded.run.close();
  }
}
