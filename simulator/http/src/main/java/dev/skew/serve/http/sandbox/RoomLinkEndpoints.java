package dev.skew.serve.http.sandbox;

import dev.skew.serve.http.routing.Bodies;
import dev.skew.serve.http.routing.Call;
import dev.skew.serve.http.routing.Endpoint;
import dev.skew.serve.http.routing.Endpoint.Access;
import dev.skew.serve.http.routing.HttpProblem;
import dev.skew.serve.http.routing.Identity;
import dev.skew.serve.http.routing.Responses;
import dev.skew.serve.people.People;
import dev.skew.training.room.PersonNames;
import dev.skew.training.room.Room;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.jspecify.annotations.Nullable;

/** Endpoints that issue and withdraw the links to a drill: invitations, and personal links. */
public record RoomLinkEndpoints(People people, DebriefKeeper debriefs) {

  public List<Endpoint> all() {
    String drill = "/api/sandboxes/{id}/drill";
    return List.of(
        Access.TRAINER.post(drill + "/invitations", this::invite),
        Access.TRAINER.delete(drill + "/invitations", call -> withdraw(call, "")),
        Access.ON_CALL.post(
            drill + "/participants",
            JoinBody.class,
            (call, body) -> inDebriefToo(call, join(call, body))),
        Access.TRAINER.delete(
            drill + "/links", call -> inDebriefToo(call, withdraw(call, participantIn(call)))));
  }

  /** Only a trainer withdraws the links of a participant, or undoes that with a new link. */
  private CompletionStage<HttpResponse> inDebriefToo(
      Call call, CompletionStage<HttpResponse> change) {
    return call.isTrainer()
        ? change.thenCompose(
            response -> debriefs.followWithdrawals(call.id()).thenApply(any -> response))
        : change;
  }

  private CompletionStage<HttpResponse> invite(Call call) {
    return call.body()
        .thenCompose(ignored -> new RoomActions(call).issueToken(""))
        .thenApply(token -> Bodies.json(json -> json.put("token", token)));
  }

  private CompletionStage<HttpResponse> withdraw(Call call, String person) {
    return new RoomActions(call).withdrawTokens(person).thenApply(stored -> Responses.noContent());
  }

  /** The name is no part of the path, where a client would resolve one that consists of dots. */
  private static String participantIn(Call call) {
    String name = call.parameter("participant").orElse(null);
    return participant(call, HttpProblem.required(name, "participant", "whose links to withdraw"));
  }

  private static String participant(Call call, String name) {
    return room(call)
        .find(name)
        .orElseThrow(() -> HttpProblem.unknown("participant", name, room(call).names()));
  }

  /**
   * A request for a personal link.
   *
   * @param replace whether the participant's earlier links are withdrawn
   */
  record JoinBody(@Nullable String name, boolean replace) {

    String validName() {
      return Identity.name(
          "name", HttpProblem.required(name, "name", "the name that the team sees"));
    }
  }

  private CompletionStage<HttpResponse> join(Call call, JoinBody body) {
    if (body.replace()) {
      return replaceLinks(call, body);
    }
    if (call.isTrainer()) {
      return admit(call, body.validName());
    }
    if (call.isParticipant()) {
      return furtherLink(call, call.name());
    }
    String account = call.identity().name();
    return account.isEmpty() ? joinAsGuest(call, body.validName()) : joinSignedIn(call, account);
  }

  /** Only for the trainer, so that the wrong holder of a link cannot lock out its participant. */
  private CompletionStage<HttpResponse> replaceLinks(Call call, JoinBody body) {
    if (!call.isTrainer()) {
      throw HttpProblem.forbidden("only the trainer can replace a link");
    }
    String name = participant(call, body.validName());
    return link(name, new RoomActions(call).replaceTokens(name));
  }

  /** A trainer can add someone by their email address before their first sign-in. */
  private CompletionStage<HttpResponse> admit(Call call, String name) {
    if (room(call).has(name)) {
      return furtherLink(call, participant(call, name));
    }
    return accountNamed(call, name)
        .thenCompose(
            account -> {
              boolean isGuest = account.isEmpty() && !name.contains("@");
              return firstLink(call, account.orElse(name), isGuest);
            });
  }

  /** For an account that is no participant. Only the trainer can undo a withdrawal. */
  private CompletionStage<HttpResponse> joinSignedIn(Call call, String account) {
    if (call.sandbox().activity().team().isWithdrawn(account)) {
      throw HttpProblem.conflict(
          "the links of %s were withdrawn; ask the trainer for a new one".formatted(account));
    }
    if (room(call).has(account)) {
      throw HttpProblem.conflict(
          "someone has joined as %s without your account; ask the trainer for a new link for that name"
              .formatted(participant(call, account)));
    }
    return firstLink(call, account, /* isGuest= */ false);
  }

  /** A guest must not act, or earn progress, under the name of an account. */
  private CompletionStage<HttpResponse> joinAsGuest(Call call, String name) {
    return accountNamed(call, name)
        .thenCompose(
            account -> {
              if (account.isPresent()) {
                throw HttpProblem.conflict(
                    account.get()
                        + " has an account; sign in and open the link again, or choose another name");
              }
              return firstLink(call, name, /* isGuest= */ true);
            });
  }

  /** A proxy can sign in a person who has no stored account, and their shell is theirs too. */
  private CompletionStage<Optional<String>> accountNamed(Call call, String name) {
    List<String> visitors =
        call.sandbox().activity().shells().sessions().stream()
            .map(session -> session.id().person())
            .filter(person -> !person.isEmpty() && !room(call).has(person))
            .toList();
    return people
        .names()
        .thenApply(
            accounts ->
                PersonNames.find(name, accounts).or(() -> PersonNames.find(name, visitors)));
  }

  private CompletionStage<HttpResponse> firstLink(Call call, String name, boolean isGuest) {
    return link(name, new RoomActions(call).join(name, isGuest));
  }

  private CompletionStage<HttpResponse> furtherLink(Call call, String name) {
    return link(name, new RoomActions(call).issueToken(name));
  }

  private static CompletionStage<HttpResponse> link(String name, CompletionStage<String> issued) {
    return issued.thenApply(
        token -> Bodies.json(json -> json.put("name", name).put("token", token)));
  }

  private static Room room(Call call) {
    return call.sandbox().activity().room();
  }
}
