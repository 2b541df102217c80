package dev.skew.conformance;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that a transcript has run every documented state-changing command on a real server. A
 * system's {@code changes} file lists the patterns of such commands.
 */
class DocumentedRepairsIT {

  /** Inline code that is a whole command, and not the name of a statement. */
  private static final Pattern INLINE = Pattern.compile("(?<=`)[a-z]+ [^`]+(?=`)");

  /** The variable parts of a command: substitutions, hosts, values and numbers. */
  private static final Pattern ARGUMENT =
      Pattern.compile(
          "\\$\\(.*\\)|\\$\\{?\\w+}?|[\\w/:.-]*\\d[\\w/:.-]*|= *(?! *(ON|OFF)\\b)[^ ,]+|/[\\w/.-]+");

  /** A lesson's own write to the store. It is no repair, and it only looks like MySQL's INSERT. */
  private static final Pattern CQL = Pattern.compile("INSERT INTO \\w+\\.data \\(key, value\\)");

  /** Starts a line of {@code changes} that names a responder whose repair only Skew has. */
  private static final String OWN = "own ";

  static Stream<String> systems() throws IOException {
    return Transcript.matching("").stream().map(Transcript::system).distinct();
  }

  @ParameterizedTest
  @MethodSource("systems")
  void referenceRespondersRunUnchanged(String system) throws IOException {
    Pattern changes = changes(system);
    String run = commands();

    List<String> lines = lines(system);
    List<Path> untested = new ArrayList<>();
    for (Path responder : files("scenarios/course", ".sh")) {
      String script = Files.readString(responder).strip();
      Path drill = Path.of(responder.toString().replaceFirst("sh$", "yaml"));
      if (changes.matcher(script).find()
          && Files.readString(drill).contains("role: " + system)
          && !lines.contains(OWN + responder.getFileName())
          && !run.contains(script)) {
        untested.add(responder.getFileName());
      }
    }

    assertThat(untested).as("responders that no transcript runs").isEmpty();
  }

  @ParameterizedTest
  @MethodSource("systems")
  void docsAndRunbooksUseOnlyCommandsThatWereRun(String system) throws IOException {
    Pattern changes = changes(system);
    Set<String> run = findAll(changes, commands()).map(this::shape).collect(toSet());

    List<String> untested = new ArrayList<>();
    for (Path file : documentationFiles()) {
      findAll(changes, documentedCommands(file))
          .filter(command -> !run.contains(shape(command)))
          .forEach(command -> untested.add(Rig.PROJECT.relativize(file) + ": " + command));
    }

    assertThat(run).isNotEmpty();
    assertThat(untested).as("commands that no transcript runs").isEmpty();
  }

  @Test
  void commandsHaveTheSameShapeUnlessAnOptionDiffers() {
    String shape = shape("CHANGE SOURCE TO HOST = 'db-1', DELAY = 0\"");

    assertThat(shape("CHANGE SOURCE TO HOST='$new', DELAY=60")).isEqualTo(shape);
    assertThat(shape("CHANGE SOURCE TO HOST = 'db-1'")).isNotEqualTo(shape);
    assertThat(shape("SET read_only = ON")).isNotEqualTo(shape("SET read_only = OFF"));
  }

  private String shape(String command) {
    return String.join(" ", ARGUMENT.matcher(command).replaceAll(" ").split("[^\\w-]+")).strip();
  }

  private static Pattern changes(String system) throws IOException {
    return Pattern.compile(
        lines(system).stream()
            .filter(line -> !line.startsWith("#") && !line.startsWith(OWN))
            .collect(joining("|")));
  }

  private static List<String> lines(String system) throws IOException {
    return Files.readAllLines(Rig.ROOT.resolve(system).resolve("changes"));
  }

  /**
   * The commands of all systems, because a transcript can repair a system that its own depends on.
   */
  private static String commands() throws IOException {
    return Transcript.matching("").stream()
        .flatMap(transcript -> transcript.steps().stream())
        .map(step -> step.probe().command())
        .collect(joining("\n"));
  }

  private static Stream<String> findAll(Pattern pattern, String text) {
    return pattern.matcher(text.replaceAll("\\\\\n", " ")).results().map(MatchResult::group);
  }

  private static String documentedCommands(Path file) throws IOException {
    List<String> lines = Files.readAllLines(file);
    if (file.toString().endsWith(".yml")) {
      return CQL.matcher(String.join("\n", Recipes.commands(lines))).replaceAll("");
    }
    Stream<String> inline = lines.stream().flatMap(line -> findAll(INLINE, line));
    return Stream.concat(Recipes.blocks(lines, anchor -> true).stream(), inline)
        .collect(joining("\n"));
  }

  private static List<Path> documentationFiles() throws IOException {
    List<Path> files = new ArrayList<>(files("docs", ".md"));
    files.addAll(files("scenarios/runbooks", ".yml"));
    files.addAll(files("scenarios/course/lessons", ".yml"));
    return files;
  }

  private static List<Path> files(String directory, String suffix) throws IOException {
    try (Stream<Path> files = Files.walk(Rig.PROJECT.resolve(directory), 2)) {
      return files.filter(file -> file.toString().endsWith(suffix)).sorted().toList();
    }
  }
}
