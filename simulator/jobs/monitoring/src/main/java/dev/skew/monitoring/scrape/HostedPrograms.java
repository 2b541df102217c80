package dev.skew.monitoring.scrape;

import dev.skew.monitoring.evidence.Fact;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.repository.AnsiblePlays;
import dev.skew.monitoring.repository.Container;
import dev.skew.monitoring.repository.Deployment;
import java.util.List;
import java.util.Optional;

/** Finds the containers in which Ansible runs a program on the hosts of its inventory. */
public final class HostedPrograms {
  public static final Fact IS_ONLY_INSTALLATION =
      Origin.ASSUMED.says("a program that Ansible starts in a container runs only in that way");

  private HostedPrograms() {}

  /** Returns none if another role seems to install the program too. */
  public static List<Container> running(KnownExporter program, Deployment deployment) {
    List<Container> containers =
        deployment.containers().stream()
            .filter(each -> KnownExporter.in(each).equals(Optional.of(program)))
            .toList();
    if (containers.isEmpty() || !containers.stream().allMatch(Container::isOfAnsible)) {
      return List.of();
    }
    List<String> roles =
        containers.stream()
            .flatMap(each -> AnsiblePlays.roleOf(each.origin().source()).stream())
            .toList();
    boolean hasOtherRole =
        deployment.tasks().plays().uses().stream()
            .filter(use -> !roles.contains(use.role()))
            .anyMatch(use -> installedBy(use).equals(Optional.of(program)));
    return hasOtherRole ? List.of() : containers;
  }

  /** The program after which a role is named. The role {@code node} sets up any machine. */
  public static Optional<KnownExporter> installedBy(AnsiblePlays.Use use) {
    return use.role().matches("nodes?|.*kubelet.*")
        ? Optional.empty()
        : KnownExporter.named(use.role());
  }
}
