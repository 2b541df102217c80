package dev.skew.conformance;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.skew.oracle.ProgramVersion;
import dev.skew.oracle.PublicRules;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The scripts that deploy the real programs of a system, and the alert rules for both sides. */
record Rig(Path directory) {

  static final Path PROJECT = Path.of("..").toAbsolutePath().normalize();
  static final Path ROOT = PROJECT.resolve("simulator/src/test/resources/conformance");

  /** The origin of rules that are not part of the project. */
  static final String PUBLIC = "public";

  /** The label that holds the origin of an alert's rule. */
  static final String ORIGIN = "origin";

  /** Starts a line of {@code rules} that leaves out one alert. */
  private static final String EXCEPT = "except ";

  /** Shorter than in production, so that real runs take minutes. */
  private static final String HOLD = "20s";

  Map<String, String> environment(Path cache) {
    return Map.of("RIG", directory.toString(), "CACHE", cache.toString());
  }

  /**
   * Builds the files that the labs of this rig share.
   *
   * @return a description of missing prerequisites, if any
   * @throws IOException if everything is installed, but the build fails
   */
  Optional<String> prepare(Path cache) throws IOException, InterruptedException {
    return requires(directory, environment(cache));
  }

  /** Runs the script {@code requires} of a directory, which exits with 77 to skip the tests. */
  static Optional<String> requires(Path directory, Map<String, String> environment)
      throws IOException, InterruptedException {
    ProcessBuilder builder = new ProcessBuilder(directory.resolve("requires").toString());
    builder.environment().putAll(environment);
    Process process = builder.redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    return switch (process.waitFor()) {
      case 0 -> Optional.empty();
      case 77 -> Optional.of(output.strip());
      default -> throw new IOException(directory.resolve("requires") + " failed:\n" + output);
    };
  }

  /** The names and installed versions of its programs. Call {@link #prepare} first. */
  String programs(Path cache) throws IOException, InterruptedException {
    List<String> programs = new ArrayList<>();
    for (String line : Files.readAllLines(directory.resolve("programs"))) {
      String[] nameAndCommand = line.split(": ", 2);
      String version = ProgramVersion.printedBy(nameAndCommand[1], environment(cache));
      programs.add(nameAndCommand[0] + " " + version);
    }
    return String.join(", ", programs);
  }

  /** How many labs of this rig two cores can run at a time. */
  int maxLabs() throws IOException {
    Path file = directory.resolve("labs");
    return Files.exists(file)
        ? Integer.parseInt(Files.readString(file).strip())
        : Integer.MAX_VALUE;
  }

  /** The public rule files that this machine does not have. */
  List<Path> missingRules() throws IOException {
    return ruleFiles().keySet().stream().filter(file -> !Files.exists(file)).toList();
  }

  /** One rule file with all available rules, in one group. */
  String rules() throws IOException {
    List<Map<String, Object>> rules = new ArrayList<>();
    for (Map.Entry<Path, String> file : ruleFiles().entrySet()) {
      if (Files.exists(file.getKey())) {
        Object document = Yaml.parse(Files.readString(file.getKey()));
        for (Object group : Yaml.list(document, "groups")) {
          Yaml.list(group, "rules").forEach(rule -> rules.add(adapted(rule, file.getValue())));
        }
      }
    }
    List<String> lines = Files.readAllLines(directory.resolve("rules"));
    rules.removeIf(rule -> lines.contains(EXCEPT + rule.get("alert")));
    return Yaml.write(
        Map.of("groups", List.of(Map.of("name", "all", "interval", "5s", "rules", rules))));
  }

  /** The origin of each file in {@code rules}. */
  private Map<Path, String> ruleFiles() throws IOException {
    Map<Path, String> files = new LinkedHashMap<>();
    for (String line : Files.readAllLines(directory.resolve("rules"))) {
      if (line.startsWith("#") || line.startsWith(EXCEPT)) {
        continue;
      }
      String[] words = line.split(" ", 2);
      Path file =
          words[0].equals(PUBLIC)
              ? PublicRules.path(words[1])
              : PROJECT.resolve("scenarios/rules/" + words[1]);
      files.put(file, words[0]);
    }
    return files;
  }

  private static Map<String, Object> adapted(Object original, String origin) {
    Map<String, Object> rule = Yaml.map(original);
    if (rule.containsKey("alert")) {
      Map<String, Object> labels = Yaml.map(rule.getOrDefault("labels", Map.of()));
      labels.put(ORIGIN, origin);
      rule.put("labels", labels);
      rule.put("for", HOLD);
    }
    return rule;
  }
}
