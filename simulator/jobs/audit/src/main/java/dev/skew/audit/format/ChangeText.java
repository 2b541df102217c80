package dev.skew.audit.format;

import dev.skew.audit.Audit;
import dev.skew.audit.change.Baseline;
import dev.skew.audit.change.ChangeChecks;
import dev.skew.kernel.text.Listing;
import dev.skew.rehearse.meter.Sentences;
import java.util.ArrayList;
import java.util.List;

/** The wording for the comparison with an earlier commit. */
final class ChangeText {

  private ChangeText() {}

  static List<String> counts(Baseline.Commit commit, String newFindings) {
    List<String> lines = new ArrayList<>();
    lines.add("New since %s: %s.".formatted(commit.ref(), newFindings));
    List<String> removed = commit.coverage().removedAlerts();
    if (!removed.isEmpty()) {
      lines.add("Removed alerts: " + Listing.of(removed, 5));
    }
    return lines;
  }

  /** Says what the comparison shows, and what it leaves open. */
  static String withoutDefects(Audit audit, Baseline.Coverage coverage) {
    List<String> sentences = new ArrayList<>();
    if (audit.findings().stream().anyMatch(ChangeChecks::leavesChangeOpen)) {
      sentences.add("Skew cannot judge a part of the change. Read the note not-compared below.");
    } else if (coverage.wiredAlerts() == 0 && coverage.jobs() == 0) {
      sentences.add(
          "The earlier commit shows no wired alert and no scrape job, so only the findings were compared.");
    } else {
      sentences.add(
          "Skew compared %s and %s, and found no %sregression."
              .formatted(
                  Sentences.count(coverage.wiredAlerts(), "wired alert"),
                  Sentences.count(coverage.jobs(), "scrape job"),
                  audit.silenced().isEmpty() ? "" : "unaccepted "));
    }
    if (coverage.unknownAlerts() > 0) {
      sentences.add(
          "It can miss the loss of %s whose answer was already unknown."
              .formatted(Sentences.count(coverage.unknownAlerts(), "alert")));
    }
    if (!audit.knownFindings().isEmpty() || !audit.silenced().isEmpty()) {
      sentences.add("--verbose lists the known and the silenced findings.");
    }
    return String.join(" ", sentences);
  }
}
