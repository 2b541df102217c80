package dev.skew.audit.format;

import dev.skew.audit.AlertPath;
import dev.skew.audit.Assumption;
import dev.skew.audit.Audit;
import dev.skew.audit.Unknown;
import dev.skew.audit.change.Baseline;
import dev.skew.audit.finding.AlertName;
import dev.skew.audit.finding.AuditFinding;
import dev.skew.kernel.text.JsonObject;
import dev.skew.monitoring.evidence.Fact;
import dev.skew.monitoring.evidence.Origin;

/** An audit as JSON. The schema {@code Audit} in {@code openapi.yaml} describes the fields. */
public final class AuditJson {
  private AuditJson() {}

  public static void write(JsonObject json, Audit audit) {
    json.put("passed", audit.defects().isEmpty())
        .put("summary", AuditText.summary(audit))
        .putObjects(
            "findings",
            audit.findings(),
            (fields, each) -> {
              writeFinding(fields, each);
              audit.baseline().ifPresent(baseline -> writeNovelty(fields, each, baseline));
            })
        .putObjects(
            "silenced",
            audit.silenced(),
            (fields, each) -> {
              writeFinding(fields, each.finding());
              fields.put("reason", each.reason().text());
            })
        .putObjects("alerts", audit.alerts(), AuditJson::writePath)
        .putObjects("unknowns", audit.unknowns(), AuditJson::writeUnknown)
        .putObjects("assumptions", audit.assumptions(), AuditJson::writeAssumption)
        .putObjects("servers", audit.servers(), AuditJson::writeOrigin)
        .putObjects("routings", audit.routings(), AuditJson::writeOrigin)
        .put("skipped", audit.skipped());
    audit.baseline().ifPresent(each -> writeChange(json.putObject("since"), each.commit(), audit));
  }

  private static void writeChange(JsonObject json, Baseline.Commit commit, Audit audit) {
    json.put("ref", commit.ref())
        .put("commit", commit.hash())
        .put("passed", audit.newDefects().isEmpty())
        .put("wiredAlerts", commit.coverage().wiredAlerts())
        .put("unknownAlerts", commit.coverage().unknownAlerts())
        .put("jobs", commit.coverage().jobs())
        .put("removedAlerts", commit.coverage().removedAlerts());
  }

  private static void writeNovelty(JsonObject json, AuditFinding finding, Baseline baseline) {
    json.put("new", baseline.isNew(finding))
        .putObjects("newAlerts", baseline.newAlertsOf(finding), AuditJson::writeName);
  }

  public static void writeFinding(JsonObject json, AuditFinding finding) {
    json.put("check", finding.check())
        .put("level", finding.level().label())
        .put("message", finding.message())
        .put("origin", JsonObject.of(finding.place(), AuditJson::writeOrigin))
        .putObjects("alerts", finding.alerts(), AuditJson::writeName)
        .putObjects("evidence", finding.evidence(), AuditJson::writeFact)
        .put("fix", finding.fix())
        .put("page", finding.page());
  }

  private static void writePath(JsonObject json, AlertPath path) {
    writeName(json, path.alert());
    json.put("wired", path.isWired().label())
        .put("loaded", path.loaded().answer().label())
        .put("scraped", path.scraped().answer().label())
        .put("canMatch", path.canMatch().label())
        .put("delivered", path.delivered().label())
        .put("receivers", path.receivers())
        .putObjects(
            "evidence",
            path.stages().flatMap(each -> each.evidence().stream()).distinct().toList(),
            AuditJson::writeFact);
  }

  private static void writeUnknown(JsonObject json, Unknown unknown) {
    json.put("id", unknown.doubt().label())
        .put("reason", unknown.doubt().reason())
        .put("remedy", unknown.doubt().remedy())
        .putObjects("alerts", unknown.alerts(), AuditJson::writeName)
        .putObjects("evidence", unknown.evidence(), AuditJson::writeFact);
  }

  private static void writeAssumption(JsonObject json, Assumption assumption) {
    json.put("text", assumption.text())
        .putObjects("alerts", assumption.alerts(), AuditJson::writeName);
  }

  private static void writeName(JsonObject json, AlertName alert) {
    json.put("name", alert.name())
        .put("origin", JsonObject.of(alert.origin(), AuditJson::writeOrigin));
  }

  private static void writeFact(JsonObject json, Fact fact) {
    json.put("text", fact.text())
        .put("origin", JsonObject.of(fact.origin(), AuditJson::writeOrigin));
  }

  private static void writeOrigin(JsonObject json, Origin origin) {
    json.put("kind", origin.kind().label()).putUnlessEmpty("source", origin.source());
    if (origin.isInFile()) {
      json.put("line", origin.line());
    }
  }
}
