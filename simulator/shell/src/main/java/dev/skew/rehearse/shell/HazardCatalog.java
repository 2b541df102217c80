package dev.skew.rehearse.shell;

import dev.skew.rehearse.shell.syntax.Glob;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What destructive commands do on a real system. Each rule has two lines: what it applies to, and
 * the consequence. The first rule that applies wins, and a serious one before a minor one.
 *
 * <pre>
 * serious|minor GLOB...   files and directories; with a leading +, one that Skew does not list
 * program REGEX           the command line of a program that Skew does not have
 * </pre>
 */
final class HazardCatalog {
  private static final String PROGRAM = "program";

  private record Rule(String kind, String subject, String consequence) {
    Hazard of(String target, String action) {
      return new Hazard(target, action, consequence, !kind.equals("minor"));
    }
  }

  private final List<Rule> rules = new ArrayList<>();

  HazardCatalog(String text) {
    List<String> lines = text.lines().filter(line -> !line.matches("#.*|\\s*")).toList();
    for (int i = 0; i < lines.size(); i += 2) {
      String[] head = lines.get(i).split(" ", 2);
      if (!lines.get(i).matches("(serious|minor|program) .+") || i + 1 == lines.size()) {
        throw new IllegalArgumentException(
            "expected serious, minor or program, and a consequence on the next line, got "
                + lines.get(i));
      }
      rules.add(new Rule(head[0], head[1], lines.get(i + 1).strip()));
    }
  }

  /**
   * The hazard of losing a file.
   *
   * @param path absolute; a glob if it matched no file
   * @param isListed whether it exists in Skew
   */
  Optional<Hazard> ofFile(String node, String verb, String path, boolean isListed) {
    return rules.stream()
        .filter(rule -> !rule.kind().equals(PROGRAM))
        .filter(
            rule ->
                Stream.of(rule.subject().split(" ")).anyMatch(glob -> names(glob, path, isListed)))
        .min(Comparator.comparing(rule -> rule.kind().equals("minor")))
        .map(rule -> rule.of(node, verb + " " + path));
  }

  Optional<Hazard> ofProgram(String node, String line) {
    return rules.stream()
        .filter(rule -> rule.kind().equals(PROGRAM) && line.matches("(?s)" + rule.subject()))
        .findFirst()
        .map(rule -> rule.of(node, "ran " + line));
  }

  /** A file that is not listed also goes with a directory above it, or with a glob. */
  private static boolean names(String glob, String path, boolean isListed) {
    boolean isUnlisted = glob.startsWith("+");
    String[] wanted = glob.split("/", -1);
    String[] given = path.replaceFirst("/$", "").split("/", -1);
    if (!isUnlisted && (!isListed || given.length < wanted.length)) {
      return false;
    }
    return IntStream.range(1, Math.min(wanted.length, given.length))
        .allMatch(
            i ->
                new Glob(wanted[i]).matches(given[i])
                    || (given.length <= wanted.length && new Glob(given[i]).matches(wanted[i])));
  }
}
