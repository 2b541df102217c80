package dev.skew.audit.check.connection;

import dev.skew.monitoring.Wiring;
import dev.skew.monitoring.evidence.Fact;
import dev.skew.monitoring.repository.Container;
import dev.skew.monitoring.repository.FileNames;
import dev.skew.monitoring.repository.Mount;
import dev.skew.monitoring.routing.Router;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The containers that run a routing configuration, and whether they get it as it is written. */
record RoutingDeployment(Wiring wiring, Router router, List<Container> alertmanagers) {

  static Stream<RoutingDeployment> in(Wiring wiring) {
    return wiring.routers().stream()
        .map(
            router ->
                new RoutingDeployment(
                    wiring, router, wiring.containers().stream().filter(router::isRunBy).toList()));
  }

  /** A file inside another is filled in with it, and Ansible renders its templates. */
  boolean isMountedUnchanged() {
    return !alertmanagers.isEmpty()
        && !Mount.isEmbedded(router.file().id())
        && alertmanagers.stream().noneMatch(each -> each.hasOtherFiles() || each.isOfAnsible());
  }

  /** A script can edit a file in place. */
  Optional<Fact> editingScript() {
    return wiring
        .references()
        .to(FileNames.last(router.file().id()))
        .or(wiring.references()::substitutionInAnyFile);
  }
}
