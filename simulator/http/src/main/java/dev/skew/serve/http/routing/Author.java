package dev.skew.serve.http.routing;

import dev.skew.serve.sandbox.SandboxDefinition;
import dev.skew.serve.sandbox.StoredRoom;
import dev.skew.training.room.PersonNames;
import dev.skew.training.room.Room;
import java.util.function.Supplier;

/**
 * Who acts in a sandbox. Every route and shell command takes its author from here. In a hosted
 * drill, only credentials decide, so that nobody acts under the name of another.
 *
 * @param person whom the credentials name; empty for nobody
 * @param name under which actions are stored; empty if the request may choose it
 * @param isParticipant whether the person is on call in a hosted drill, and has joined it
 */
public record Author(String person, String name, boolean isParticipant) {

  private static final Author UNNAMED_GUEST = new Author("", Room.UNNAMED_GUEST, false);
  private static final Author UNNAMED_TRAINER = new Author("", Room.TRAINER, false);

  /**
   * What a request has proved.
   *
   * @param account the person who is signed in; may be empty
   * @param linkHolder the participant whose personal link it uses; may be empty
   */
  record Credentials(CallerRole role, String account, String linkHolder) {}

  static Author of(Credentials caller, SandboxDefinition plan, StoredRoom team) {
    if (plan.hasHost()) {
      return inHostedDrill(caller, team);
    }
    boolean standsForOwner =
        caller.account().isEmpty() && caller.role() == CallerRole.ON_CALL && plan.ownerIsOnCall();
    return named(standsForOwner ? plan.owner() : caller.account());
  }

  static Author inHostedDrill(Credentials caller, StoredRoom team) {
    String account = caller.account();
    if (caller.role() == CallerRole.TRAINER) {
      return ownsName(account, team) ? named(account) : UNNAMED_TRAINER;
    }
    String holder = caller.linkHolder();
    if (!holder.isEmpty() && (account.isEmpty() || PersonNames.same(account, holder))) {
      return participant(holder);
    }
    if (team.hasAccount(account) && !team.isWithdrawn(account)) {
      return participant(account);
    }
    return ownsName(account, team) ? named(account) : UNNAMED_GUEST;
  }

  /** Within a drill, a name belongs to whoever joined under it first. */
  private static boolean ownsName(String account, StoredRoom team) {
    boolean isFree = !account.isEmpty() && !Room.isReserved(account) && !team.room().has(account);
    return isFree || team.hasAccount(account);
  }

  static Author named(String person) {
    return new Author(person, person, false);
  }

  private static Author participant(String person) {
    return new Author(person, person, true);
  }

  /**
   * The name to store for a request that gives one.
   *
   * @param requested validates that name; it is not called if the credentials name a person
   */
  public String nameOr(Supplier<String> requested) {
    if (!person.isEmpty()) {
      return person;
    }
    String valid = requested.get();
    return name.isEmpty() ? valid : name;
  }
}
