package dev.skew.monitoring.input;

import dev.skew.observe.alert.PlainRules;
import dev.skew.observe.alert.RuleFile;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.alert.RuleSource;
import dev.skew.observe.pager.Routing;
import dev.skew.observe.ruletest.RuleTestWriter;
import dev.skew.observe.ruletest.ScrapedRun;
import dev.skew.rehearse.monitor.PresentSystems;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.SourceText;
import dev.skew.runs.file.OutputFile;
import dev.skew.runs.input.FileParser;
import dev.skew.runs.input.InputFiles;
import dev.skew.runs.input.InputMessages;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The alert rules evaluated during a run.
 *
 * @param paths the paths specified by the user; empty for the built-in rules
 * @param model provides the built-in rules
 * @param files the rule files that the paths resolve to
 * @param notes messages about the directories among the paths
 */
public record RuleFiles(
    List<Path> paths, List<RuleGroup> groups, Model model, List<Entry> files, List<String> notes) {

  public static final RuleFiles NONE = new RuleFiles(List.of(), List.of(), Model.DEFAULT);

  private static final String COPY_SUFFIX = "plain-rules.yml";

  /**
   * One file.
   *
   * @param isExtracted whether the text has only the rules of the file, and so must not replace it
   * @param template present if the text is that of a Helm template with its values filled in
   */
  public record Entry(
      Path path,
      String text,
      RuleFile rules,
      boolean isExtracted,
      Optional<ChartTemplate> template) {

    public Entry(Path path, String text, RuleFile rules) {
      this(path, text, rules, /* isExtracted= */ false, Optional.empty());
    }

    private boolean isLoadableByPromtool() {
      return !isExtracted
          && path.getFileSystem().equals(FileSystems.getDefault())
          && PlainRules.isPlain(rules, text);
    }
  }

  /**
   * The rules as a promtool test loads them.
   *
   * @param names the paths of their files, relative to the test
   */
  public record TestedFiles(List<RuleGroup> groups, List<String> names) {}

  public RuleFiles(List<Path> paths, List<RuleGroup> groups, Model model) {
    this(paths, groups, model, List.of(), List.of());
  }

  /** Reads files, directories and built-in names. */
  public static RuleFiles read(List<Path> paths, Model model, RuleFile.Dialect dialect) {
    if (paths.isEmpty()) {
      return new RuleFiles(paths, model.rules(), model);
    }
    return new RuleArguments(dialect).read(paths, model);
  }

  /**
   * Reads rules under the profile of a system. Without paths, they are the built-in rules that
   * apply to it.
   */
  public static RuleFiles onSystem(List<Path> paths, Scenario system) {
    return paths.isEmpty()
        ? new RuleFiles(paths, new PresentSystems(system).rules(), system.model())
        : read(paths, system.model(), system.monitoring().dialect());
  }

  /** All groups, notes and skipped rules, under the names that the user gave. */
  public RuleFile merged() {
    String name = String.join(", ", paths.stream().map(Path::toString).toList());
    RuleFile all = RuleFile.merge(name, files.stream().map(Entry::rules).toList());
    List<String> allNotes = new ArrayList<>(notes);
    allNotes.addAll(all.notes());
    return new RuleFile(name, groups, allNotes, all.skipped());
  }

  public List<RuleSource> sources() {
    return files.stream().map(file -> new RuleSource(file.rules().name(), file.text())).toList();
  }

  /** The templates of Helm charts among the files. */
  public List<ChartTemplate> templates() {
    return files.stream().flatMap(file -> file.template().stream()).toList();
  }

  /** Prints the notes, and a warning for each skipped rule. */
  public void printNotes(InputMessages messages) {
    RuleFile all = merged();
    all.notes().forEach(messages::note);
    all.skipped().forEach(messages::warn);
  }

  /** Reads an Alertmanager configuration. */
  public static Routing routing(Path file) {
    return routing(new SourceText(file.toString(), InputFiles.routingText(file)));
  }

  public static Routing routing(SourceText file) {
    return FileParser.parseInput(() -> FoundRouting.read(file.name(), file.text()));
  }

  /**
   * Writes a promtool unit test of the rules' results in a run. Built-in rules, and rules that
   * promtool cannot load unchanged, are written to plain rule files in the same directory.
   */
  public void writeTest(ScrapedRun run, Path target, UnaryOperator<String> adaptBuiltIn) {
    TestedFiles tested =
        paths.isEmpty() ? writeBuiltIn(target, adaptBuiltIn) : prepareForTest(target);
    OutputFile.replace(
        target, out -> RuleTestWriter.write(run, tested.groups(), tested.names(), out));
  }

  private TestedFiles writeBuiltIn(Path test, UnaryOperator<String> adapt) {
    List<String> names = new ArrayList<>();
    for (RuleSource file : model.ruleFiles()) {
      names.add(writeSibling(test, file.name(), adapt.apply(file.text())));
    }
    return new TestedFiles(groups, names);
  }

  /** Writes the rules that promtool cannot load to a copy beside the test, if there are any. */
  public TestedFiles prepareForTest(Path test) {
    if (areLoadableByPromtool()) {
      return new TestedFiles(groups, namesForTest(test));
    }
    List<RuleGroup> own = groupsOf(Entry::isLoadableByPromtool);
    List<RuleGroup> others =
        paths.isEmpty() ? groups : groupsOf(file -> !file.isLoadableByPromtool());
    // A test orders groups by name, so those of the copy give way to the user's own.
    List<RuleGroup> unique = PlainRules.withUniqueNames(concat(own, others));
    List<RuleGroup> copied = unique.subList(own.size(), unique.size());
    writeSibling(test, COPY_SUFFIX, PlainRules.text(copied));
    return new TestedFiles(concat(own, copied), namesForTest(test));
  }

  /**
   * The files that a test loads, relative to it: the user's own where promtool can load them, and
   * then the copy of all others.
   */
  public List<String> namesForTest(Path test) {
    Path directory = test.toAbsolutePath().normalize().getParent();
    List<Path> own =
        files.isEmpty()
            ? paths
            : files.stream().filter(Entry::isLoadableByPromtool).map(Entry::path).toList();
    List<String> names = new ArrayList<>();
    for (Path each : own) {
      Path file = each.toAbsolutePath().normalize();
      names.add((directory == null ? file : directory.relativize(file)).toString());
    }
    copyForTest(test).ifPresent(names::add);
    return names;
  }

  /** The name of the copy that a test needs beside it; empty if promtool can load every file. */
  public Optional<String> copyForTest(Path test) {
    return areLoadableByPromtool() ? Optional.empty() : Optional.of(siblingName(test, COPY_SUFFIX));
  }

  private boolean areLoadableByPromtool() {
    return !paths.isEmpty() && files.stream().allMatch(Entry::isLoadableByPromtool);
  }

  private List<RuleGroup> groupsOf(Predicate<Entry> filter) {
    return files.stream().filter(filter).flatMap(file -> file.rules().groups().stream()).toList();
  }

  private static List<RuleGroup> concat(List<RuleGroup> first, List<RuleGroup> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }

  private static String writeSibling(Path test, String suffix, String text) {
    String name = siblingName(test, suffix);
    OutputFile.replace(test.resolveSibling(name), text);
    return name;
  }

  private static String siblingName(Path test, String suffix) {
    String stem = String.valueOf(test.getFileName()).replaceFirst("(\\.tests)?\\.ya?ml$", "");
    return stem + "." + suffix;
  }
}
