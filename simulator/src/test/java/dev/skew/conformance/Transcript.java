package dev.skew.conformance;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.shell.ShellAnswer;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * An experiment: a fault, the commands that follow it, and the responses of real servers.
 *
 * @param programs the names and versions of those that responded; empty until it is recorded
 */
record Transcript(
    Path file, List<String> lines, Path scenarioFile, String programs, List<Step> steps) {

  static final Path LOGS = Path.of("target/conformance");

  private static final Pattern LAB_PART = Pattern.compile("lab-([a-z]+)(-[12]|)");
  private static final Pattern SLEEP = Pattern.compile("\\bsleep (\\d+)");

  /**
   * Returns the transcripts whose name matches the regular expression {@code -Dtranscripts}; by
   * default all.
   */
  static List<Transcript> selected() throws IOException {
    String regex = System.getProperty("transcripts");
    return regex == null ? ofPart(System.getProperty("part", "")) : matching(regex);
  }

  /**
   * The soak part {@code lab-etcd} has the transcripts of one system, and {@code lab-store-1} the
   * first half of them. Any other part has all.
   */
  static List<Transcript> ofPart(String part) throws IOException {
    Matcher lab = LAB_PART.matcher(part);
    if (!lab.matches()) {
      return matching("");
    }
    List<Transcript> all = matching("^" + lab.group(1) + "/");
    int middle = all.size() / 2;
    return switch (lab.group(2)) {
      case "-1" -> all.subList(0, middle);
      case "-2" -> all.subList(middle, all.size());
      default -> all;
    };
  }

  static List<Transcript> matching(String regex) throws IOException {
    Pattern pattern = Pattern.compile(regex);
    List<Transcript> transcripts = new ArrayList<>();
    try (Stream<Path> files = Files.walk(Rig.ROOT, 2)) {
      for (Path file : files.sorted().toList()) {
        if (file.toString().endsWith(".txt") && pattern.matcher(nameOf(file)).find()) {
          transcripts.add(TranscriptReader.read(file));
        }
      }
    }
    return transcripts;
  }

  private static String nameOf(Path file) {
    int count = file.getNameCount();
    return file.subpath(count - 2, count).toString().replaceFirst("\\.txt$", "");
  }

  /** For example {@code mysql/primary-killed}. */
  String name() {
    return nameOf(file);
  }

  String system() {
    return file.getName(file.getNameCount() - 2).toString();
  }

  Rig rig() {
    return new Rig(file.resolveSibling("rig"));
  }

  /** The sum of its {@code sleep} commands, which take most of the time of a real run. */
  int sleepSeconds() {
    return steps.stream()
        .flatMap(step -> SLEEP.matcher(step.probe().command()).results())
        .mapToInt(sleep -> Integer.parseInt(sleep.group(1)))
        .sum();
  }

  Scenario scenario() throws IOException, ScenarioException {
    return ScenarioReader.read(scenarioFile.toString(), Files.readString(scenarioFile));
  }

  /**
   * Runs all steps, and logs their full output in {@code target/conformance}.
   *
   * @return the facts of each step
   */
  List<List<String>> play(Side side, String sideName) throws IOException, InterruptedException {
    Path logFile = LOGS.resolve(name() + "." + sideName + ".txt");
    Files.createDirectories(logFile.getParent());
    List<List<String>> facts = new ArrayList<>();
    try (Writer log = Files.newBufferedWriter(logFile)) {
      for (Step step : steps) {
        log.append("[line " + step.line() + "] $ " + step.probe().command() + "\n").flush();
        ShellAnswer answer = side.run(step.probe().command());
        log.append(answer.out() + answer.err() + "[exit " + answer.exitCode() + "]\n");
        facts.add(step.probe().facts(answer));
      }
    }
    return facts;
  }

  /**
   * Fails unless the facts are the expected ones. Without the public rule files, compares the rest
   * and then reports the test as skipped.
   */
  void verify(Function<Step, List<String>> expected, List<List<String>> actual) throws IOException {
    List<Path> missing = rig().missingRules();
    Function<Step, List<String>> available =
        missing.isEmpty() ? expected : step -> withoutPublicAlerts(step, expected.apply(step));
    List<String> mismatches = mismatches(available, actual);
    if (!mismatches.isEmpty()) {
      throw new AssertionError(String.join("", mismatches));
    }
    assumeTrue(missing.isEmpty(), "all agrees, but these rules were not compared: " + missing);
  }

  /** Describes each step whose facts are not the expected ones. */
  List<String> mismatches(Function<Step, List<String>> expected, List<List<String>> actual) {
    List<String> mismatches = new ArrayList<>();
    for (int i = 0; i < steps.size(); i++) {
      Step step = steps.get(i);
      if (!step.probe().agree(expected.apply(step), actual.get(i))) {
        mismatches.add(
            "%n%s.txt:%d: %s%n  expected:%n    %s%n  but was:%n    %s"
                .formatted(
                    name(),
                    step.line(),
                    lines.get(step.line() - 1),
                    String.join("\n    ", expected.apply(step)),
                    String.join("\n    ", actual.get(i))));
      }
    }
    return mismatches;
  }

  /**
   * Returns the file's lines with newly recorded facts; facts that still agree keep their values.
   */
  List<String> withRecorded(String installedPrograms, List<List<String>> facts) {
    List<String> rewritten = new ArrayList<>();
    int next = 0;
    for (int number = 1; number <= lines.size(); number++) {
      String line = lines.get(number - 1);
      if (!line.startsWith("= ") && !line.startsWith("programs ")) {
        rewritten.add(line);
      }
      if (line.startsWith("scenario ")) {
        rewritten.add("programs " + installedPrograms);
      }
      if (next < steps.size() && steps.get(next).end() == number) {
        Step step = steps.get(next);
        List<String> actual = facts.get(next++);
        (step.probe().agree(step.recorded(), actual) ? step.recorded() : actual)
            .forEach(fact -> rewritten.add("= " + fact));
      }
    }
    return rewritten;
  }

  /** Leaves out the alerts of public rules, for a machine that does not have those. */
  private static List<String> withoutPublicAlerts(Step step, List<String> facts) {
    if (!(step.probe() instanceof Probe.Alerts) || facts.isEmpty()) {
      return facts;
    }
    List<String> own = facts.stream().filter(fact -> !fact.startsWith(Rig.PUBLIC + " ")).toList();
    return own.isEmpty() ? List.of(Step.NONE) : own;
  }

  @Override
  public String toString() {
    return name();
  }
}
