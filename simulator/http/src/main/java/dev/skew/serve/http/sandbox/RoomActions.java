package dev.skew.serve.http.sandbox;

import dev.skew.rehearse.drill.DrillLog;
import dev.skew.rehearse.drill.StakeholderMessage;
import dev.skew.serve.http.routing.Call;
import dev.skew.serve.http.routing.HttpProblem;
import dev.skew.serve.http.routing.Identity;
import dev.skew.serve.sandbox.AccessTokens;
import dev.skew.serve.sandbox.Presence;
import dev.skew.serve.sandbox.ResponderActivity;
import dev.skew.serve.sandbox.SandboxEvent.RoomChanged;
import dev.skew.serve.sandbox.SandboxProtocol;
import dev.skew.serve.sandbox.StoredRoom;
import dev.skew.training.room.ChannelEntry;
import dev.skew.training.room.IncidentRole;
import dev.skew.training.room.Message;
import dev.skew.training.room.Room;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/** Stores what one caller says and does in the room of a drill, from the API and the shell. */
record RoomActions(Call call) {

  /**
   * Posts the caller's own words.
   *
   * @param stakeholder for whom a trainer speaks; empty for the other kinds
   * @param key the client's idempotency key
   */
  CompletionStage<ResponderActivity> say(
      Message.Kind kind, String stakeholder, String typed, @Nullable String key) {
    if (kind != Message.Kind.CHAT && !call.isTrainer()) {
      throw HttpProblem.forbidden("only the trainer can give a hint or speak as a stakeholder");
    }
    String text = Message.validText(typed);
    return post(
        now -> {
          String who = admitAuthor();
          return new Message(
              key == null ? freshId() : idOf(who, key), now, kind, who, stakeholder, text);
        },
        null);
  }

  /** Notes that the caller skips to the end, so that the debrief takes the rest for no silence. */
  CompletionStage<?> finish() {
    return tryNote(Message.Kind.FINISHED);
  }

  /** A new setting of the clock cancels a skip to the end. */
  CompletionStage<?> onClockSet() {
    return call.sandbox().activity().room().finishedNanos().isPresent()
        ? tryNote(Message.Kind.FINISH_CANCELED)
        : CompletableFuture.completedStage(false);
  }

  /** The clock obeys even if the channel is full or the drill has ended. */
  private CompletionStage<Boolean> tryNote(Message.Kind kind) {
    return post(now -> new Message(freshId(), now, kind, author(), "", ""), null)
        .handle((stored, failure) -> failure == null);
  }

  /** Gives a role to a participant, or to the caller if {@code to} is null. */
  CompletionStage<ResponderActivity> giveRole(String role, @Nullable String to, Room room) {
    if (to == null) {
      return changeRole(Message.Kind.ROLE_GIVEN, role, null);
    }
    String name = Identity.name("to", to);
    return changeRole(Message.Kind.ROLE_GIVEN, role, room.find(name).orElse(name));
  }

  CompletionStage<ResponderActivity> releaseRole(String role) {
    return changeRole(Message.Kind.ROLE_RELEASED, role, null);
  }

  private CompletionStage<ResponderActivity> changeRole(
      Message.Kind kind, String role, @Nullable String subject) {
    requireHost();
    if (IncidentRole.named(role).isEmpty()) {
      throw HttpProblem.badRequest(
          "role must be commander, operator or communicator, got '%.40s'".formatted(role));
    }
    return post(
        now -> {
          String who = admitAuthor();
          return new Message(freshId(), now, kind, who, subject == null ? who : subject, role);
        },
        null);
  }

  /** Adds a participant, and returns their token. */
  CompletionStage<String> join(String name, boolean isGuest) {
    requireHost();
    String token = AccessTokens.generate();
    StoredRoom.Pass pass = new StoredRoom.Pass(name, AccessTokens.hash(token), isGuest);
    return channel(call.sandbox().activity())
        .thenAccept(entries -> requireNoStakeholder(name, entries))
        .thenCompose(
            free ->
                post(now -> new Message(freshId(), now, Message.Kind.JOINED, name, "", ""), pass))
        .thenApply(stored -> token);
  }

  /**
   * The room does not know the scripted stakeholders. Only those in the channel count, because a
   * refusal would give away who is yet to write, and with that the drill or its cause.
   */
  private static void requireNoStakeholder(String name, List<ChannelEntry> channel) {
    List<String> stakeholders =
        channel.stream()
            .filter(each -> each.kind() == ChannelEntry.Kind.STAKEHOLDER)
            .map(ChannelEntry::who)
            .toList();
    Optional<String> refusal = Room.refusalAsStakeholder(name, stakeholders);
    if (refusal.isPresent()) {
      throw HttpProblem.conflict(refusal.get());
    }
  }

  /** Returns a further token for a participant, or an invitation if the name is empty. */
  CompletionStage<String> issueToken(String name) {
    requireWithinRate(DrillEndpoints.responderName(call, null));
    return newToken(name, RoomChanged::issue);
  }

  /** Withdraws the tokens of a participant, and returns a new one. */
  CompletionStage<String> replaceTokens(String name) {
    return newToken(name, RoomChanged::replaceWith);
  }

  /** Withdraws the tokens of a participant, or the invitations if the name is empty. */
  CompletionStage<ResponderActivity> withdrawTokens(String name) {
    return store(RoomChanged.withdraw(name));
  }

  private CompletionStage<String> newToken(
      String name, Function<StoredRoom.Pass, RoomChanged> change) {
    String token = AccessTokens.generate();
    StoredRoom.Pass pass = new StoredRoom.Pass(name, AccessTokens.hash(token), false);
    return store(change.apply(pass)).thenApply(stored -> token);
  }

  CompletionStage<List<ChannelEntry>> channel(ResponderActivity activity) {
    return call.query(
        run -> {
          DrillLog log = SandboxDrill.logOf(run, call.sandbox().plan(), activity);
          List<StakeholderMessage> scripted =
              call.sandbox().plan().isDrill()
                  ? run.drill().stakeholders(log, run.nowNanos()).sent()
                  : List.of();
          return ChannelEntry.all(activity.room(), log, run.drill().hints(log).given(), scripted);
        });
  }

  /** Counts a message toward the rate of its author. */
  private String admitAuthor() {
    String who = author();
    requireWithinRate(who);
    return who;
  }

  private String author() {
    if (call.sandbox().plan().hasHost() && !call.isTrainer() && !call.isParticipant()) {
      throw HttpProblem.forbidden(
          "join the drill first: open the invitation in a browser, or run skew connect LINK --trainee NAME");
    }
    return call.isTrainer() && call.name().isEmpty()
        ? Room.TRAINER
        : DrillEndpoints.responderName(call, null);
  }

  private void requireHost() {
    if (!call.sandbox().plan().hasHost()) {
      throw HttpProblem.conflict("only a hosted drill has participants and roles");
    }
  }

  private void requireWithinRate(String who) {
    if (!call.sandbox().status().presence().tryPost(who)) {
      throw HttpProblem.tooMany(
          "a person can send %d messages in %d seconds; wait and send it again"
              .formatted(Presence.MESSAGES_PER_WINDOW, Presence.WINDOW.toSeconds()));
    }
  }

  private CompletionStage<ResponderActivity> post(
      LongFunction<Message> atTime, StoredRoom.@Nullable Pass pass) {
    return call.query(
            run -> {
              if (run.isOver()) {
                throw HttpProblem.conflict("the drill has ended");
              }
              return store(new RoomChanged(atTime.apply(run.nowNanos()), pass, null));
            })
        .thenCompose(Function.identity());
  }

  private CompletionStage<ResponderActivity> store(RoomChanged change) {
    int withdrawals = call.sandbox().activity().team().withdrawals().count();
    return call.ask(
        replyTo -> new SandboxProtocol.ChangeRoom(change, call.isTrainer(), withdrawals, replyTo));
  }

  private static String idOf(String who, String key) {
    return UUID.nameUUIDFromBytes((who + "/" + key).getBytes(StandardCharsets.UTF_8)).toString();
  }

  private static String freshId() {
    return UUID.randomUUID().toString();
  }
}
