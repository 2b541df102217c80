package dev.skew.serve.sandbox;

import java.util.List;
import java.util.stream.Stream;

/**
 * The links that trainers have withdrawn. Field names are part of the journal format.
 *
 * @param count how many withdrawals there have been
 * @param firstToken whether they include the on-call token with which the sandbox was created
 * @param tokenHashes the latest withdrawn tokens, whose holders are told why they are refused
 * @param participants the people whose links were withdrawn, and who have not been given a link
 *     since
 */
public record Withdrawals(
    int count, boolean firstToken, List<String> tokenHashes, List<String> participants) {

  static final Withdrawals NONE = new Withdrawals(0, false, List.of(), List.of());

  /** An older token is refused like any unknown one. */
  private static final int MAX_HASHES = 500;

  public Withdrawals {
    tokenHashes = List.copyOf(tokenHashes);
    participants = List.copyOf(participants);
  }

  /** Adds the tokens of a participant, or the invitations if the name is empty. */
  Withdrawals with(String person, List<String> hashes) {
    List<String> all = Stream.concat(tokenHashes.stream(), hashes.stream()).toList();
    List<String> latest = all.subList(Math.max(0, all.size() - MAX_HASHES), all.size());
    if (person.isEmpty()) {
      return new Withdrawals(count + 1, true, latest, participants);
    }
    List<String> people =
        Stream.concat(participants.stream(), Stream.of(person)).distinct().toList();
    return new Withdrawals(count + 1, firstToken, latest, people);
  }

  /** The tokens of the participant stay withdrawn. */
  Withdrawals withoutParticipant(String person) {
    List<String> others = participants.stream().filter(each -> !each.equals(person)).toList();
    return new Withdrawals(count, firstToken, tokenHashes, others);
  }
}
