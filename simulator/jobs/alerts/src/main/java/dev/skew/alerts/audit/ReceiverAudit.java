package dev.skew.alerts.audit;

import dev.skew.alerts.evidence.Fact;
import dev.skew.alerts.repository.ConfigFile;
import dev.skew.alerts.repository.Container;
import dev.skew.alerts.repository.FileNames;
import dev.skew.alerts.repository.Mount;
import dev.skew.alerts.wiring.Address;
import dev.skew.alerts.wiring.Integration;
import dev.skew.alerts.wiring.Router;
import dev.skew.alerts.wiring.Wiring;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Checks the settings of the receivers of one routing, and the addresses to which they send. */
final class ReceiverAudit {
  private final Wiring wiring;
  private final Router router;
  private final List<AuditFinding> findings = new ArrayList<>();

  /** The receivers that have an integration without a finding. */
  private final Set<String> sound = new TreeSet<>();

  ReceiverAudit(Wiring wiring, Router router) {
    this.wiring = wiring;
    this.router = router;
    List<Container> alertmanagers = wiring.containers().stream().filter(router::isRunBy).toList();
    List<Integration> integrations = Integration.of(router);
    for (Integration each : integrations) {
      List<AuditFinding> defects =
          alertmanagers.isEmpty()
              ? checkService(each).stream().toList()
              : alertmanagers.stream()
                  .flatMap(container -> check(each, container).stream())
                  .toList();
      if (defects.isEmpty() || defects.size() < alertmanagers.size()) {
        sound.add(each.receiver());
      } else {
        findings.add(defects.get(0));
      }
    }
    checkKeys(integrations);
  }

  List<AuditFinding> findings() {
    return findings;
  }

  boolean isAnySound(List<String> receivers) {
    return receivers.stream().anyMatch(sound::contains);
  }

  /** A later version can add a key, so this is no error. */
  private void checkKeys(List<Integration> integrations) {
    List<Fact> unknown = new ArrayList<>();
    for (Integration each : integrations) {
      for (String key : each.unknownKeys()) {
        unknown.add(each.settings().originAt(key).says(each.list() + " has no key " + key));
      }
    }
    if (!unknown.isEmpty()) {
      sound.clear();
      findings.add(
          Check.INVALID_FILE
              .at(
                  unknown.get(0).origin(),
                  Level.WARNING,
                  "Alertmanager refuses a configuration with unknown keys",
                  "remove or rename them, and confirm with amtool check-config")
              .because(unknown));
    }
  }

  private Optional<AuditFinding> check(Integration integration, Container alertmanager) {
    Optional<ConfigFile> variable = integration.settingWithVariable();
    if (variable.isPresent()) {
      return checkVariable(variable.get(), alertmanager);
    }
    return integration
        .destination()
        .flatMap(
            setting ->
                Address.parse(setting.text())
                    .flatMap(
                        address ->
                            new AddressCheck(wiring, alertmanager)
                                .check(address, setting.origin())));
  }

  private Optional<AuditFinding> checkService(Integration integration) {
    ServiceAddressCheck services = new ServiceAddressCheck(wiring, Optional.empty());
    return integration
        .destination()
        .flatMap(
            setting ->
                Address.parse(setting.text())
                    .flatMap(address -> services.check(address, setting.origin())));
  }

  /** A file inside another is filled in with it, and a script can edit a file in place. */
  private Optional<AuditFinding> checkVariable(ConfigFile setting, Container alertmanager) {
    String id = router.file().id();
    if (Mount.isEmbedded(id) || alertmanager.hasOtherFiles()) {
      return Optional.empty();
    }
    Optional<Fact> script =
        wiring.references().to(FileNames.last(id)).or(() -> wiring.references().to("envsubst"));
    return Optional.of(
        Check.UNEXPANDED_VARIABLE
            .at(
                router.file().originAt("receivers"),
                script.isPresent() ? Level.NOTE : Level.WARNING,
                "Alertmanager does not expand the variables in these receivers",
                "fill them in before it starts, or use a key such as api_url_file")
            .because(alertmanager.origin().says("mounts the file as it is"))
            .because(script.stream().toList())
            .because(setting.origin().says("has a variable")));
  }
}
