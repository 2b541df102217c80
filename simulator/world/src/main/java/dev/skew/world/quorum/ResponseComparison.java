package dev.skew.world.quorum;

import dev.skew.world.quorum.Claim.WriteId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Compares the responses to a read, write by write, to find Byzantine replicas.
 *
 * <p>Only two values for the same write are a contradiction; an older or missing version is normal.
 * A replica that received the write from its coordinator is a witness. One that copied it from a
 * single other replica has hearsay, and is neither counted nor accused. A value is accepted if it
 * has more witnesses than any other and at least two, or f + 1 with masking (masking quorums,
 * Malkhi and Reiter 1998). Fewer than three responses lead to no accusation. {@link Masking}
 * handles writes that only one response has.
 */
final class ResponseComparison {

  private final ReadOperation read;
  private final int witnessesNeeded;
  private final List<Accusation> accusations = new ArrayList<>();
  private int accused;
  private int refuted;
  private boolean isUnresolved;

  private ResponseComparison(ReadOperation read, int witnessesNeeded) {
    this.read = read;
    this.witnessesNeeded = witnessesNeeded;
  }

  /** Masks of the replicas that report one value for a write. */
  private static final class Support {
    int witnesses;
    int all;
  }

  /**
   * @param witnessesNeeded the witnesses that a value needs to be accepted over another
   */
  static ResponseComparison of(ReadOperation read, int witnessesNeeded) {
    ResponseComparison comparison = new ResponseComparison(read, witnessesNeeded);
    if (!read.isConsistent()) {
      comparison.compare();
    }
    return comparison;
  }

  /** Whether a write has two values and neither could be accepted. */
  boolean isUnresolved() {
    return isUnresolved;
  }

  /** The mask of the replicas whose responses are refuted. */
  int refuted() {
    return refuted;
  }

  /** The mask of the refuted replicas that claimed to be witnesses. */
  int accused() {
    return accused;
  }

  List<Accusation> accusations() {
    return accusations;
  }

  private void compare() {
    Map<WriteId, Map<Optional<String>, Support>> writes = new LinkedHashMap<>();
    for (int i = 0; i < read.queried; i++) {
      Row row = read.rows[i];
      if (row != null && (read.repliedMask & 1 << i) != 0) {
        addClaims(row.claims(), 1 << i, writes);
      }
    }
    writes.forEach(
        (write, values) -> {
          if (values.size() > 1) {
            resolve(write, values);
          }
        });
  }

  private static void addClaims(
      List<Claim> claims, int bit, Map<WriteId, Map<Optional<String>, Support>> writes) {
    for (Claim claim : claims) {
      Support support =
          writes
              .computeIfAbsent(claim.write(), write -> new LinkedHashMap<>())
              .computeIfAbsent(Optional.ofNullable(claim.value()), value -> new Support());
      support.all |= bit;
      support.witnesses |= claim.isHearsay() ? 0 : bit;
    }
  }

  private void resolve(WriteId write, Map<Optional<String>, Support> values) {
    int bestCount = 0;
    int runnerUpCount = 0;
    Optional<String> best = Optional.empty();
    for (Map.Entry<Optional<String>, Support> entry : values.entrySet()) {
      int count = Integer.bitCount(entry.getValue().witnesses);
      runnerUpCount = Math.max(runnerUpCount, Math.min(count, bestCount));
      if (count > bestCount) {
        bestCount = count;
        best = entry.getKey();
      }
    }
    // As a last resort, one witness outweighs hearsay, which usually comes from a node that is
    // quarantined by now.
    boolean isLastResort = bestCount == 1 && runnerUpCount == 0 && read.isExhausted();
    if (bestCount > runnerUpCount && (bestCount >= witnessesNeeded || isLastResort)) {
      refute(write, best, values);
    } else {
      isUnresolved = true;
    }
  }

  private void refute(
      WriteId write, Optional<String> accepted, Map<Optional<String>, Support> values) {
    int witnesses = 0;
    Support acceptedSupport = values.get(accepted);
    if (acceptedSupport != null) {
      witnesses = acceptedSupport.witnesses;
    }
    for (Map.Entry<Optional<String>, Support> entry : values.entrySet()) {
      if (!entry.getKey().equals(accepted)) {
        refuted |= entry.getValue().all;
        accuse(write, entry.getKey().orElse(null), accepted.orElse(null), witnesses, entry);
      }
    }
  }

  private void accuse(
      WriteId write,
      @Nullable String reported,
      @Nullable String witnessed,
      int witnesses,
      Map.Entry<Optional<String>, Support> entry) {
    List<Integer> places = places(witnesses);
    for (int faulty : places(entry.getValue().witnesses)) {
      accusations.add(
          new Accusation.FalseValue(faulty, read.key, write, reported, witnessed, places));
    }
    accused |= entry.getValue().witnesses;
  }

  private List<Integer> places(int mask) {
    List<Integer> places = new ArrayList<>();
    for (int i = 0; i < read.queried; i++) {
      if ((mask & 1 << i) != 0) {
        places.add(read.replicas[i]);
      }
    }
    return places;
  }
}
