package dev.skew.rehearse.scene;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.SimTime;
import dev.skew.kernel.TraceListener;
import dev.skew.rehearse.monitor.SiteRecorder;
import dev.skew.rehearse.run.Run;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.scene.ConnectionWindow.Connection;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.simulation.Onlooker;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.Simulation;
import dev.skew.world.network.NetworkEvent.MessageDelivered;
import dev.skew.world.network.NetworkEvent.MessageDropped;
import dev.skew.world.topology.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks what the picture of a cluster shows against the trace of the run. */
class PictureFactsIT {

  private static final String SCENARIO =
      """
      name: picture
      duration: 16s
      topology: { nodes: [{ role: etcd, count: 3 }, { role: store, count: 3 }, { role: client }] }
      workloads:
        - { name: config, target: consensus, open: { rate: 5/s }, mix: { write: 1 } }
        - { name: carts, target: store, open: { rate: 5/s }, mix: { write: 1 } }
      timeline:
        - { at: 5s, fault: %s }
      """;

  private static final List<String> FAULTS =
      List.of(
          "chaos network partition --nodes minority",
          "chaos network loss --probability 30% --nodes 2",
          "chaos node crash --kind kill --nodes 2");

  /** A message of the trace, named by its link and its fate. */
  private record Fate(String name, long atNanos) {}

  private static final class WatchedRun implements RunListener {
    final List<Fate> fates = new ArrayList<>();
    final RunRequest request;
    final Run run;
    private final SiteRecorder site;
    private @Nullable ConnectionWindow window;
    private @Nullable SceneRecorder scenes;
    private @Nullable LinkRecorder links;

    WatchedRun(String fault, long seed) throws ScenarioException {
      request = RunRequest.of(ScenarioReader.read("test.yaml", SCENARIO.formatted(fault)), seed);
      site = new SiteRecorder(request.scenario());
      run = Run.begin(request, this);
    }

    @Override
    public List<Onlooker> onlookers(Cluster cluster) {
      List<Onlooker> all = new ArrayList<>(site.onlookers(cluster));
      window = new ConnectionWindow(cluster.network(), site.premises());
      scenes = new SceneRecorder(site.premises());
      links = new LinkRecorder(cluster.network(), site.premises());
      all.addAll(List.of(window, scenes, links));
      return all;
    }

    @Override
    public Optional<TraceListener> traceListener() {
      return Optional.of(
          (atNanos, event) -> {
            if (event instanceof MessageDelivered each && !each.from().equals(each.to())) {
              fates.add(new Fate(name(each.from(), each.to(), "delivered"), atNanos));
            } else if (event instanceof MessageDropped each && !each.from().equals(each.to())) {
              fates.add(new Fate(name(each.from(), each.to(), "dropped"), atNanos));
            }
          });
    }

    ConnectionWindow window() {
      return Objects.requireNonNull(window);
    }

    SceneRecorder scenes() {
      return Objects.requireNonNull(scenes);
    }

    boolean isFaulty(Connection connection) {
      return Objects.requireNonNull(links).now().stream()
          .anyMatch(
              each -> each.from().equals(connection.from()) && each.to().equals(connection.to()));
    }
  }

  private static String name(NodeId from, NodeId to, String fate) {
    return from + " to " + to + " " + fate;
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5, 6})
  void connectionsCountTheMessagesOfTheTraceAndLoseOnlyOnFaultyLinks(int seed)
      throws ScenarioException {
    WatchedRun watched = new WatchedRun(FAULTS.get(seed % FAULTS.size()), seed);
    Random random = new Random(seed);
    long failures = 0;
    for (long second = 4; second < 16; second += 2) {
      long nowNanos = second * SimTime.SECOND + random.nextLong(2 * SimTime.SECOND);
      watched.run.advanceTo(nowNanos);
      List<Connection> connections = watched.window().now();

      Map<String, Long> traced = new TreeMap<>();
      watched.fates.stream()
          .filter(each -> each.atNanos() > nowNanos - watched.window().windowNanos())
          .forEach(each -> traced.merge(each.name(), 1L, Long::sum));
      assertThat(countsOf(connections)).isEqualTo(traced);
      assertThat(connections).allMatch(each -> each.lostPackets() == 0 || watched.isFaulty(each));
      failures += connections.stream().mapToLong(each -> each.dropped() + each.lostPackets()).sum();
    }
    watched.run.advanceTo(watched.run.endNanos());

    assertThat(failures).as("messages and packets that the fault has cost").isPositive();
    assertThat(watched.run.report().traceHash())
        .isEqualTo(new Simulation().run(watched.request, new RunListener() {}).traceHash());
    watched.run.close();
  }

  private static Map<String, Long> countsOf(List<Connection> connections) {
    Map<String, Long> counts = new TreeMap<>();
    for (Connection each : connections) {
      counts.put(name(each.from(), each.to(), "delivered"), each.delivered());
      counts.put(name(each.from(), each.to(), "dropped"), each.dropped());
    }
    counts.values().removeIf(count -> count == 0);
    return counts;
  }

  @Test
  void serversAreBootingAndNotDownBeforeTheFirstEvent() throws ScenarioException {
    WatchedRun watched = new WatchedRun(FAULTS.get(0), 1);

    assertThat(watched.scenes().now().nodes())
        .extracting(SceneNode::status)
        .containsOnly("booting");
    watched.run.close();
  }

  @Test
  void aDeadLeaderIsRememberedAfterTheNextElectionAndADeadFollowerIsNot() throws ScenarioException {
    for (String victim : List.of("leader", "follower")) {
      WatchedRun watched = new WatchedRun("chaos node crash --nodes " + victim, 1);
      watched.run.advanceTo(15 * SimTime.SECOND);
      Scene before = watched.scenes().at(4 * SimTime.SECOND);
      List<SceneNode> leaders = before.nodes().stream().filter(SceneNode::isLeading).toList();

      assertThat(leaders).hasSize(1);
      assertThat(watched.scenes().silentLeaders(before)).isEmpty();
      assertThat(watched.scenes().silentLeaders(watched.scenes().now()))
          .extracting(SceneNode::id)
          .isEqualTo(victim.equals("leader") ? List.of(leaders.get(0).id()) : List.of());
      watched.run.close();
    }
  }
}
