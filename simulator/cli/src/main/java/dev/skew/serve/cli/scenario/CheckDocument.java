package dev.skew.serve.cli.scenario;

import dev.skew.alerts.CheckReport;
import dev.skew.alerts.report.CheckedRules;
import dev.skew.alerts.report.Explanations;
import dev.skew.kernel.text.Opening;
import dev.skew.observe.lint.Finding;
import dev.skew.runs.document.Block;
import dev.skew.runs.document.Document;
import dev.skew.runs.document.Items;
import dev.skew.runs.document.Items.Item;
import dev.skew.runs.document.Text;
import dev.skew.runs.document.Tone;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The report of {@code skew check}, without the errors, which go to standard error.
 *
 * @param program the name of the program in the commands that the report suggests
 */
record CheckDocument(
    List<CheckedFile> files, CheckReport report, DrillChecks drills, String program) {

  Document at(long nowMillis, boolean isVerbose) {
    List<Block> blocks = new ArrayList<>(List.of(results()));
    report.wiring().ifPresent(wiring -> blocks.add(wiring.section(isVerbose)));
    CheckedRules rules = report.coverage();
    blocks.addAll(rules.coverageSections(isVerbose));
    Map<Path, CheckedRules.Delivery> deliveries = new LinkedHashMap<>();
    for (CheckedFile each : files) {
      each.routing()
          .ifPresent(routing -> deliveries.put(each.file(), rules.delivery(routing, nowMillis)));
    }
    deliveries.forEach(
        (file, delivery) -> delivery.section(file, isVerbose).ifPresent(blocks::add));
    CheckOpening opening = new CheckOpening(files, report, drills);
    return new Document(
        "Check", opening.isNeeded() ? opening.of(deliveries) : new Opening(), blocks);
  }

  private Items results() {
    List<Item> items = new ArrayList<>();
    for (CheckedFile each : files) {
      remarksOn(each).forEach(line -> items.add(Item.of(line)));
      if (passes(each)) {
        items.add(new Item(Text.of(each.file() + ": ").then(Text.of(Tone.GOOD, "ok")), List.of()));
      }
    }
    Explanations.line(files.stream().flatMap(each -> each.findings().stream()).map(Finding::page))
        .ifPresent(line -> items.add(Item.of(line)));
    return new Items(Items.Style.LINES, items);
  }

  private List<String> remarksOn(CheckedFile checked) {
    List<String> lines = new ArrayList<>();
    checked.notes().forEach(note -> lines.add("note: " + note));
    checked.warnings().forEach(warning -> lines.add("warning: " + warning));
    checked
        .rules()
        .ifPresent(file -> file.skipped().forEach(rule -> lines.add("warning: " + rule)));
    checked.findings().forEach(finding -> lines.addAll(finding.toString().lines().toList()));
    drills
        .of(checked.file())
        .ifPresent(plays -> lines.addAll(plays.lines(checked.file(), program)));
    return lines;
  }

  private boolean passes(CheckedFile checked) {
    return checked.isClean()
        && drills.of(checked.file()).filter(DrillChecks.Result::fails).isEmpty();
  }
}
