package dev.skew.audit.check.connection;

import dev.skew.audit.check.Check;
import dev.skew.audit.check.CheckInfo;
import dev.skew.audit.check.Inspection;
import dev.skew.audit.finding.AuditFinding;
import dev.skew.monitoring.evidence.Fact;
import dev.skew.monitoring.evidence.Part;
import dev.skew.monitoring.routing.Integration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Reports the variables in a file that Alertmanager gets as it is written. */
record UnexpandedVariableCheck(CheckInfo info) implements Check {
  @Override
  public List<AuditFinding> run(Inspection inspection) {
    Stream<AuditFinding> mounted =
        RoutingDeployment.in(inspection.wiring())
            .filter(RoutingDeployment::isMountedUnchanged)
            .flatMap(this::check);
    return Stream.concat(mounted, new AppliedVariables(inspection).findings()).toList();
  }

  @Override
  public boolean decides(AuditFinding finding) {
    return Check.super.decides(finding) || finding.evidence().contains(AppliedVariables.ASSUMPTION);
  }

  private Stream<AuditFinding> check(RoutingDeployment deployment) {
    AuditFinding finding =
        info.error(
                deployment.router().file().originAt("receivers"),
                "Alertmanager does not expand the variables in these receivers",
                "fill them in before it starts, or use a key such as api_url_file")
            .because(deployment.alertmanagers().get(0).origin().says("mounts the file as it is"));
    List<Part> broken = new ArrayList<>();
    List<Fact> variables = new ArrayList<>();
    for (Integration each : Integration.of(deployment.router())) {
      each.settingWithVariable()
          .ifPresent(
              setting -> {
                // An address that begins with a variable is no URL, so the whole file is refused.
                boolean isRefused =
                    setting.root().path().endsWith("url") && setting.text().startsWith("$");
                broken.add(isRefused ? deployment.router().part() : each.part());
                variables.add(setting.origin().says("has a variable"));
              });
    }
    return broken.isEmpty()
        ? Stream.empty()
        : Stream.of(finding.unless(deployment.editingScript()).because(variables).breaking(broken));
  }
}
