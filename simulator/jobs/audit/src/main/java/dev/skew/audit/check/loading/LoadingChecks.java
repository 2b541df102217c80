package dev.skew.audit.check.loading;

import dev.skew.audit.check.Check;
import dev.skew.audit.check.CheckInfo;
import dev.skew.audit.finding.Stage;
import java.util.List;

/** Lists and describes the checks of this package. */
public final class LoadingChecks {
  static final CheckInfo INVALID_FILE =
      CheckInfo.of(
          "invalid-file",
          List.of(Stage.LOAD, Stage.SCRAPE, Stage.DELIVER),
          "A configuration, rule file or resource that a program such as Prometheus or Alertmanager would refuse. One invalid rule file keeps the Prometheus that loads it from starting.");
  static final CheckInfo NOT_LOADED =
      CheckInfo.of(
          "not-loaded",
          List.of(Stage.LOAD),
          "Rules that no server loads, for example because no `rule_files` pattern or `ruleSelector` matches them, or because their kustomization omits them.");

  public static final List<Check> ALL =
      List.of(
          new InvalidFileCheck(INVALID_FILE),
          new UnknownKeyCheck(
              CheckInfo.of(
                  "unknown-key",
                  List.of(Stage.LOAD, Stage.SCRAPE, Stage.DELIVER),
                  "A misspelled or misplaced key, such as one in `prometheus.yml`, or a key or flag that the version in use lacks. A key that may be valid, although Skew does not know it, gets a note.")),
          new NotReadCheck(
              CheckInfo.of(
                  "not-read",
                  List.of(),
                  "Something that Skew could not audit, such as an encrypted file, an unrendered chart or a rule in another query language.")),
          new NotLoadedCheck(NOT_LOADED),
          new MissingRuleFileCheck(
              CheckInfo.of(
                  "missing-rule-file",
                  List.of(Stage.LOAD),
                  "A `rule_files` pattern that matches no file, which Prometheus accepts silently.")),
          new NotDeployedCheck(
              CheckInfo.of(
                  "not-deployed",
                  List.of(Stage.LOAD, Stage.SCRAPE, Stage.DELIVER),
                  "A monitor, an exporter or a configuration that its kustomization omits. Also a kustomization with monitoring that lists a missing file.")));

  private LoadingChecks() {}
}
