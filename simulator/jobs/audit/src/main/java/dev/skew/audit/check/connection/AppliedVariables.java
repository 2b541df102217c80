package dev.skew.audit.check.connection;

import dev.skew.audit.check.Inspection;
import dev.skew.audit.finding.AuditFinding;
import dev.skew.monitoring.Wiring;
import dev.skew.monitoring.evidence.Fact;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.kustomize.VerbatimFiles;
import dev.skew.monitoring.operator.OperatorSelection;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.Container;
import dev.skew.monitoring.repository.Manifest;
import dev.skew.monitoring.routing.Integration;
import dev.skew.monitoring.routing.Router;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the variables in receivers that Flux or Argo CD applies as they are written. */
record AppliedVariables(Inspection inspection) {
  static final Fact ASSUMPTION =
      Origin.ASSUMED.says("Flux and Argo CD fill in variables only where these files tell them to");

  private static final Pattern VARIABLE = Pattern.compile("\\$\\{\\w++(:?[-=][^}$]*+)?}");

  Stream<AuditFinding> findings() {
    if (inspection.live().isPresent()) {
      return Stream.empty();
    }
    return inspection.wiring().alertmanagers().routers().stream()
        .filter(this::isReadUnchanged)
        .flatMap(router -> Integration.of(router).stream())
        .flatMap(each -> check(each).stream());
  }

  /** A script in a pod can fill in a file before Alertmanager reads it. */
  private boolean isReadUnchanged(Router router) {
    Wiring wiring = inspection.wiring();
    List<Container> running = wiring.containers().stream().filter(router::isRunBy).toList();
    if (!running.isEmpty()) {
      return running.stream().noneMatch(Container::hasOtherFiles);
    }
    List<OperatorSelection> operated = wiring.operator().alertmanagers();
    return !router.branches().isEmpty()
        || (!operated.isEmpty()
            && operated.stream().allMatch(each -> each.manifest().provenance().doubt().isEmpty()));
  }

  private Optional<AuditFinding> check(Integration integration) {
    return integration
        .settingWithVariable()
        .filter(this::isFinal)
        .flatMap(
            setting ->
                verbatimFiles()
                    .of(setting.origin().source())
                    .map(
                        reason ->
                            ConnectionChecks.UNEXPANDED_VARIABLE
                                .warning(
                                    setting.origin(),
                                    "nothing fills in the variable in the receiver "
                                        + integration.receiver(),
                                    "write the value, take it from a Secret, or let the deployment substitute it")
                                .because(List.of(reason, ASSUMPTION))
                                .breaking(integration.part())));
  }

  private VerbatimFiles verbatimFiles() {
    return inspection.shared(
        VerbatimFiles.class, each -> new VerbatimFiles(each.wiring().repository()));
  }

  /**
   * Whether the team wrote the variable in a manifest that no other values or patches can change.
   */
  private boolean isFinal(ConfigFile setting) {
    List<Manifest> holders =
        inspection.wiring().repository().manifests().stream()
            .filter(each -> each.file().id().equals(setting.origin().source()))
            .toList();
    return VARIABLE.matcher(setting.text()).find()
        && holders.stream().anyMatch(each -> each.file().mentions(setting.text()))
        && holders.stream()
            .allMatch(each -> each.unapplied().isEmpty() && !each.file().has("spec", "valuesFrom"));
  }
}
