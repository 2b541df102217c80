package dev.skew.system.pekko.api;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A node whose process is running, at one moment. Each list is in alphabetical order.
 *
 * @param singletons the names of the cluster singletons that run on it
 * @param entities its sharded entities, each as {@code TYPE/ID}
 * @param actors the paths of its actors below the guardian, such as {@code /user/worker}
 * @param facts what its adapter has last {@linkplain Facts#set reported}
 */
public record NodeState(
    String name,
    Membership membership,
    List<String> singletons,
    List<String> entities,
    List<String> actors,
    SortedMap<String, String> facts) {

  public NodeState {
    singletons = List.copyOf(singletons);
    entities = List.copyOf(entities);
    actors = List.copyOf(actors);
    facts = Collections.unmodifiableSortedMap(new TreeMap<>(facts));
  }
}
