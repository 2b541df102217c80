package dev.skew.alerts.reproduce;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.skew.monitoring.input.RuleFiles;
import dev.skew.observe.alert.PlainRules;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.ruletest.RuleTestWriter;
import dev.skew.rehearse.monitor.Monitoring;
import dev.skew.runs.file.OutputFile;
import dev.skew.runs.job.JobContext;
import dev.skew.runs.job.JobObserver;
import java.io.BufferedWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.time.LocalDateTime;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * Exports tests of history and mistakes as a ZIP archive in memory, together with the rules that
 * their tests load.
 */
public final class MistakeArchive implements MistakeExport.Destination {
  public static final String RULE_FILE = "rules.yml";

  /** All entries have this time, so that equal tunings give equal archives. */
  private static final LocalDateTime ENTRY_TIME = LocalDateTime.of(2000, 1, 1, 0, 0);

  private final ZipOutputStream zip;
  private final List<RuleGroup> rules;
  private final List<String> ruleFiles;

  private MistakeArchive(ZipOutputStream zip, RuleFiles.TestedFiles tested) {
    this.zip = zip;
    this.rules = PlainRules.withUniqueNames(tested.groups());
    this.ruleFiles = tested.names();
  }

  /**
   * Packs the tests of history, which are small, and then repeats the run of each mistake.
   *
   * @param rules the rules, with the names under which the tests load them, usually {@link
   *     #RULE_FILE}
   * @param fullBytes the size from which further files are left out, each with a warning
   */
  public static byte[] of(
      List<HistoryExport> history,
      List<MistakeExport> mistakes,
      RuleFiles.TestedFiles rules,
      int fullBytes,
      JobContext context) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
      MistakeArchive archive = new MistakeArchive(zip, rules);
      for (HistoryExport each : history) {
        context.observer().stopIfCanceled();
        if (bytes.size() >= fullBytes) {
          context
              .observer()
              .warn(
                  "the export is full and lacks %s; send fewer rules, or use the command line"
                      .formatted(each.fileName()));
        } else {
          archive.writeTests(each, context.observer());
        }
      }
      for (MistakeExport mistake : mistakes) {
        context.observer().stopIfCanceled();
        if (bytes.size() >= fullBytes) {
          context
              .observer()
              .warn(
                  "the export is full and lacks %s; select fewer faults, or use the command line"
                      .formatted(mistake.name()));
        } else {
          mistake.writeTo(archive, context.runner());
        }
      }
      archive.write(RULE_FILE, out -> out.write(PlainRules.text(archive.rules)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }

  private void writeTests(HistoryExport export, JobObserver observer) {
    HistoryExport.Result result = export.tests(rules, ruleFiles);
    result.text().ifPresent(text -> write(export.fileName(), out -> out.write(text)));
    result.omissions().forEach(observer::note);
  }

  @Override
  public void writeTest(String fileName, String testName, Monitoring run) {
    write(fileName, out -> RuleTestWriter.write(run.scrapedRun(testName), rules, ruleFiles, out));
  }

  @Override
  public void write(String fileName, OutputFile.Contents contents) {
    ZipEntry entry = new ZipEntry(fileName);
    entry.setTimeLocal(ENTRY_TIME);
    try {
      zip.putNextEntry(entry);
      Writer out = new BufferedWriter(new OutputStreamWriter(zip, UTF_8));
      contents.writeTo(out);
      out.flush();
      zip.closeEntry();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
