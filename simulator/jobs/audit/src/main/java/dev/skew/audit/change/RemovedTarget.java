package dev.skew.audit.change;

import dev.skew.monitoring.scrape.Address;
import dev.skew.monitoring.scrape.Target;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A listed address outside the files that no job scrapes any more.
 *
 * @param otherJob a job that still scrapes or probes the same host
 */
record RemovedTarget(Target target, Address address, Optional<String> otherJob) {

  /** Finds none if the job has as many targets as before, since a host can be replaced. */
  static List<RemovedTarget> between(Feed feed, Feed successor, List<Feed> current) {
    if (feed.workload().isPresent() || successor.targets().size() >= feed.targets().size()) {
      return List.of();
    }
    List<Feed> working = current.stream().filter(each -> each.works().isPossible()).toList();
    return feed.targets().stream()
        .filter(target -> !feed.job().probes(target))
        .flatMap(
            target ->
                watchedAt(target)
                    .filter(
                        address ->
                            working.stream().noneMatch(each -> watches(each, address::equals)))
                    .map(
                        address ->
                            new RemovedTarget(
                                target, address, otherJob(address, successor, working)))
                    .stream())
        .toList();
  }

  /** The machine of Prometheus itself outlasts any program on it, so it shows nothing. */
  private static Optional<String> otherJob(Address removed, Feed successor, List<Feed> working) {
    if (removed.isLoopback() || removed.host().equals("host.docker.internal")) {
      return Optional.empty();
    }
    return working.stream()
        .filter(each -> !each.job().name().equals(successor.job().name()))
        .filter(each -> watches(each, address -> address.host().equals(removed.host())))
        .map(each -> each.job().name())
        .findFirst();
  }

  private static boolean watches(Feed feed, Predicate<Address> isMeant) {
    return feed.targets().stream().flatMap(each -> watchedAt(each).stream()).anyMatch(isMeant);
  }

  private static Optional<Address> watchedAt(Target target) {
    return target.probed().or(target::address);
  }
}
