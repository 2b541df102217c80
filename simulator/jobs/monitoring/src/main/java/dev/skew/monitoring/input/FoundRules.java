package dev.skew.monitoring.input;

import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.Problem;
import dev.skew.kernel.text.Problems;
import dev.skew.kernel.text.YamlValue;
import dev.skew.monitoring.Wiring;
import dev.skew.monitoring.evidence.Fact;
import dev.skew.monitoring.evidence.Placeholders;
import dev.skew.monitoring.files.FileTree;
import dev.skew.monitoring.repository.RepositoryFile;
import dev.skew.monitoring.repository.Subject;
import dev.skew.monitoring.repository.UnreadFile;
import dev.skew.monitoring.rules.RuleUnit;
import dev.skew.observe.alert.HelmTemplate;
import dev.skew.observe.alert.PlainRules;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleDocument;
import dev.skew.observe.alert.RuleFile;
import dev.skew.observe.alert.SkippedRule;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The rules that an audit finds in one file, as a text that {@link RuleFile#read} takes.
 *
 * @param text the text of the file, unless the rules are extracted
 * @param isExtracted whether the rules had to be decoded or assembled, so that the file cannot be
 *     edited
 * @param problems the errors of extracted rules; those of others are found by reading the text
 * @param notes the notes on the rules that the text lacks
 */
public record FoundRules(
    String file, String text, boolean isExtracted, List<String> problems, List<String> notes) {

  /** A file that is read as it is. */
  static FoundRules inPlace(String file, String text) {
    return new FoundRules(file, text, /* isExtracted= */ false, List.of(), List.of());
  }

  /** The name for messages, whose line numbers are those of the text. */
  public String nameAs(String fileName) {
    return isExtracted ? fileName + " (extracted)" : fileName;
  }

  /** The rules of a file that the user has named. If it has none, reading the text reports that. */
  public static FoundRules named(String name, String text) {
    boolean isReadable =
        YamlValue.readAll(text, RuleDocument.FILE, new Problems(name)).stream()
            .anyMatch(each -> !RuleDocument.anywhereIn(each).isEmpty());
    List<FoundRules> found =
        isReadable || HelmTemplate.isIn(text)
            ? List.of()
            : in(Wiring.read(List.of(new RepositoryFile(name, "", () -> text))));
    return found.isEmpty() ? inPlace(name, text) : found.get(0);
  }

  /** All files with rules, also invalid ones, in the order of their paths. */
  public static List<FoundRules> in(Wiring wiring) {
    Map<String, List<RuleUnit>> units = new TreeMap<>(FileTree.ORDER);
    wiring
        .units()
        .forEach(unit -> units.computeIfAbsent(fileOf(unit), key -> new ArrayList<>()).add(unit));
    Map<String, List<Fact>> syntaxErrors = new HashMap<>(); // never iterated
    for (UnreadFile each : wiring.unread()) {
      if (each.cause() == UnreadFile.Cause.INVALID && each.subjects().contains(Subject.RULES)) {
        units.putIfAbsent(each.origin().source(), List.of());
        syntaxErrors
            .computeIfAbsent(each.origin().source(), key -> new ArrayList<>())
            .add(each.origin().says(each.detail()));
      }
    }
    List<FoundRules> found = new ArrayList<>();
    units.forEach(
        (name, ofFile) -> {
          RepositoryFile file = wiring.repository().files().get(name);
          if (file != null) {
            found.add(
                of(name, file.content().get(), ofFile, syntaxErrors.getOrDefault(name, List.of())));
          }
        });
    return found;
  }

  /**
   * A resource that a chart generates starts at its release, which can be in another file than its
   * rules.
   */
  private static String fileOf(RuleUnit unit) {
    return unit.allRules().stream()
        .findFirst()
        .map(unit::originOf)
        .orElse(unit.file().origin())
        .source();
  }

  private static FoundRules of(
      String name, String text, List<RuleUnit> units, List<Fact> syntaxErrors) {
    List<String> lines = text.lines().toList();
    List<Fact> errors = new ArrayList<>(syntaxErrors);
    List<Fact> templated = new ArrayList<>();
    boolean hasHelmActions = HelmTemplate.isIn(text);
    for (RuleUnit unit : units) {
      for (Fact problem : unit.problems()) {
        int line = Math.min(problem.origin().line(), lines.size());
        // An unknown chart can change its values, or pass them to a ruler with another language.
        boolean isTemplated =
            unit.form() == RuleUnit.Form.VALUES
                || hasHelmActions
                || (unit.file().isTemplate()
                    && line > 0
                    && Placeholders.areIn(lines.get(line - 1)));
        (isTemplated ? templated : errors).add(problem);
      }
    }
    if (readsAlike(name, text, units, errors)) {
      return inPlace(name, text);
    }
    return new FoundRules(
        name,
        units.stream().map(FoundRules::textOf).distinct().collect(Collectors.joining()),
        /* isExtracted= */ true,
        errors.stream().map(each -> each.origin() + ": " + each.text()).toList(),
        templated.stream()
            .map(each -> each.origin() + ": skipped until the template is rendered: " + each.text())
            .toList());
  }

  /** Whether the file by itself has the same rules, or fails at the same place. */
  private static boolean readsAlike(
      String name, String text, List<RuleUnit> units, List<Fact> errors) {
    try {
      RuleFile alone = RuleFile.read(name, text, RuleFile.Dialect.DEFAULT);
      return errors.isEmpty()
          && namesIn(alone)
              .equals(namesIn(RuleFile.merge(name, units.stream().map(RuleUnit::rules).toList())));
    } catch (BadFileException e) {
      Set<Integer> lines = e.problems().stream().map(Problem::line).collect(Collectors.toSet());
      return errors.stream().anyMatch(each -> lines.contains(each.origin().line()));
    }
  }

  private static Set<String> namesIn(RuleFile file) {
    return Stream.concat(
            file.groups().stream().flatMap(group -> group.rules().stream()).map(Rule::name),
            file.skipped().stream().map(SkippedRule::name))
        .collect(Collectors.toSet());
  }

  /** The valid rules of a unit, as YAML documents. */
  public static String textOf(RuleUnit unit) {
    List<RuleDocument> documents = RuleDocument.anywhereIn(unit.file().root());
    return unit.problems().isEmpty() && !documents.isEmpty()
        ? documents.stream().map(RuleDocument::text).collect(Collectors.joining())
        : "---\n" + PlainRules.text(PlainRules.withUniqueNames(unit.rules().groups()));
  }
}
