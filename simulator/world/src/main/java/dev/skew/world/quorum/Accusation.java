package dev.skew.world.quorum;

import dev.skew.kernel.Reason;
import dev.skew.world.quorum.Claim.WriteId;
import dev.skew.world.quorum.StoreMessage.TreeRows;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Evidence that a node is Byzantine. The responses in it are treated as signed, as in Castro and
 * Liskov 1999, so an accuser cannot forge it and every member verifies it independently.
 */
sealed interface Accusation {

  /** The ring position of the accused node. */
  int accused();

  /** The affected key or key range. */
  String subject();

  /**
   * The reason for which a member rejects the evidence; empty if it is valid.
   *
   * @param verifier the member's state
   */
  Optional<Reason> verify(Verifier verifier);

  /**
   * The state against which a member verifies evidence.
   *
   * @param witnessesNeeded the matching responses needed to accept a value
   * @param localRows the member's local rows
   */
  record Verifier(QuarantineDecision decision, int witnessesNeeded, RowSource localRows) {}

  /** Looks up a member's local rows. */
  @FunctionalInterface
  interface RowSource {
    @Nullable Row get(String key);
  }

  /**
   * A node reported a value for a write that contradicts more replicas than can be Byzantine.
   *
   * @param reported the value that it reported
   * @param witnessed the value that the others reported
   * @param witnesses their ring positions
   */
  record FalseValue(
      int accused,
      String subject,
      WriteId write,
      @Nullable String reported,
      @Nullable String witnessed,
      List<Integer> witnesses)
      implements Accusation {

    public FalseValue {
      witnesses = List.copyOf(witnesses);
    }

    @Override
    public Optional<Reason> verify(Verifier verifier) {
      long validWitnesses =
          witnesses.stream()
              .filter(place -> place != accused && !verifier.decision.isQuarantined(place))
              .distinct()
              .count();
      if (validWitnesses < verifier.witnessesNeeded || Objects.equals(reported, witnessed)) {
        return Optional.of(StoreError.ACCUSATION_UNPROVEN.with());
      }
      Row row = verifier.localRows.get(subject);
      boolean isContradicted =
          row != null && row.claims().stream().anyMatch(this::isContradictedBy);
      return isContradicted ? Optional.of(StoreError.ACCUSATION_DENIED.with()) : Optional.empty();
    }

    /** Whether a first-hand local copy of the write contradicts the witnesses. */
    private boolean isContradictedBy(Claim claim) {
      return claim.write().equals(write)
          && !claim.isHearsay()
          && !Objects.equals(claim.value(), witnessed);
    }
  }

  /**
   * A node sent rows with a mismatching hash in the same message. Separate messages would prove
   * nothing, because rows can change in between.
   *
   * @param rows all of its rows under the leaf, with the hash that it reported
   */
  record FalseDigest(int accused, String subject, TreeRows rows) implements Accusation {

    @Override
    public Optional<Reason> verify(Verifier verifier) {
      return rows.digestMatchesRows()
          ? Optional.of(StoreError.ACCUSATION_UNPROVEN.with())
          : Optional.empty();
    }
  }
}
