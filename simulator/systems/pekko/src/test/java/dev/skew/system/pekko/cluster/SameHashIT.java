package dev.skew.system.pekko.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.skew.kernel.TraceJson;
import dev.skew.kernel.TraceListener;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.simulation.AlertingConfig;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.Simulation;
import dev.skew.system.pekko.TestCode;
import dev.skew.testkit.Soak;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A seed gives one hash in a fresh or a used JVM, watched or not, and on each JDK. */
class SameHashIT {

  private static final String SCENARIO =
      """
      name: same-hash
      duration: %ds
      topology: { nodes: [{ role: pekko, count: %d }, { role: client }] }
      pekko:
        guardian: example.nodes.Registers::eventSourced
        adapter: example.nodes.Registers
        config: example/nodes/cluster.conf
        settings: { pekko.cluster.split-brain-resolver.stable-after: 5s }
      workloads:
        - { name: users, target: pekko, open: { rate: 5/s }, keys: { count: 10 }, mix: { write: 1, linearizable: 1 }, start: 5s }
      timeline:
        - { at: 9s, for: 10s, fault: chaos network loss --probability 10%% --nodes pekko-1 }
        - { at: 10s, for: 18s, fault: chaos network partition --nodes pekko-0 }
        - { at: 12s, fault: chaos time jump --by 1h --nodes pekko-2 }
        - { at: 30s, for: 1s, fault: chaos node crash --nodes pekko-2 }
      """;

  private static final long SEED = 7;

  @Test
  void watchingAndEarlierRunsChangeNothing() throws ScenarioException {
    RunRequest request = request(/* isLarge= */ false, SEED);
    String first = hashOf(request, /* isWatched= */ false);

    String ofOtherSeed = hashOf(request(/* isLarge= */ false, SEED + 1), /* isWatched= */ false);

    assertThat(ofOtherSeed).isNotEqualTo(first);
    assertThat(hashOf(request, /* isWatched= */ true)).isEqualTo(first);
  }

  @Test
  void aFreshJvmOfJdk25GivesTheSameHash() throws Exception {
    assertThat(hashesInNewJvm(jdk25(), "small", 1, /* startsWatched= */ false))
        .containsExactly(hashOf(request(/* isLarge= */ false, SEED), /* isWatched= */ false));
  }

  @Test
  @Tag("soak")
  @Tag(Soak.LONG)
  void twentyRunsOfFiveNodesGiveOneHash() throws Exception {
    List<String> hashes = new ArrayList<>();
    for (String home : List.of(System.getProperty("java.home"), jdk25())) {
      hashes.addAll(hashesInNewJvm(home, "large", 5, /* startsWatched= */ false));
      hashes.addAll(hashesInNewJvm(home, "large", 5, /* startsWatched= */ true));
    }

    assertThat(hashes).hasSize(20).containsOnly(hashes.get(0));
  }

  /** Prints the hashes of some runs. Every second one is watched, and follows another seed. */
  public static void main(String[] arguments) throws ScenarioException {
    boolean isLarge = arguments[0].equals("large");
    boolean isWatched = Boolean.parseBoolean(arguments[2]);
    for (int run = 0; run < Integer.parseInt(arguments[1]); run++) {
      if (run % 2 == 1) {
        hashOf(request(/* isLarge= */ false, SEED + run), isWatched);
      }
      System.out.println("hash " + hashOf(request(isLarge, SEED), isWatched));
      isWatched = !isWatched;
    }
  }

  private static String jdk25() {
    String home = System.getenv("JAVA25_HOME");
    assumeTrue(home != null, "JAVA25_HOME is not set, so hashes are not compared between JDKs");
    return home;
  }

  private static List<String> hashesInNewJvm(
      String javaHome, String size, int runs, boolean startsWatched)
      throws IOException, InterruptedException {
    Process child =
        new ProcessBuilder(
                Path.of(javaHome, "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"),
                SameHashIT.class.getName(),
                size,
                Integer.toString(runs),
                Boolean.toString(startsWatched))
            .redirectErrorStream(true)
            .start();
    String output = new String(child.getInputStream().readAllBytes(), UTF_8);
    assertThat(child.waitFor()).as(output).isZero();
    return output
        .lines()
        .filter(line -> line.startsWith("hash "))
        .map(l -> l.substring(5))
        .toList();
  }

  private static RunRequest request(boolean isLarge, long seed) throws ScenarioException {
    TestCode.install();
    String text = isLarge ? SCENARIO.formatted(70, 5) : SCENARIO.formatted(36, 3);
    return RunRequest.of(ScenarioReader.read("same-hash.yaml", text), seed);
  }

  /** A watched run is scraped, has its alerts evaluated, and has every event read. */
  private static String hashOf(RunRequest request, boolean isWatched) {
    RunListener watcher =
        new RunListener() {
          @Override
          public Optional<AlertingConfig> alerting() {
            return Optional.of(AlertingConfig.of(request.scenario().builtInRules()));
          }

          @Override
          public Optional<TraceListener> traceListener() {
            TraceJson json = new TraceJson();
            return Optional.of((atNanos, event) -> assertThat(json.fieldsOf(event)).isNotNull());
          }
        };
    return new Simulation().run(request, isWatched ? watcher : RunListener.NONE).traceHash();
  }
}
