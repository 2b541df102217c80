package dev.skew.audit.check.loading;

import dev.skew.audit.check.Check;
import dev.skew.audit.check.CheckInfo;
import dev.skew.audit.check.Inspection;
import dev.skew.audit.finding.AuditFinding;
import dev.skew.audit.trace.PlacedUnit;
import dev.skew.monitoring.Wiring;
import dev.skew.monitoring.evidence.Answer;
import dev.skew.monitoring.evidence.Conclusion;
import dev.skew.monitoring.evidence.Doubt;
import dev.skew.monitoring.evidence.Fact;
import dev.skew.monitoring.evidence.Objection;
import dev.skew.monitoring.evidence.Part;
import dev.skew.monitoring.evidence.Placeholders;
import dev.skew.monitoring.prometheus.PrometheusServer;
import dev.skew.monitoring.prometheus.RulePatterns;
import dev.skew.monitoring.prometheus.RuleValidator;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.FileNames;
import dev.skew.monitoring.repository.KustomizationFile;
import dev.skew.monitoring.repository.Repository;
import dev.skew.monitoring.repository.Subject;
import dev.skew.monitoring.repository.UnreadFile;
import dev.skew.monitoring.rules.RuleLoading;
import dev.skew.monitoring.rules.RuleUnit;
import dev.skew.observe.alert.HelmTemplate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Reports what a real program refuses. */
record InvalidFileCheck(CheckInfo info) implements Check {
  private static final int MAX_PROBLEMS = 5;
  private static final Pattern MONITORING =
      Pattern.compile("(?i)prometheus|alert|grafana|exporter|monitor|metrics");

  @Override
  public List<AuditFinding> run(Inspection inspection) {
    Wiring wiring = inspection.wiring();
    List<AuditFinding> findings = new ArrayList<>(new JinjaRefusals(wiring).findings());
    findings.addAll(new UnreadServices(wiring).findings());
    wiring.unread().stream()
        .filter(each -> each.cause() == UnreadFile.Cause.INVALID)
        .forEach(each -> findings.addAll(unparsed(each, wiring)));
    wiring.objections().stream()
        .filter(each -> each.kind() == Objection.Kind.REFUSED)
        .forEach(each -> findings.add(info.report(each)));
    for (PlacedUnit placed : inspection.units()) {
      if (isRefused(placed)) {
        findings.add(invalidRules(placed));
      } else {
        placed.loaders().forEach(loader -> findings.addAll(refusedBy(loader)));
      }
    }
    return findings;
  }

  @Override
  public boolean failsWithoutAlerts() {
    return true;
  }

  private List<AuditFinding> unparsed(UnreadFile file, Wiring wiring) {
    List<PrometheusServer> servers = wiring.servers();
    AuditFinding finding = info.error(file.origin(), file.detail(), "correct the file");
    boolean hasRules = file.subjects().contains(Subject.RULES);
    List<Part> stopped = new ArrayList<>();
    List<Part> endangered = new ArrayList<>();
    for (PrometheusServer server : servers) {
      if (server.rules() instanceof RulePatterns patterns) {
        Conclusion isLoaded = patterns.loads(file.id());
        if (RulePatterns.isProven(isLoaded) && (hasRules || server.container().isPresent())) {
          stopped.add(server.part());
        } else if (hasRules && isLoaded.isPossible()) {
          endangered.add(server.part());
        }
      }
    }
    if (!stopped.isEmpty()) {
      return List.of(finding.breaking(stopped));
    }
    if (!endangered.isEmpty()) {
      return List.of(
          finding,
          info.note(
                  file.origin(),
                  "Prometheus does not start if it is given this file",
                  finding.fix())
              .breaking(endangered));
    }
    List<RuleLoading> loaders =
        servers.stream()
            .filter(each -> each.origin().isInFile())
            .map(PrometheusServer::rules)
            .toList();
    boolean isUnused =
        file.subjects().equals(Set.of(Subject.RULES))
            && !loaders.isEmpty()
            && loaders.stream().allMatch(RulePatterns.class::isInstance);
    if (file.subjects().contains(Subject.ROUTING)) {
      return List.of(finding.breaking(new Part(Part.Kind.ALERTMANAGER, file.origin(), "")));
    }
    if (NotReadCheck.concernsMonitoring(file)) {
      return List.of(isUnused ? finding.asNote() : finding);
    }
    return mayDeployMonitoring(file, wiring.repository()) ? List.of(finding.asNote()) : List.of();
  }

  /** Other files, such as the workflows of CI, can have the same keys as a deployment. */
  private static boolean mayDeployMonitoring(UnreadFile file, Repository repository) {
    String name = file.origin().source();
    return KustomizationFile.is(name)
        || FileNames.last(name).contains("compose")
        || repository.linesOf(name).stream().anyMatch(MONITORING.asPredicate());
  }

  /** Prometheus and its operator reject a whole file for one error. */
  static boolean isRefused(PlacedUnit placed) {
    RuleUnit unit = placed.unit();
    boolean isForPrometheus =
        unit.form() == RuleUnit.Form.RESOURCE
            || unit.form() == RuleUnit.Form.FILE
            || placed.loaders().stream().anyMatch(InvalidFileCheck::readsFile);
    return !unit.problems().isEmpty()
        && isForPrometheus
        && !placed.isLeftOut()
        && !mayBecomeValid(unit)
        && !placed.isLoaded().doubt().equals(Optional.of(Doubt.OTHER_RULER));
  }

  /** A variable in the text of a notification explains no problem. */
  private static boolean mayBecomeValid(RuleUnit unit) {
    ConfigFile file = unit.file();
    return file.hasOptionalBlocks()
        || file.descendants()
            .anyMatch(
                value -> {
                  String text = value.text();
                  boolean isNotification =
                      value.root().parent().path().matches(".*\\.(annotations|labels)");
                  return text.contains("ENC[")
                      || (isNotification
                          ? (file.isTemplate() && text.contains("$$"))
                              || HelmTemplate.isIn(" " + text.replace('\n', ' '))
                          : file.isTemplate() && Placeholders.areIn(text));
                });
  }

  /** The operator leaves out an invalid resource, but an invalid file stops the server. */
  private static boolean readsFile(PlacedUnit.Loader loader) {
    return loader.server().rules() instanceof RulePatterns
        && loader.isLoaded().answer() == Answer.YES;
  }

  private AuditFinding invalidRules(PlacedUnit placed) {
    RuleUnit unit = placed.unit();
    List<PlacedUnit.Loader> stopped =
        placed.loaders().stream().filter(InvalidFileCheck::readsFile).toList();
    List<Part> parts = new ArrayList<>(List.of(unit.part()));
    stopped.forEach(each -> parts.add(each.server().part()));
    AuditFinding finding =
        info.error(
                unit.problems().get(0).origin(),
                "the rules are invalid, so "
                    + (stopped.isEmpty() ? "none of them is loaded" : "Prometheus does not start"),
                "correct them; skew check lists every problem")
            .breaking(parts)
            .because(firstProblems(unit));
    return stopped.isEmpty() ? finding : weighed(finding, stopped.get(0));
  }

  /** What is valid for other versions or other rulers, but not for this server. */
  private List<AuditFinding> refusedBy(PlacedUnit.Loader loader) {
    RuleUnit unit = loader.unit();
    PrometheusServer server = loader.server();
    List<Objection> objections = List.of();
    if (readsFile(loader)) {
      objections = new RuleValidator(server).checkFile(unit);
    } else if (unit.form() == RuleUnit.Form.RESOURCE
        && server.version().isPresent()
        && !server.isRunning()) {
      objections = new RuleValidator(server).checkResource(unit);
    }
    Part broken = readsFile(loader) ? server.part() : unit.part();
    return objections.stream()
        .limit(MAX_PROBLEMS)
        .map(each -> weighed(info.report(each).breaking(broken), loader))
        .toList();
  }

  private static AuditFinding weighed(AuditFinding finding, PlacedUnit.Loader loader) {
    return finding.because(
        loader.isLoaded().evidence().stream().filter(RulePatterns.PLACED_BY_NAME::equals).toList());
  }

  static List<Fact> firstProblems(RuleUnit unit) {
    return unit.problems().stream().limit(MAX_PROBLEMS).toList();
  }
}
