package dev.skew.system.etcd;

import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.StoreUse;
import dev.skew.system.etcd.server.KeyRange;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The keys that workloads and other systems use. The checkers know their history, so operators must
 * not add to it.
 */
final class WorkloadKeys {

  /** The keys in {@code [prefix + first, prefix + end)}. */
  private record Space(String prefix, String first, char end) {}

  private final List<Space> spaces;

  WorkloadKeys(Scenario scenario) {
    Stream<Space> numbered =
        scenario.workloads().stream()
            .filter(each -> each.targetName().equals(EtcdSystem.TARGET))
            .map(each -> new Space(each.keys().prefix(), "0", (char) ('9' + 1)));
    Stream<Space> ofServers =
        StoreUse.of(EtcdSystem.ROLE, scenario).stream()
            .map(each -> new Space(each.keyPrefix(), "", Character.MAX_VALUE));
    spaces = Stream.concat(numbered, ofServers).distinct().toList();
  }

  /** Whether a key is a workload's prefix followed by a digit, or has the prefix of a server. */
  boolean contains(String key) {
    return prefixIn(KeyRange.of(key)).isPresent();
  }

  /** The prefix of a client that can have keys in a range. */
  Optional<String> prefixIn(KeyRange range) {
    return spaces.stream()
        .filter(each -> range.overlaps(each.prefix + each.first, each.prefix + each.end))
        .map(Space::prefix)
        .findFirst();
  }
}
