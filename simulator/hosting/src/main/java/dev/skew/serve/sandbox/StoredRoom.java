package dev.skew.serve.sandbox;

import dev.skew.training.room.Message;
import dev.skew.training.room.Room;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The room of a drill, and who may enter it. Field names are part of the journal format.
 *
 * @param passes the valid tokens that were issued after the drill's creation
 * @param guests the participants who joined without an account
 */
public record StoredRoom(
    Room room, List<Pass> passes, List<String> guests, Withdrawals withdrawals) {

  static final StoredRoom NONE = new StoredRoom(Room.EMPTY, List.of(), List.of(), Withdrawals.NONE);

  /** For each person, and for invitations. One more replaces the oldest. */
  private static final int MAX_PASSES = 50;

  /**
   * A token with the on-call role.
   *
   * @param person the participant whom it names; empty for an invitation
   * @param joinsAsGuest whether it is the first token of a participant without an account
   */
  public record Pass(String person, String tokenHash, boolean joinsAsGuest) {}

  /** Snapshots before journal version 7 have no guests or withdrawals. */
  public StoredRoom {
    passes = List.copyOf(passes);
    guests = guests == null ? List.of() : List.copyOf(guests);
    withdrawals = withdrawals == null ? Withdrawals.NONE : withdrawals;
  }

  /** Whether this very account has joined, and not a guest or another account of the same name. */
  public boolean hasAccount(String account) {
    return room.names().contains(account) && !guests.contains(account);
  }

  /** Whether a participant's links were withdrawn, and they have not been given another. */
  public boolean isWithdrawn(String participant) {
    return withdrawals.participants().contains(participant);
  }

  public Optional<Pass> passOf(String token) {
    if (passes.isEmpty()) {
      return Optional.empty(); // Each part of a stream asks, also outside a game day.
    }
    String hash = AccessTokens.hash(token);
    return passes.stream().filter(each -> each.tokenHash().equals(hash)).findFirst();
  }

  /**
   * Whether a withdrawal came between the authorization of a request for a token and its storage.
   * The withdrawn link may be that of the request, and must not yield a valid one.
   */
  boolean isOvertaken(SandboxEvent.RoomChanged change, int knownWithdrawals) {
    return change.pass() != null && knownWithdrawals != withdrawals.count();
  }

  StoredRoom with(SandboxEvent.RoomChanged change) {
    StoredRoom changed = this;
    if (change.withdrawn() != null) {
      changed = changed.withdraw(change.withdrawn());
    }
    if (change.pass() != null) {
      changed = changed.issue(change.pass());
    }
    return change.message() == null ? changed : changed.post(change.message());
  }

  private StoredRoom withdraw(String person) {
    List<String> hashes = passesOf(person).stream().map(Pass::tokenHash).toList();
    return new StoredRoom(room, passesWithout(person), guests, withdrawals.with(person, hashes));
  }

  private StoredRoom issue(Pass pass) {
    List<String> allGuests = new ArrayList<>(guests);
    if (pass.joinsAsGuest()) {
      allGuests.add(pass.person());
    }
    return new StoredRoom(
        room, passesWith(pass), allGuests, withdrawals.withoutParticipant(pass.person()));
  }

  private StoredRoom post(Message message) {
    return new StoredRoom(room.with(message), passes, guests, withdrawals);
  }

  private List<Pass> passesWith(Pass added) {
    List<Pass> own = passesOf(added.person());
    List<Pass> all = new ArrayList<>(passes);
    if (own.size() >= MAX_PASSES) {
      all.remove(own.get(0));
    }
    all.add(added);
    return all;
  }

  StoredRoom without(String person) {
    return new StoredRoom(
        room.without(person),
        passesWithout(person),
        guests.stream().filter(each -> !each.equals(person)).toList(),
        withdrawals.withoutParticipant(person));
  }

  private List<Pass> passesOf(String person) {
    return passes.stream().filter(each -> each.person().equals(person)).toList();
  }

  private List<Pass> passesWithout(String person) {
    return passes.stream().filter(each -> !each.person().equals(person)).toList();
  }
}
