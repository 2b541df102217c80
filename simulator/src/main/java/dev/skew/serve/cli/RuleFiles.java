package dev.skew.serve.cli;

import dev.skew.kernel.text.BadFileException;
import dev.skew.observe.alert.RuleFile;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.alert.RulePack;
import dev.skew.observe.pager.Routing;
import dev.skew.observe.ruletest.RuleTestWriter;
import dev.skew.observe.ruletest.ScrapedRun;
import dev.skew.rehearse.scenario.Model;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The alert rules that watch a run.
 *
 * @param named by the user; none where the shipped ones are meant
 * @param model provides the built-in rules
 */
record RuleFiles(List<Path> named, List<RuleGroup> groups, Model model) {

  static final RuleFiles NONE = new RuleFiles(List.of(), List.of(), Model.DEFAULT);

  static RuleFiles read(List<Path> named, Model model) throws BadInputException {
    if (named.isEmpty()) {
      return new RuleFiles(named, model.rules(), model);
    }
    List<RuleGroup> groups = new ArrayList<>();
    List<Path> located = new ArrayList<>();
    for (Path file : named) {
      try {
        Path path = InputFiles.locate(file, BuiltIns.Kind.RULES);
        located.add(path);
        String text = InputFiles.ruleText(path);
        groups.addAll(RuleFile.read(file.toString(), text, RuleFile.Dialect.DEFAULT).groups());
      } catch (BadFileException e) {
        throw new BadInputException(e.problems().stream().map(Object::toString).toList());
      }
    }
    return new RuleFiles(located, groups, model);
  }

  /** Who is told of alerts: as a configuration has it, or as usual where none is named. */
  static Routing routing(@Nullable Path file) throws BadInputException {
    if (file == null) {
      return Routing.usual();
    }
    try {
      return Routing.read(file.toString(), InputFiles.routingText(file));
    } catch (BadFileException e) {
      throw new BadInputException(e.problems().stream().map(Object::toString).toList());
    }
  }

  /**
   * Writes what they find in a run as a file that promtool tests, and the shipped ones beside it.
   */
  void writeTest(ScrapedRun run, Path target) throws IOException {
    Path folder = target.toAbsolutePath().normalize().getParent();
    List<String> files = new ArrayList<>();
    for (Path each : named) {
      Path file = each.toAbsolutePath().normalize();
      files.add((folder == null ? file : folder.relativize(file)).toString());
    }
    if (named.isEmpty()) {
      String stem = String.valueOf(target.getFileName()).replaceFirst("(\\.tests)?\\.ya?ml$", "");
      for (RulePack pack : RulePack.standardPacks()) {
        Path copy = target.resolveSibling(stem + "." + pack.fileName());
        Files.writeString(copy, model.ruleText(pack));
        files.add(String.valueOf(copy.getFileName()));
      }
    }
    try (Writer out = Files.newBufferedWriter(target)) {
      RuleTestWriter.write(run, groups, files, out);
    }
  }
}
