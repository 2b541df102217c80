package dev.skew.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.scenario.Model;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Frozen models give the trace hashes, series and drill scores of their release. They run in a
 * separate JVM, which is JDK 25 if {@code JAVA25_HOME} is set. The pins come from JDK 17.
 *
 * <p>{@code -Dskew.frozen=REGEX} selects among all pins, by lines such as {@code 2 drill-scores
 * course/primary-down.yaml 1 ...}.
 */
@Order(1) // The longest test starts first, so that the others run in parallel with it.
class FrozenModelsIT {

  /** The pins that run outside the soak profile: short ones that cover every subsystem. */
  private static final List<String> QUICK =
      List.of(
          "[12] trace-hashes commands/",
          ". shared-files ",
          "1 trace-hashes scenarios/double-vote.yaml 42",
          "1 trace-hashes scenarios/(debt/carts|fidelity/packet-loss-10).yaml 42",
          "2 series commands/etcd-members",
          "2 trace-hashes scenarios/time/falseticker.yaml",
          "2 trace-hashes scenarios/(hosts/memory-leak|kubernetes/node-lost).yaml",
          "2 trace-hashes scenarios/(mysql/binlog-fills-disk|store/deleted-rows-return).yaml",
          "2 drill-scores course/member-down.yaml 3 plays/",
          "3 trace-hashes commands/(mysql-failover|postgres-failover).yaml 1",
          "3 series commands/kubernetes-workloads",
          "4 trace-hashes commands/(sampled-(mysql|store)|runtimes|cassandra|chrony|absent-systems).yaml 1",
          "4 series commands/sampled-services",
          "5 trace-hashes commands/(etcd-recovery|leader-key-overwritten|process-limits).yaml 1",
          "6 trace-hashes commands/.*.yaml 1",
          "6 series commands/proxy-refusals",
          "6 drill-scores course/replicas-disagree.yaml 1 plays/erase-everything");

  @Test
  void frozenModelsGiveTheResultsOfTheirRelease(@TempDir Path directory) throws Exception {
    Pattern selection = selection();
    List<String> pinned = pins().stream().filter(selection.asPredicate()).toList();
    Path input = Files.write(directory.resolve("pinned"), pinned);
    Path output = directory.resolve("actual");
    Path log = directory.resolve("log");

    Process child =
        new ProcessBuilder(command(input, output))
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    try {
      assertThat(child.waitFor()).as(Files.readString(log)).isZero();
    } finally {
      child.destroy();
    }

    List<String> actual = Files.readAllLines(output);
    assertThat(actual).isNotEmpty().hasSameSizeAs(pinned);
    assertThat(
            IntStream.range(0, pinned.size())
                .filter(i -> !pinned.get(i).equals(actual.get(i)))
                .mapToObj(i -> "\nreleased: " + pinned.get(i) + "\nnow:      " + actual.get(i)))
        .as("results that differ from the release; put the change behind a setting in Model")
        .isEmpty();
  }

  @Test
  void everyQuickSelectionFindsPins() throws IOException {
    List<String> pins = pins();

    for (String each : QUICK) {
      assertThat(pins).as(each).anyMatch(Pattern.compile(each).asPredicate());
    }
  }

  private static Pattern selection() {
    // A soak part such as pins-2 has the pins of one model.
    String part = System.getProperty("part", "");
    String ofSoak = part.startsWith("pins-") ? "^" + part.substring("pins-".length()) + " " : ".";
    String usual = PinnedRun.SOAK ? ofSoak : String.join("|", QUICK);
    return Pattern.compile(System.getProperty("skew.frozen", usual));
  }

  /** The pins of all frozen models, in the form that {@link FrozenRuns} reads. */
  private static List<String> pins() throws IOException {
    List<String> pins = new ArrayList<>();
    for (Model model : Stream.of(Model.values()).filter(each -> each != Model.DEFAULT).toList()) {
      assertThat(PinnedRun.fileOf(model)).exists();
      for (String kind : List.of("trace-hashes", "series", "drill-scores", "shared-files")) {
        Path file = PinnedRun.fileOf(model).resolveSibling(kind + ".txt");
        if (Files.exists(file)) {
          Files.readAllLines(file).stream()
              .filter(line -> !line.startsWith("#"))
              .forEach(line -> pins.add(model.number() + " " + kind + " " + line));
        }
      }
    }
    return pins;
  }

  private static List<String> command(Path input, Path output) {
    String home = System.getenv().getOrDefault("JAVA25_HOME", "");
    List<String> command = new ArrayList<>();
    command.add(
        Path.of(home.isEmpty() ? System.getProperty("java.home") : home, "bin", "java").toString());
    // The build gives this JVM the launcher's compiler options and garbage collector.
    ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
        .filter(option -> option.startsWith("-XX:"))
        .forEach(command::add);
    Collections.addAll(command, "-Xmn384m", "-cp", System.getProperty("java.class.path"));
    Collections.addAll(command, FrozenRuns.class.getName(), input.toString(), output.toString());
    return command;
  }
}
