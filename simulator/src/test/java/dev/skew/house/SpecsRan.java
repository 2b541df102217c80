package dev.skew.house;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/**
 * Fails the build if a Scala spec on disk did not run. The ScalaTest runner for JUnit silently
 * drops a spec whose constructor throws, and Surefire's default includes skip every {@code *Spec}.
 *
 * <p>Runs after the tests, because it reads their reports.
 */
public final class SpecsRan {

  /** The properties with which a build runs only some of the tests. */
  private static final List<String> SELECTIONS = List.of("test", "it.test", "part");

  /** How the specs of a tier of tests are named, and where their reports are. */
  enum Tier {
    MODULE("Spec.scala", "target/surefire-reports"),
    INTEGRATION("IT.scala", "target/failsafe-reports");

    private final String suffix;
    private final String reports;

    Tier(String suffix, String reports) {
      this.suffix = suffix;
      this.reports = reports;
    }

    /** The top module runs the integration tests of all modules, so it has their reports. */
    Path reportsOf(Path module, Path topModule) {
      return (this == INTEGRATION ? topModule : module).resolve(reports);
    }
  }

  private SpecsRan() {}

  /**
   * Throws if a spec has no report from this build, or one without tests.
   *
   * @param arguments the simulator's directory, the build's start time in the format of {@link
   *     Instant#parse}, and the {@link Tier}
   */
  public static void main(String[] arguments) throws IOException {
    if (SELECTIONS.stream().anyMatch(name -> System.getProperty(name) != null)) {
      System.out.println("Not all tests were asked for: specifications are not counted.");
      return;
    }
    Tier tier = Tier.valueOf(arguments[2]);
    Path topModule = Path.of(arguments[0]);
    List<String> problems = new ArrayList<>();
    try (Stream<Path> directories = Files.walk(topModule, 2)) {
      for (Path module : directories.toList()) {
        problems.addAll(
            problems(
                tier,
                module.resolve("src/test/scala"),
                tier.reportsOf(module, topModule),
                Instant.parse(arguments[1])));
      }
    }
    if (!problems.isEmpty()) {
      throw new IllegalStateException(String.join(System.lineSeparator(), problems));
    }
    System.out.println("Every specification on disk ran.");
  }

  /**
   * Returns one line for each spec under {@code sources} that has not run since {@code buildStart}.
   */
  static List<String> problems(Tier tier, Path sources, Path reports, Instant buildStart)
      throws IOException {
    List<String> problems = new ArrayList<>();
    for (String specification : specifications(tier, sources)) {
      Path report = reports.resolve("TEST-" + specification + ".xml");
      problem(report, buildStart).ifPresent(text -> problems.add(specification + " " + text));
    }
    return problems;
  }

  private static List<String> specifications(Tier tier, Path sources) throws IOException {
    if (!Files.isDirectory(sources)) {
      return List.of();
    }
    try (Stream<Path> files = Files.walk(sources)) {
      return files
          .filter(file -> file.toString().endsWith(tier.suffix))
          .map(file -> sources.relativize(file).toString())
          .map(name -> name.substring(0, name.length() - ".scala".length()).replace('/', '.'))
          .sorted()
          .toList();
    }
  }

  private static Optional<String> problem(Path report, Instant buildStart) throws IOException {
    if (!Files.exists(report)) {
      return Optional.of("did not run: no report. Does its constructor throw?");
    }
    if (Files.getLastModifiedTime(report).toInstant().isBefore(buildStart)) {
      return Optional.of("did not run in this build: its report is older.");
    }
    return testsIn(report) > 0 ? Optional.empty() : Optional.of("ran, but holds no tests.");
  }

  /** The {@code tests} attribute of the outermost element. */
  private static int testsIn(Path report) throws IOException {
    XMLInputFactory factory = XMLInputFactory.newInstance();
    factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
    try (InputStream in = Files.newInputStream(report)) {
      XMLStreamReader reader = factory.createXMLStreamReader(in);
      reader.nextTag();
      String tests = reader.getAttributeValue(null, "tests");
      return tests == null ? 0 : Integer.parseInt(tests);
    } catch (XMLStreamException e) {
      throw new IOException(report + " is not a report: " + e.getMessage(), e);
    }
  }
}
