package dev.skew.serve.http.sandbox;

import dev.skew.kernel.text.JsonObject;
import dev.skew.serve.http.routing.Bodies;
import dev.skew.serve.http.routing.Call;
import dev.skew.serve.http.routing.Endpoint;
import dev.skew.serve.http.routing.Endpoint.Access;
import dev.skew.serve.http.routing.HttpProblem;
import dev.skew.serve.http.routing.Identity;
import dev.skew.serve.sandbox.Presence;
import dev.skew.serve.sandbox.ResponderActivity;
import dev.skew.serve.sandbox.StoredRoom;
import dev.skew.training.room.ChannelUpdate;
import dev.skew.training.room.Message;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.jspecify.annotations.Nullable;

/** Endpoints for the people of a drill: roles, the channel and the trainer's desk. */
public final class RoomEndpoints {

  public List<Endpoint> all() {
    String drill = "/api/sandboxes/{id}/drill";
    return List.of(
        Access.ON_CALL.post(drill + "/roles", RoleBody.class, this::changeRole),
        Access.ON_CALL.get(
            drill + "/channel", call -> channel(call, call.sandbox().activity(), cursorIn(call))),
        Access.ON_CALL.post(drill + "/channel", MessageBody.class, this::say),
        Access.TRAINER.get(drill + "/desk", this::desk));
  }

  record RoleBody(@Nullable String role, @Nullable String to, boolean release) {}

  private CompletionStage<HttpResponse> changeRole(Call call, RoleBody body) {
    String role = HttpProblem.required(body.role(), "role", "commander, operator or communicator");
    if (body.release() && body.to() != null) {
      throw HttpProblem.badRequest("to and release cannot be used together");
    }
    Optional<String> cursor = cursorIn(call);
    CompletionStage<ResponderActivity> changed =
        body.release()
            ? new RoomActions(call).releaseRole(role)
            : new RoomActions(call).giveRole(role, body.to(), call.sandbox().activity().room());
    return changed.thenCompose(stored -> channel(call, stored, cursor));
  }

  /**
   * A message for the channel.
   *
   * @param as the stakeholder for whom the trainer speaks
   */
  record MessageBody(
      @Nullable String text, @Nullable String id, @Nullable String as, boolean hint) {

    Message.Kind kind() {
      if (as == null) {
        return hint ? Message.Kind.HINT : Message.Kind.CHAT;
      }
      if (hint) {
        throw HttpProblem.badRequest("as and hint cannot be used together");
      }
      return Message.Kind.STAKEHOLDER;
    }
  }

  private CompletionStage<HttpResponse> say(Call call, MessageBody body) {
    String text = HttpProblem.required(body.text(), "text", "the message");
    String stakeholder = body.as() == null ? "" : Identity.name("as", body.as());
    Optional<String> cursor = cursorIn(call);
    return new RoomActions(call)
        .say(body.kind(), stakeholder, text, body.id())
        .thenCompose(stored -> channel(call, stored, cursor));
  }

  private static Optional<String> cursorIn(Call call) {
    Optional<String> cursor = call.parameter("after");
    if (cursor.isPresent() && !ChannelUpdate.isCursor(cursor.get())) {
      throw HttpProblem.badRequest(
          "after must be the cursor of an earlier response; omit it to read the whole channel");
    }
    return cursor;
  }

  private CompletionStage<HttpResponse> channel(
      Call call, ResponderActivity activity, Optional<String> cursor) {
    return new RoomActions(call)
        .channel(activity)
        .thenApply(
            all ->
                cursor.isPresent()
                    ? ChannelUpdate.after(cursor.get(), all)
                    : ChannelUpdate.whole(all))
        .thenApply(
            update -> Bodies.json(json -> writeChannel(json, call, activity.team(), update)));
  }

  private static void writeChannel(
      JsonObject json, Call call, StoredRoom team, ChannelUpdate update) {
    Presence presence = call.sandbox().status().presence();
    json.putUnlessEmpty("you", call.isParticipant() ? call.name() : "")
        .putObjects(
            "participants",
            team.room().participants(),
            (out, each) ->
                each.writeTo(out, presence.isOnline(each.name()), team.isWithdrawn(each.name())));
    update.writeTo(json);
  }

  private CompletionStage<HttpResponse> desk(Call call) {
    return call.query(run -> Bodies.json(new TrainerDesk(run, call.sandbox())::writeTo));
  }
}
