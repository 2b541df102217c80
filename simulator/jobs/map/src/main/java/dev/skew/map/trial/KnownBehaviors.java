package dev.skew.map.trial;

import dev.skew.rehearse.monitor.Packed;
import dev.skew.rehearse.tune.rule.Candidates;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What alerts are already known to do in one run: from another rule set of this tuning, or from an
 * earlier tuning. Not thread-safe.
 */
final class KnownBehaviors {

  /**
   * Identifies an alert that can be evaluated alone.
   *
   * @param digest the digest of its definition and its candidate thresholds; empty if it cannot be
   *     stored
   */
  record Key(AlertDefinition definition, Candidates candidates, Optional<String> digest) {

    static Key of(AlertDefinition definition, Candidates candidates) {
      return new Key(
          definition, candidates, RunKey.of(definition, candidates.values()).map(RunKey::digest));
    }
  }

  private final Map<AlertDefinition, AlertBehavior> byDefinition =
      new HashMap<>(); // never iterated
  private final Map<String, AlertBehavior> stored = new HashMap<>(); // never iterated

  /**
   * The behaviors that this tuning has used. Only they are stored again, so that edits do not pile
   * up.
   */
  private final Map<String, AlertBehavior> used = new TreeMap<>();

  static KnownBehaviors read(Packed.In in) {
    KnownBehaviors known = new KnownBehaviors();
    for (int left = in.count(); left > 0; left--) {
      known.stored.put(in.text(), PackedBehavior.read(in));
    }
    return known;
  }

  void write(Packed.Out out) {
    out.list(
        used.entrySet(), each -> PackedBehavior.write(each.getValue(), out.text(each.getKey())));
  }

  /** Whether an alert was evaluated whose behavior is not stored yet. */
  boolean hasNew() {
    return !stored.keySet().containsAll(used.keySet());
  }

  Optional<AlertBehavior> find(Key key) {
    Optional<AlertBehavior> earlier = key.digest.map(stored::get);
    earlier.ifPresent(each -> add(key, each));
    return earlier.or(
        () ->
            Optional.ofNullable(byDefinition.get(key.definition))
                .flatMap(same -> same.sharedWith(key.candidates)));
  }

  void add(Key key, AlertBehavior behavior) {
    byDefinition.putIfAbsent(key.definition, behavior);
    key.digest.ifPresent(digest -> used.put(digest, behavior));
  }
}
