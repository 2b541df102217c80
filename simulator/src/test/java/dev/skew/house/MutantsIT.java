package dev.skew.house;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.testkit.Checkout;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.platform.engine.TestEngine;

/**
 * Measures the module tests with PIT. The part {@code mutants-NAME} selects a {@link
 * MutationScope}.
 */
@Tag("soak")
@EnabledIfSystemProperty(named = "part", matches = "mutants-.*")
class MutantsIT {

  private static final double MIN_KILLED_PERCENT = 80;

  /**
   * PIT starts a JVM for each class. Only those that simulate for minutes reach these thresholds of
   * the optimizing compiler.
   */
  private static final List<String> JVM_OPTIONS =
      List.of(
          "-XX:FreqInlineSize=80",
          "-XX:Tier4InvocationThreshold=50000",
          "-XX:Tier4MinInvocationThreshold=6000",
          "-XX:Tier4CompileThreshold=150000",
          "-XX:Tier4BackEdgeThreshold=400000",
          "-XX:ReservedCodeCacheSize=256m",
          "-XX:+UseSerialGC",
          "-Xmx2g",
          "-Xmn256m",
          "-Djunit.jupiter.execution.parallel.enabled=false");

  /** PIT counts a timeout as a kill, so a busy machine must not cause one. */
  private static final int TIMEOUT_MILLIS = 20_000;

  private final String part = System.getProperty("part", "");
  private final Path output = Checkout.path("simulator/target", part);

  @Test
  void moduleTestsKillFourOfFiveMutants() throws Exception {
    String name = part.substring("mutants-".length());
    MutationScope scope = Objects.requireNonNull(MutationScope.byName().get(name), name);
    List<String> all = scope.allClasses();
    List<String> classes = select(all, Objects.requireNonNullElse(scope.sample(), all.size()));
    Files.createDirectories(output);

    run(pit(scope, classes));

    List<String> mutants =
        Files.readAllLines(output.resolve("mutations.xml")).stream()
            .filter(line -> line.startsWith("<mutation "))
            .toList();
    long killed =
        mutants.stream()
            .filter(line -> line.matches(".* status='(KILLED|TIMED_OUT|MEMORY_ERROR)'.*"))
            .count();
    double percent = 100.0 * killed / mutants.size();
    String figure =
        String.format(
            Locale.ROOT,
            "%s: %d of %d mutants killed (%.1f %%) in %d of %d classes; see %s",
            part,
            killed,
            mutants.size(),
            percent,
            classes.size(),
            all.size(),
            output.resolve("index.html"));
    System.out.println(figure);
    assertThat(mutants).isNotEmpty();
    assertThat(percent).as(figure).isGreaterThanOrEqualTo(MIN_KILLED_PERCENT);
  }

  /** The classes that {@code -Dskew.mutants=REGEX} names, or else a random sample. */
  private static List<String> select(List<String> classes, int sample) {
    String selection = System.getProperty("skew.mutants");
    if (selection != null) {
      return classes.stream().filter(name -> name.matches(".*\\.(" + selection + ")")).toList();
    }
    // Ordered by a hash, so that a new class replaces at most one of the sample.
    long seed = Long.getLong("skew.seed", 1);
    return classes.stream()
        .sorted(Comparator.comparing(name -> UUID.nameUUIDFromBytes((seed + name).getBytes(UTF_8))))
        .limit(sample)
        .toList();
  }

  private List<String> pit(MutationScope scope, List<String> classes) throws Exception {
    assertThat(classes).as("the classes to mutate").isNotEmpty();
    String tool = resolvePit();
    Path classPath = Files.write(output.resolve("test-classpath.txt"), testClassPath(scope, tool));
    return List.of(
        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "--class-path=" + tool,
        "org.pitest.mutationtest.commandline.MutationCoverageReport",
        "--includeLaunchClasspath=false",
        "--classPathFile=" + classPath,
        "--mutableCodePaths=" + String.join(",", scope.directories("target/classes")),
        "--sourceDirs=" + String.join(",", scope.directories("src/main/java")),
        "--targetClasses="
            + classes.stream()
                .map(name -> name + "," + name + "$*")
                .collect(Collectors.joining(",")),
        "--targetTests=*Test,*Test$*",
        "--excludedGroups=soak",
        "--threads=" + Runtime.getRuntime().availableProcessors(),
        "--jvmArgs=" + String.join(",", JVM_OPTIONS),
        "--timeoutConst=" + TIMEOUT_MILLIS,
        "--verbosity=NO_SPINNER",
        "--outputFormats=HTML,XML",
        "--reportDir=" + output);
  }

  /** Downloads PIT if necessary, and returns its class path. */
  private String resolvePit() throws Exception {
    Path file = output.resolve("pit-classpath.txt");
    run(
        List.of(
            Checkout.path("mvnw").toString(),
            "--batch-mode",
            "--file=" + Checkout.path(".ci/mutants/pom.xml"),
            "-Djunit.platform.version=" + TestEngine.class.getPackage().getImplementationVersion(),
            "-Dmdep.outputFile=" + file));
    return Files.readString(file).strip();
  }

  /** PIT takes tests only from directories, so the other modules are given as jars. */
  private static List<String> testClassPath(MutationScope scope, String tool) {
    List<String> entries = new ArrayList<>(scope.directories("target/test-classes"));
    entries.addAll(scope.directories("target/classes"));
    entries.add(Checkout.path("simulator/target/resources").toString());
    Stream.of(System.getProperty("java.class.path"), tool)
        .flatMap(path -> Stream.of(path.split(File.pathSeparator, -1)))
        .filter(entry -> entry.endsWith(".jar"))
        // These test engines would start again for every test.
        .filter(jar -> !jar.contains("archunit") && !jar.contains("scalatest-junit-runner"))
        .forEach(entries::add);
    return entries;
  }

  private void run(List<String> command) throws Exception {
    Path log = output.resolve("output.log");
    Process process =
        new ProcessBuilder(command)
            .directory(Checkout.path("simulator").toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    try {
      assertThat(process.waitFor()).as("the exit code; see %s", log).isZero();
    } finally {
      process.destroy();
    }
  }
}
