package dev.skew.house;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.serve.cli.Main;
import dev.skew.testkit.Checkout;
import dev.skew.testkit.Soak;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * An extension compiled against a release keeps loading and running. {@code lock.jar} is the
 * example of docs/development/extending.md as of its release, which also gave the expected output.
 */
class ReleasedExtensionIT {

  private static final Path API = Checkout.testResource("releases/f93305c2/api");
  private static final String SCENARIO = API.resolve("stuck-locks.yaml").toString();

  /**
   * Each release with its model. Those between the first and the latest run in the soak profile.
   */
  static Stream<Arguments> releases() {
    Arguments first = Arguments.of("f93305c2", 2);
    Arguments latest = Arguments.of("d318cc39", 6);
    return Soak.ENABLED
        ? Stream.of(
            first,
            Arguments.of("2e5eb61f", 3),
            Arguments.of("69ded023", 4),
            Arguments.of("2deb4777", 5),
            latest)
        : Stream.of(first, latest);
  }

  @ParameterizedTest
  @MethodSource("releases")
  void itsScenarioGivesTheReleasedHashUnderTheReleasedModel(
      String release, int model, @TempDir Path directory) throws Exception {
    Path api = Checkout.testResource("releases", release, "api");
    String scenario = api.resolve("stuck-locks.yaml").toString();

    assertThat(
            skew(api, directory, "run", scenario, "--seed=1", "--model=" + model, "--format=json"))
        .contains("\"verdict\":\"passed\"", "\"traceHash\":\"8fc93bf9dfb9ac20\"");
  }

  @Test
  void checkRecognizesItsSectionAndItsMetric(@TempDir Path directory) throws Exception {
    assertThat(skew(API, directory, "check", SCENARIO, API.resolve("lock-rules.yml").toString()))
        .contains("stuck-locks.yaml: ok", "1 of 1 alert can be exercised");
  }

  @Test
  void itsToolExporterAndFaultWorkUnderTheDefaultModel(@TempDir Path directory) throws Exception {
    String script =
        """
        ssh lock-0 lockctl | wc -l
        curl -s lock-0:7400/metrics | grep ^lock_leases
        chaos clear > /dev/null
        sleep 5
        ssh lock-0 lockctl | wc -l
        """;

    String output =
        skew(
            API, directory, "shell", "--scenario", SCENARIO, "--seed=1", "--at=100s", "-c", script);

    assertThat(output.lines()).containsExactly("20", "lock_leases 20", "3");
  }

  /** Runs Skew in a new JVM, because a JVM discovers systems only once. */
  private static String skew(Path api, Path directory, String... arguments) throws Exception {
    String classPath =
        System.getProperty("java.class.path") + File.pathSeparator + api.resolve("lock.jar");
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    Collections.addAll(command, "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1");
    Collections.addAll(command, "-cp", classPath, Main.class.getName());
    Collections.addAll(command, arguments);
    Path out = directory.resolve("out");
    Path err = directory.resolve("err");
    Process child =
        new ProcessBuilder(command)
            .redirectOutput(out.toFile())
            .redirectError(err.toFile())
            .start();
    try {
      assertThat(child.waitFor()).as(Files.readString(out) + Files.readString(err)).isZero();
      return Files.readString(out);
    } finally {
      child.destroy();
    }
  }
}
