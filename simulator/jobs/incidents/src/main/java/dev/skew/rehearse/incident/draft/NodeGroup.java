package dev.skew.rehearse.incident.draft;

import dev.skew.rehearse.incident.draft.SystemTerms.Setting;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The simulated nodes of one system, each of which represents at most one host of a document. If
 * the system has a primary, that is node 0.
 *
 * @param hosts the hosts that run the system, in the order of their first mention
 * @param statedSize the number of servers, if the document states it
 */
record NodeGroup(
    String system, List<String> hosts, Optional<Integer> statedSize, InitialRoles roles) {

  static final int MAX_SIZE = 9;

  /** The stated or usual size, or more if the hosts need more nodes. */
  int size() {
    int unnamedPrimaries = hasPrimary() && primary().isEmpty() ? 1 : 0;
    int size =
        Math.max(
            hosts.size() + unnamedPrimaries, statedSize.orElse(DraftInventory.defaultSize(system)));
    if (statedSize.isEmpty() && SystemTerms.of(system).has(Setting.LEADER)) {
      size = likelyVoters(size);
    }
    return Math.min(size, MAX_SIZE);
  }

  /** A cluster that elects a leader has an odd size. A member numbered 4 or 5 suggests five. */
  private int likelyVoters(int atLeast) {
    int odd = atLeast % 2 == 0 ? atLeast + 1 : atLeast;
    return hosts.contains(node(4)) || hosts.contains(node(5)) ? Math.max(odd, 5) : odd;
  }

  /**
   * The node of each host for which there is room. After the primary is placed, a host gets the
   * node of its own name if that is free. The others get the remaining nodes in alphabetical order.
   */
  Map<String, String> nodeByHost() {
    Map<String, String> placed = new LinkedHashMap<>();
    primary().ifPresent(host -> placed.put(host, node(0)));
    int firstFree = hasPrimary() ? 1 : 0;
    List<String> free =
        new ArrayList<>(IntStream.range(firstFree, size()).mapToObj(this::node).toList());
    for (String host : hosts) {
      if (!placed.containsKey(host) && free.contains(host)) {
        free.remove(host);
        placed.put(host, host);
      }
    }
    List<String> others =
        hosts.stream()
            .filter(host -> !placed.containsKey(host))
            .limit(free.size())
            .sorted()
            .toList();
    others.forEach(host -> placed.put(host, free.remove(0)));
    return placed;
  }

  List<String> assumptions() {
    List<String> assumptions = new ArrayList<>();
    Optional<String> primary = primary();
    if (primary.isPresent() && !primary.equals(roles.primary())) {
      assumptions.add("The %s primary is assumed to be %s.".formatted(system, primary.get()));
    }
    int withoutNode = hosts.size() - nodeByHost().size();
    if (withoutNode > 0) {
      assumptions.add(
          "The %s nodes are limited to %d; %d more hosts have no node and get no suggestions."
              .formatted(system, size(), withoutNode));
    }
    return assumptions;
  }

  private Optional<String> primary() {
    return hasPrimary()
        ? roles.primary().filter(hosts::contains).or(this::assumedPrimary)
        : Optional.empty();
  }

  /** Among the hosts that are not known as replicas, the one numbered 0, or else the first. */
  private Optional<String> assumedPrimary() {
    List<String> candidates = hosts.stream().filter(host -> !roles.isReplica(host)).toList();
    return candidates.contains(node(0)) ? Optional.of(node(0)) : candidates.stream().findFirst();
  }

  private boolean hasPrimary() {
    return SystemTerms.of(system).has(Setting.PRIMARY);
  }

  private String node(int index) {
    return system + "-" + index;
  }
}
