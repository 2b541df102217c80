package dev.skew.system.kubernetes.fault;

import dev.skew.kernel.SimTime;
import dev.skew.kernel.text.BundledText;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.simulation.Onlooker;
import dev.skew.rehearse.simulation.RecoveryCheck;
import dev.skew.rehearse.simulation.RecoveryProblem;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.Simulation;
import dev.skew.rehearse.simulation.TestScenarios;
import dev.skew.rehearse.simulation.TimedCommand;
import dev.skew.system.kubernetes.api.ApiObject;
import dev.skew.system.kubernetes.cluster.KubernetesCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * A run of a cluster with workloads of every kind.
 *
 * @param problems the problems of its recovery check, by second
 */
record WatchedCluster(Report report, Cluster cluster, List<List<String>> problems) {
  static final String TOPOLOGY =
      BundledText.read(WatchedCluster.class, "/kubernetes-workloads.yaml");

  static String scenario(String duration, String timeline) {
    return "name: test\nduration: %s\n%s\ntimeline: %s\n"
        .formatted(duration, TOPOLOGY, timeline.isEmpty() ? "[]" : "\n" + timeline);
  }

  static WatchedCluster run(int seconds, TimedCommand... commands) {
    List<List<String>> problems = new ArrayList<>(List.of(List.of()));
    List<Cluster> built = new ArrayList<>();
    RunListener listener =
        new RunListener() {
          @Override
          public List<Onlooker> onlookers(Cluster cluster) {
            built.add(cluster);
            return List.of(
                sampler(
                    cluster.find(KubernetesCluster.class).orElseThrow().recoveryCheck(), problems));
          }
        };
    Scenario scenario = TestScenarios.read(scenario(seconds + "s", ""));
    Report report =
        new Simulation()
            .run(new RunRequest(scenario, 1, List.of(commands), OptionalLong.empty()), listener);
    return new WatchedCluster(report, built.get(0), problems);
  }

  private static Onlooker sampler(RecoveryCheck check, List<List<String>> problems) {
    return new Onlooker() {
      @Override
      public long nextNanos() {
        return problems.size() * SimTime.SECOND;
      }

      @Override
      public void look(long atNanos) {
        problems.add(check.problems(atNanos).stream().map(RecoveryProblem::text).toList());
      }
    };
  }

  KubernetesCluster kubernetes() {
    return cluster.find(KubernetesCluster.class).orElseThrow();
  }

  ApiObject<?> object(String name) {
    return kubernetes().api().get(kubernetes().settings().resolve(KubeActions.object(name)));
  }

  /** The problems that remain at the end, and the faults that are still active. */
  List<String> remaining() {
    return Stream.concat(
            problems.get(problems.size() - 1).stream(),
            cluster.injections().stream().map(Object::toString))
        .toList();
  }

  List<String> timeline() {
    return TestScenarios.texts(report);
  }
}
