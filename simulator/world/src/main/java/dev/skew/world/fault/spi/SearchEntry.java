package dev.skew.world.fault.spi;

import dev.skew.world.fault.FaultScope;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The variants of a fault that {@code skew search} tries.
 *
 * @param flags that all variants have; may be empty
 * @param targets values of the target flag, the fewest nodes first; null for groups of each role
 * @param needsPeers whether the group must leave some nodes out
 * @param strengths further flags, the weakest first
 */
public record SearchEntry(
    String name,
    String flags,
    String targetFlag,
    @Nullable Function<FaultScope, List<String>> targets,
    boolean needsPeers,
    List<String> strengths) {

  /** Tried on one node, a minority, a majority and all nodes of each role. */
  public static SearchEntry perRole(String name, String... strengths) {
    return new SearchEntry(name, "", "--nodes", null, /* needsPeers= */ false, List.of(strengths));
  }

  /** Tried on the given targets, if there are any. */
  public static SearchEntry at(
      String name,
      String targetFlag,
      Function<FaultScope, List<String>> targets,
      String... strengths) {
    return new SearchEntry(name, "", targetFlag, targets, false, List.of(strengths));
  }

  /** Tried on each node of one role. */
  public static SearchEntry onEachNode(String name, String role, String... strengths) {
    return at(
        name,
        "--nodes",
        scope -> scope.withRole(role).stream().map(each -> each.id().name()).toList(),
        strengths);
  }

  public SearchEntry withFlags(String common) {
    return new SearchEntry(name, common, targetFlag, targets, needsPeers, strengths);
  }

  public SearchEntry exceptAll() {
    return new SearchEntry(name, flags, targetFlag, targets, /* needsPeers= */ true, strengths);
  }
}
