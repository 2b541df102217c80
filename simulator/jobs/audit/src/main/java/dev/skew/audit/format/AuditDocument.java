package dev.skew.audit.format;

import dev.skew.audit.AlertPath;
import dev.skew.audit.Assumption;
import dev.skew.audit.Audit;
import dev.skew.audit.Unknown;
import dev.skew.audit.finding.AuditFinding;
import dev.skew.rehearse.meter.Sentences;
import dev.skew.runs.document.Block;
import dev.skew.runs.document.Document;
import dev.skew.runs.document.Items;
import dev.skew.runs.document.Section;
import dev.skew.runs.document.Table;
import dev.skew.runs.document.Text;
import dev.skew.runs.document.Tone;
import java.util.ArrayList;
import java.util.List;

/** An audit as a document, for a terminal, a pull request or a job summary. */
public final class AuditDocument {
  private static final List<String> ALERT_COLUMNS =
      List.of("Alert", "Loaded", "Scraped", "Can match", "Reaches");

  private AuditDocument() {}

  /**
   * Builds the report of an audit. A verbose one also lists every alert and the known and silenced
   * findings.
   */
  public static Document of(Audit audit, boolean isVerbose) {
    List<Block> blocks = new ArrayList<>();
    String title = audit.baseline().isPresent() ? "New findings" : "Findings";
    blocks.add(Section.of(title, findings(audit.newFindings(), audit)).untitledInTerminal());
    if (isVerbose) {
      blocks.add(Section.of("Known findings", findings(audit.knownFindings(), audit)));
    }
    blocks.addAll(List.of(unknowns(audit), assumptions(audit)));
    if (isVerbose) {
      blocks.addAll(List.of(alerts(audit), silenced(audit)));
    }
    return new Document("Monitoring audit", AuditText.opening(audit), blocks);
  }

  /** Some findings of an audit, each with its evidence and its fix. */
  public static Items findings(List<AuditFinding> findings, Audit audit) {
    return new Items(
        Items.Style.DIAGNOSTICS, findings.stream().map(each -> item(each, audit)).toList());
  }

  private static Items.Item item(AuditFinding finding, Audit audit) {
    AuditFinding shown = audit.asShown(finding);
    Text headline =
        Text.code(shown.place().toString())
            .then(": ")
            .then(Text.of(Tone.STRONG, shown.level().label()))
            .then(": %s (%s)".formatted(shown.message(), shown.check()));
    return new Items.Item(headline, Text.all(AuditText.details(finding, audit)));
  }

  private static Section unknowns(Audit audit) {
    List<Items.Item> items = audit.unknowns().stream().map(AuditDocument::unknown).toList();
    return Section.of("Unknown answers", new Items(Items.Style.DIAGNOSTICS, items))
        .untitledInTerminal();
  }

  private static Items.Item unknown(Unknown unknown) {
    String alerts = Sentences.count(unknown.alerts().size(), "alert");
    return new Items.Item(
        Text.of("Unknown for " + alerts + ": " + unknown.doubt().reason()),
        Text.all(AuditText.details(unknown)));
  }

  private static Section assumptions(Audit audit) {
    List<String> sentences = audit.assumptions().stream().map(AuditDocument::sentence).toList();
    return Section.of("The answers assume that", Items.of(sentences));
  }

  private static String sentence(Assumption assumption) {
    return "%s (%s)"
        .formatted(assumption.text(), Sentences.count(assumption.alerts().size(), "alert"));
  }

  private static Section alerts(Audit audit) {
    Table table = Table.of(ALERT_COLUMNS, audit.alerts(), AuditDocument::row);
    return Section.of("Alerts", table.unwrapped()).untitledInTerminal();
  }

  private static Table.Row row(AlertPath path) {
    String receivers = String.join(", ", path.receivers());
    String reaches =
        switch (path.delivered()) {
          case YES -> receivers;
          case UNKNOWN -> receivers.isEmpty() ? "unknown" : "possibly " + receivers;
          case NO -> "no one";
        };
    return Table.Row.of(
        path.alert().name(),
        path.loaded().answer().label(),
        path.scraped().answer().label(),
        path.canMatch().label(),
        reaches);
  }

  private static Section silenced(Audit audit) {
    List<String> lines =
        audit.silenced().stream()
            .map(each -> "Silenced " + each.finding().check() + " at " + each.reason())
            .toList();
    return Section.of("Silenced findings", Items.of(Items.Style.LINES, lines)).untitledInTerminal();
  }
}
