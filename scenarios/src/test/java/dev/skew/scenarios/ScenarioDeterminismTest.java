package dev.skew.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.scenario.Model;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Frozen models give the trace hashes of their release. They run in a separate JVM, which is JDK 25
 * if {@code JAVA25_HOME} is set. The pinned hashes come from JDK 17.
 */
@Order(1) // The longest test starts first, so that the others run beside it.
class ScenarioDeterminismTest {

  static Stream<Model> frozenModels() {
    return Stream.of(Model.values()).filter(model -> model != Model.DEFAULT);
  }

  @ParameterizedTest
  @MethodSource("frozenModels")
  void frozenModelGivesItsReleasedHashes(Model model, @TempDir Path folder) throws Exception {
    List<String> pinned = selectedRuns(model);
    Path input = Files.write(folder.resolve("pinned"), pinned);
    Path output = folder.resolve("actual");
    Path log = folder.resolve("log");

    Process child =
        new ProcessBuilder(command(model, input, output))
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
    assertThat(actual.stream().filter(line -> !pinned.contains(line)))
        .as(
            "runs that differ from %s; put the change behind a setting in Model",
            PinnedRun.fileOf(model))
        .isEmpty();
  }

  /** The first pinned run of each scenario, or all in the soak profile. */
  private static List<String> selectedRuns(Model model) throws IOException {
    Set<String> files = new HashSet<>();
    List<String> selected = new ArrayList<>();
    for (PinnedRun pin : PinnedRun.readAll(model)) {
      if (files.add(pin.file()) || PinnedRun.SOAK) {
        selected.add(pin.toString());
      }
    }
    return selected;
  }

  private static List<String> command(Model model, Path input, Path output) {
    String home = System.getenv().getOrDefault("JAVA25_HOME", "");
    List<String> command = new ArrayList<>();
    command.add(
        Path.of(home.isEmpty() ? System.getProperty("java.home") : home, "bin", "java").toString());
    // The build gives this JVM the launcher's compiler options and garbage collector.
    ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
        .filter(option -> option.startsWith("-XX:"))
        .forEach(command::add);
    Collections.addAll(command, "-Xmn384m", "-cp", System.getProperty("java.class.path"));
    Collections.addAll(command, TraceHashes.class.getName(), String.valueOf(model.number()));
    Collections.addAll(command, input.toString(), output.toString());
    return command;
  }
}
