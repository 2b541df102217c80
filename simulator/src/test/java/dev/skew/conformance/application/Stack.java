package dev.skew.conformance.application;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.skew.testkit.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** One implementation of the application, with its rules, its scenario and its results. */
enum Stack {
  GO(10, 8, 384, 1),
  GUNICORN(10, 8, 384, 3),
  SPRING_BOOT(30, 4, 96, 10),
  NODEJS(10, 8, 384, 1);

  static final Path ROOT = Checkout.testResource("conformance/applications").toAbsolutePath();
  static final Path LOGS = Path.of("target/conformance/applications");
  static final Path CACHE =
      Path.of(
          System.getenv()
              .getOrDefault("XDG_CACHE_HOME", System.getProperty("user.home") + "/.cache"),
          "skew/applications");

  /** Requests per second, as in the scenario. */
  final int rate;

  final int surgeFactor;

  /** What a memory leak retains per request. */
  final int leakKibibytes;

  /** The usual downtime of an instance that restarts. */
  final int restartSeconds;

  Stack(int rate, int surgeFactor, int leakKibibytes, int restartSeconds) {
    this.rate = rate;
    this.surgeFactor = surgeFactor;
    this.leakKibibytes = leakKibibytes;
    this.restartSeconds = restartSeconds;
  }

  /** The stacks whose name matches the regular expression {@code -Dstacks}; by default all. */
  static List<Stack> selected() {
    Pattern pattern = Pattern.compile(System.getProperty("stacks", ""));
    return Stream.of(values()).filter(each -> pattern.matcher(each.toString()).find()).toList();
  }

  Path directory() {
    return ROOT.resolve(toString());
  }

  Path recorded() {
    return directory().resolve("recorded");
  }

  /** Aborts the test for a stack that has never been recorded, and so has no score to keep. */
  void assumeRecorded() throws IOException {
    boolean hasScore =
        Files.readString(Checkout.path("docs/fidelity.md"))
            .lines()
            .anyMatch(line -> line.matches("\\| `" + this + "` \\| \\d+ of \\d+ pairs.*"));
    assumeTrue(
        hasScore || Files.exists(recorded()),
        this + " is not compared until it is recorded; see docs/development/conformance.md");
  }

  Path firstPredictions() {
    return directory().resolve("first-predictions");
  }

  boolean hasQueue() {
    return this == GUNICORN;
  }

  boolean hasActuator() {
    return this == SPRING_BOOT;
  }

  String healthPath() {
    return hasActuator() ? "/actuator/health" : "/healthz";
  }

  String metricsPath() {
    return hasActuator() ? "/actuator/prometheus" : "/metrics";
  }

  /**
   * Builds the application, or aborts the test if a program is missing.
   *
   * @return the versions of the programs
   */
  String prepare() throws IOException, InterruptedException {
    ProcessBuilder builder = new ProcessBuilder(ROOT.resolve("requires").toString());
    builder.environment().put("CACHE", CACHE.toString());
    Process process = builder.directory(directory().toFile()).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assumeTrue(process.waitFor() != 77, output);
    if (process.exitValue() != 0) {
      throw new IOException(this + " cannot be built:\n" + output);
    }
    return String.join(", ", output.lines().toList());
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
