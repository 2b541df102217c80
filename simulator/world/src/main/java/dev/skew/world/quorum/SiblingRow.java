package dev.skew.world.quorum;

import static dev.skew.kernel.Checks.check;

import dev.skew.world.clock.VectorClock;
import dev.skew.world.quorum.Claim.WriteId;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Siblings, each identified by its dot, with one causal context: the compact form of dotted version
 * vectors (Preguiça et al. 2010; Almeida et al. 2014).
 *
 * <p>The context covers every dot that the row has ever held, so a version that the other row lacks
 * but covers has been overwritten. This is sound because the node that creates a dot stores and
 * sends the whole row, never the new version alone. With elements as versions, the same structure
 * is an add-wins set.
 */
final class SiblingRow implements Row {

  static final SiblingRow EMPTY = new SiblingRow(VectorClock.EMPTY, List.of(), 0);

  private static final int OVERHEAD_BYTES = 24;
  private static final int ENTRY_BYTES = 12;

  private final VectorClock context;
  private final List<Version> versions;
  private final long changedAtNanos;
  private final long hash;
  private final int sizeBytes;

  /** Cached, because replicas share a row and each reads its values. */
  private @Nullable List<String> values;

  private SiblingRow(VectorClock context, List<Version> versions, long changedAtNanos) {
    this.context = context;
    this.versions = versions;
    this.changedAtNanos = changedAtNanos;

    long digest = changedAtNanos;
    int bytes = OVERHEAD_BYTES + ENTRY_BYTES * context.size();
    for (int i = 0; i < context.size(); i++) {
      digest = Hashing.combine(digest, context.actorAt(i));
      digest = Hashing.combine(digest, context.counterAt(i));
    }
    for (Version version : versions) {
      digest = Hashing.combine(digest, version.actor);
      digest = Hashing.combine(digest, version.counter);
      bytes += ENTRY_BYTES + version.bytes;
    }
    this.hash = digest;
    this.sizeBytes = bytes;
  }

  /**
   * One sibling.
   *
   * @param actor the writer; see {@link ActorIds}
   * @param counter the actor's write counter
   * @param atNanos the coordinator's wall time, which does not affect causality
   * @param isHearsay see {@link Claim#isHearsay}
   */
  record Version(
      int actor, long counter, String value, int bytes, long atNanos, boolean isHearsay) {

    Version(int actor, long counter, String value, int bytes, long atNanos) {
      this(actor, counter, value, bytes, atNanos, /* isHearsay= */ false);
    }

    Version withValue(String other) {
      return new Version(actor, counter, other, bytes, atNanos);
    }

    Version withHearsay(boolean isNowHearsay) {
      return new Version(actor, counter, value, bytes, atNanos, isNowHearsay);
    }

    WriteId write() {
      return new WriteId(counter, 0, actor);
    }

    boolean isSameWriteAs(Version other) {
      return actor == other.actor && counter == other.counter;
    }

    boolean isCoveredBy(VectorClock clock) {
      return clock.get(actor) >= counter;
    }
  }

  VectorClock context() {
    return context;
  }

  @Override
  public VectorClock clock() {
    return context;
  }

  List<Version> versions() {
    return versions;
  }

  /** Adds a version with a new dot, overwriting those that {@code seen} covers. */
  SiblingRow with(VectorClock seen, Version version, long atNanos) {
    check(!version.isCoveredBy(context), "version %s is already in the context", version);
    List<Version> survivors = new ArrayList<>(versions.size() + 1);
    keepUnseen(seen, survivors);
    insert(survivors, version);
    VectorClock after = context.merge(seen).with(version.actor, version.counter);
    return new SiblingRow(after, survivors, Math.max(changedAtNanos, atNanos));
  }

  /** Removes the versions that {@code seen} covers. */
  SiblingRow without(VectorClock seen, long atNanos) {
    List<Version> survivors = new ArrayList<>(versions.size());
    keepUnseen(seen, survivors);
    return new SiblingRow(context.merge(seen), survivors, Math.max(changedAtNanos, atNanos));
  }

  /** Adds an element to a set, or adds it again under a new dot. */
  SiblingRow withElement(Version version, long atNanos) {
    SiblingRow rest = withoutElement(version.value, atNanos);
    return rest.with(VectorClock.EMPTY, version, atNanos);
  }

  SiblingRow withoutElement(String value, long atNanos) {
    List<Version> survivors = new ArrayList<>(versions);
    survivors.removeIf(version -> version.value.equals(value));
    return new SiblingRow(context, survivors, Math.max(changedAtNanos, atNanos));
  }

  private void keepUnseen(VectorClock seen, List<Version> survivors) {
    for (Version version : versions) {
      if (!version.isCoveredBy(seen)) {
        survivors.add(version);
      }
    }
  }

  @Override
  public SiblingRow merge(Row other) {
    check(other instanceof SiblingRow, "cannot merge a sibling row with a %s", other.getClass());
    SiblingRow that = (SiblingRow) other;
    if (hash == that.hash || that == EMPTY) {
      return this;
    }
    if (this == EMPTY) {
      return that;
    }
    List<Version> survivors = survivors(that);
    VectorClock both = context.merge(that.context);
    long changed = Math.max(changedAtNanos, that.changedAtNanos);
    SiblingRow merged = new SiblingRow(both, survivors, changed);
    if (merged.hash == hash) {
      return this;
    }
    return merged.hash == that.hash ? that : merged;
  }

  /** The versions that both rows hold, and those that the other row's context does not cover. */
  private List<Version> survivors(SiblingRow that) {
    List<Version> survivors = new ArrayList<>(versions.size() + that.versions.size());
    int i = 0;
    int j = 0;
    while (i < versions.size() || j < that.versions.size()) {
      Version mine = i < versions.size() ? versions.get(i) : null;
      Version theirs = j < that.versions.size() ? that.versions.get(j) : null;
      if (theirs == null || (mine != null && isBefore(mine, theirs))) {
        addUnlessCovered(survivors, versions.get(i++), that.context);
      } else if (mine == null || isBefore(theirs, mine)) {
        addUnlessCovered(survivors, theirs, context);
        j++;
      } else {
        survivors.add(mine);
        i++;
        j++;
      }
    }
    return survivors;
  }

  private static void addUnlessCovered(
      List<Version> survivors, Version version, VectorClock context) {
    if (!version.isCoveredBy(context)) {
      survivors.add(version);
    }
  }

  /** Keeps the list sorted by dot, so that equal sets are equal lists. */
  private static void insert(List<Version> sorted, Version version) {
    int at = sorted.size();
    while (at > 0 && isBefore(version, sorted.get(at - 1))) {
      at--;
    }
    sorted.add(at, version);
  }

  private static boolean isBefore(Version one, Version other) {
    return one.actor != other.actor ? one.actor < other.actor : one.counter < other.counter;
  }

  @Override
  public List<Claim> claims() {
    List<Claim> claims = new ArrayList<>(versions.size());
    for (Version version : versions) {
      claims.add(new Claim(version.write(), version.value, version.isHearsay));
    }
    return claims;
  }

  @Override
  public boolean contradicts(Row other) {
    if (this == other || !(other instanceof SiblingRow that)) {
      return false;
    }
    for (Version mine : versions) {
      Version theirs = that.version(mine);
      if (theirs != null && !theirs.value.equals(mine.value)) {
        return true;
      }
    }
    return false;
  }

  private @Nullable Version version(Version same) {
    for (Version version : versions) {
      if (version.isSameWriteAs(same)) {
        return version;
      }
    }
    return null;
  }

  @Override
  public SiblingRow amendedBy(Row other, boolean isHearsayOnly) {
    return other instanceof SiblingRow that
        ? mapped(mine -> amended(mine, mine.isHearsay || !isHearsayOnly, that))
        : this;
  }

  private static Version amended(Version mine, boolean isAmendable, SiblingRow other) {
    Version theirs = isAmendable ? other.version(mine) : null;
    return theirs == null || theirs.value.equals(mine.value) ? mine : theirs;
  }

  @Override
  public SiblingRow vouched(Predicate<WriteId> isHearsay) {
    return mapped(
        version -> {
          boolean now = isHearsay.test(version.write());
          return now == version.isHearsay ? version : version.withHearsay(now);
        });
  }

  @Override
  public SiblingRow forged(UnaryOperator<String> change) {
    if (versions.isEmpty()) {
      return this;
    }
    Version last = versions.get(versions.size() - 1);
    String forgedValue = change.apply(last.value);
    return mapped(one -> one.isSameWriteAs(last) ? one.withValue(forgedValue) : one);
  }

  @SuppressWarnings("ReferenceEquality") // identity means that nothing changed
  private SiblingRow mapped(UnaryOperator<Version> change) {
    List<Version> after = versions;
    for (int i = 0; i < versions.size(); i++) {
      Version changed = change.apply(versions.get(i));
      if (changed != versions.get(i)) {
        after = after == versions ? new ArrayList<>(versions) : after;
        after.set(i, changed);
      }
    }
    return after == versions ? this : new SiblingRow(context, after, changedAtNanos);
  }

  @Override
  public List<String> values() {
    List<String> cached = values;
    if (cached == null) {
      cached = distinctValues();
      values = cached;
    }
    return cached;
  }

  private List<String> distinctValues() {
    if (versions.size() == 1) {
      return List.of(versions.get(0).value);
    }
    Set<String> distinct = new LinkedHashSet<>();
    for (Version version : versions) {
      distinct.add(version.value);
    }
    return List.copyOf(distinct);
  }

  /** The elements of a set, in their natural order. */
  List<String> elements() {
    Set<String> sorted = new TreeSet<>();
    versions.forEach(version -> sorted.add(version.value));
    return List.copyOf(sorted);
  }

  @Override
  public int versionCount() {
    return versions.size() < 2 ? versions.size() : values().size();
  }

  @Override
  public List<Integer> writers() {
    Set<Integer> nodes = new TreeSet<>();
    versions.forEach(version -> nodes.add(ActorIds.nodeIndexOf(version.actor)));
    return List.copyOf(nodes);
  }

  @Override
  public boolean isTombstone() {
    return versions.isEmpty();
  }

  @Override
  public long changedAtNanos() {
    return changedAtNanos;
  }

  @Override
  public long hash() {
    return hash;
  }

  @Override
  public int sizeBytes() {
    return sizeBytes;
  }

  @Override
  public String toString() {
    return "{" + context + "}" + versions;
  }
}
