package dev.skew.world.quorum;

import dev.skew.kernel.text.Keyword;
import dev.skew.world.kv.MergedValue;
import dev.skew.world.quorum.SiblingRow.Version;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;

/**
 * How the store merges siblings, like the merge functions of Couchbase's custom conflict
 * resolution. Conflicts that a policy cannot resolve are left to a client or an operator.
 */
public enum MergePolicy implements Keyword {
  /** No automatic merge: a client or an operator merges. */
  MANUAL,
  /** The union of all siblings, as in Dynamo's carts (2007, section 4.4); nothing is lost. */
  UNION,
  /** The longest value; a tie stays unresolved. */
  LONGEST,
  /** The value whose coordinator is last in the member list; a tie stays unresolved. */
  HIGHEST_WRITER,
  /** The value with the latest coordinator wall time, which amounts to last write wins. */
  NEWEST;

  /**
   * The result of a merge.
   *
   * @param bytes size of the value
   */
  record Merged(String value, int bytes) {

    private static Merged of(Version version) {
      return new Merged(version.value(), version.bytes());
    }
  }

  /** Whether {@link #merge} would succeed with the same arguments. */
  boolean canMerge(Collection<Version> versions, int limit) {
    return switch (this) {
      case MANUAL -> false;
      case UNION -> countParts(versions) <= limit;
      case LONGEST, HIGHEST_WRITER, NEWEST -> winners(versions).size() == 1;
    };
  }

  /**
   * Merges versions.
   *
   * @param limit the maximum number of client values in the result, since an unbounded union is
   *     equivalent to a sibling explosion
   * @return empty if the policy cannot resolve the conflict
   */
  Optional<Merged> merge(Collection<Version> versions, int limit) {
    if (!canMerge(versions, limit)) {
      return Optional.empty();
    }
    return Optional.of(this == UNION ? union(versions) : winners(versions).iterator().next());
  }

  /** Counts the distinct client values in the versions. */
  private static int countParts(Collection<Version> versions) {
    Set<String> parts = new HashSet<>();
    versions.forEach(version -> parts.addAll(MergedValue.parts(version.value())));
    return parts.size();
  }

  private static Merged union(Collection<Version> versions) {
    Set<String> distinct = new LinkedHashSet<>();
    int bytes = 0;
    for (Version version : versions) {
      bytes += distinct.add(version.value()) ? version.bytes() : 0;
    }
    return new Merged(MergedValue.union(distinct), bytes);
  }

  /** The values with the highest rank. */
  private Set<Merged> winners(Collection<Version> versions) {
    long maxRank = versions.stream().mapToLong(this::rank).max().orElseThrow();
    Set<Merged> winners = new LinkedHashSet<>();
    for (Version version : versions) {
      if (rank(version) == maxRank) {
        winners.add(Merged.of(version));
      }
    }
    return winners;
  }

  private long rank(Version version) {
    return switch (this) {
      case LONGEST -> version.value().length();
      case HIGHEST_WRITER -> ActorIds.nodeIndexOf(version.actor());
      case NEWEST -> version.atNanos();
      case MANUAL, UNION -> throw new AssertionError(this + " ranks nothing");
    };
  }
}
