package dev.skew.observe.alert;

import dev.skew.kernel.text.BadFileException;
import dev.skew.observe.promql.Mode;
import java.util.List;
import java.util.stream.Stream;

/**
 * The groups of a file.
 *
 * @param notes the notes on what was ignored or approximated, each starting with the file name
 * @param skipped rules that are not in the groups
 */
public record RuleFile(
    String name, List<RuleGroup> groups, List<String> notes, List<SkippedRule> skipped) {

  public RuleFile {
    groups = List.copyOf(groups);
    notes = List.copyOf(notes);
    skipped = List.copyOf(skipped);
  }

  public RuleFile(String name, List<RuleGroup> groups) {
    this(name, groups, List.of(), List.of());
  }

  /** Several files as one. Each group keeps the name of its own file. */
  public static RuleFile merge(String name, List<RuleFile> files) {
    return new RuleFile(
        name,
        files.stream().flatMap(file -> file.groups.stream()).toList(),
        files.stream().flatMap(file -> file.notes.stream()).toList(),
        files.stream().flatMap(file -> file.skipped.stream()).toList());
  }

  /** The notes and the skipped rules, one line each. */
  public List<String> messages() {
    return Stream.concat(notes.stream(), skipped.stream().map(SkippedRule::toString)).toList();
  }

  /**
   * Options for reading rule files.
   *
   * @param mode the PromQL version
   * @param intervalMillis the interval of groups that set none (default in Prometheus: one minute)
   */
  public record Dialect(Mode mode, long intervalMillis) {

    public static final Dialect DEFAULT = new Dialect(Mode.V3, 60_000);
  }

  /**
   * Reads the text of a file in any supported form. Rules in other query languages are skipped.
   *
   * @param name the file name for error messages
   * @throws BadFileException with every problem
   */
  public static RuleFile read(String name, String text, Dialect dialect) throws BadFileException {
    return new RuleFileReader(name, dialect).read(text);
  }
}
