package dev.skew.rehearse.incident.draft;

import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * One occurrence of a host's name, and what the words around it say about the host.
 *
 * @param index the position of the name among the tokens of the clause
 */
record HostInClause(Clause clause, int index) {

  /** One label can apply to a list of all hosts of a system, with a comma after each. */
  private static final int MAX_LABEL_DISTANCE = 2 * NodeGroup.MAX_SIZE;

  private static final int NEARBY_WORDS_BEFORE = 2;
  private static final int NEARBY_WORDS_AFTER = 3;
  private static final int BACKWARD = -1;
  private static final int FORWARD = 1;

  private static final Set<String> DATABASE_WORDS = // never iterated
      Set.of("primary", "standby", "replica", "replicas", "replication");

  String name() {
    return clause.tokens().get(index).value();
  }

  /** The system in the host's name or label. A product takes precedence over "the database". */
  Optional<String> system() {
    return Stream.of(HostNames.groupOf(name()), systemInLabel(BACKWARD), systemInLabel(FORWARD))
        .flatMap(Optional::stream)
        .min(Comparator.comparing(SystemTerms.DATABASE::equals));
  }

  /**
   * Reads the words on one side of the name, as long as they describe the host. This finds a system
   * in "the MySQL primary kv-7" and "kv-7, an etcd member", but not in "kv-7 cannot reach etcd".
   */
  private Optional<String> systemInLabel(int step) {
    Optional<String> unnamedDatabase = Optional.empty();
    for (int i = index + step; Math.abs(i - index) <= MAX_LABEL_DISTANCE; i += step) {
      Optional<String> system = systemOf(clause.word(i));
      if (system.filter(SystemTerms::isRole).isPresent()) {
        return system;
      }
      if (system.isPresent()) {
        unnamedDatabase = system;
      } else if (!clause.says("label", i)) {
        break;
      }
    }
    return unnamedDatabase;
  }

  private static Optional<String> systemOf(String word) {
    return DATABASE_WORDS.contains(word)
        ? Optional.of(SystemTerms.DATABASE)
        : HostNames.systemOf(word);
  }

  boolean isCalledPrimary() {
    return name().contains("primary")
        || name().contains("master")
        || nearbyWords().filter(words -> words.says("called-primary")).isPresent();
  }

  boolean isCalledReplica() {
    return name().contains("replica")
        || nearbyWords().filter(words -> words.says("replica")).isPresent();
  }

  /** Whether the host is called the leader. "The new leader" does not count. */
  boolean isCalledLeader() {
    return nearbyWords().filter(words -> words.has("leader") && !words.has("new")).isPresent();
  }

  /** Whether the host is the source of a replica, as db-1 is in "db-2 is behind db-1". */
  boolean isSource() {
    return clause.says("source", index);
  }

  /** The words around the name; empty if they have another host, which they might describe. */
  private Optional<Clause> nearbyWords() {
    Clause words = clause.slice(index - NEARBY_WORDS_BEFORE, index + NEARBY_WORDS_AFTER + 1);
    return words.values(RowToken.HOST).size() == 1 ? Optional.of(words) : Optional.empty();
  }
}
