package dev.skew.system.postgres.tools;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.rehearse.shell.Acts;
import dev.skew.rehearse.shell.HttpService.Response;
import dev.skew.rehearse.shell.Turn;
import dev.skew.system.postgres.fault.PostgresAction;
import dev.skew.system.postgres.patroni.ClusterState;
import dev.skew.system.postgres.patroni.DynamicConfig;
import dev.skew.system.postgres.patroni.HandoverFailure;
import dev.skew.system.postgres.patroni.HandoverRequest;
import dev.skew.world.fault.grammar.ChaosLine;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The requests to a member's REST API that change the cluster.
 *
 * @param then continues with the response; empty for a request that is not simulated
 */
record PatroniChanges(MemberStatus member, Function<Optional<Response>, Turn> then) {
  private static final int MAX_LINE_LENGTH = 3_800;

  Turn serve(String method, String path, String body) {
    String route = method + " " + path;
    if (route.matches("PATCH /config|POST /(switchover|failover|restart|reinitialize)")) {
      boolean isOptional = path.startsWith("/re");
      JsonNode request = ClusterState.parse(body.isEmpty() ? "{}" : body);
      if (!request.isObject() || (request.isEmpty() && !isOptional)) {
        return send(
            body.isEmpty()
                ? PatroniApi.error(411, "Length Required")
                : PatroniApi.error(400, "Bad Request"));
      }
      return switch (path) {
        case "/config" -> editConfig(PlainData.flatten("", PlainData.of(request)));
        case "/restart" -> restart(request);
        case "/reinitialize" -> act(new PostgresAction.Reinit());
        default -> handOver(path.substring(1), request);
      };
    }
    return switch (route) {
      // Patroni's own file cannot change, so only PostgreSQL has anything to read.
      case "POST /reload" ->
          Acts.of(line(new PostgresAction.Reload()), any -> send(202, "reload scheduled"));
      case "DELETE /restart" -> send(404, "no restarts are scheduled");
      case "DELETE /switchover" -> send(404, "no switchover is scheduled");
      case "PUT /config", "POST /failsafe", "POST /citus", "POST /sigterm" ->
          then.apply(Optional.empty());
      default -> send(PatroniApi.error(501, "Unsupported method"));
    };
  }

  /** Sets values by their dotted paths. An empty value removes its setting. */
  Turn editConfig(Map<String, String> changes) {
    DynamicConfig config = PatroniApi.latestKeys(member).config().orElse(member.patroni().config());
    try {
      validate(changes);
    } catch (IllegalArgumentException e) {
      return send(400, String.valueOf(e.getMessage()));
    }
    Response changed = PatroniApi.json(PlainData.of(config.with(changes).json()));
    return changes.isEmpty()
        ? send(changed)
        : Acts.of(
            line(new PostgresAction.EditConfig(changes)),
            outcome -> outcome.isDone() ? send(changed) : send(503, outcome.said()));
  }

  /**
   * Checks that changes are simulated, and that a {@code chaos} line can record them.
   *
   * @throws IllegalArgumentException if not
   */
  static void validate(Map<String, String> changes) {
    String line = ChaosLine.chaos(new PostgresAction.EditConfig(changes)).toString();
    if (line.length() > MAX_LINE_LENGTH) {
      throw new IllegalArgumentException(
          "the changes are too long for Skew; make them one at a time");
    }
    if (changes.values().stream().anyMatch(value -> value.matches("(?s).*,[a-z_.]+=.*"))) {
      throw new IllegalArgumentException(
          "a value with ,NAME= in it is not supported in Skew; add a space after the comma");
    }
  }

  private Turn handOver(String action, JsonNode request) {
    ClusterState keys = PatroniApi.latestKeys(member);
    String leader = request.path("leader").asText("");
    String candidate =
        request.path(request.hasNonNull("candidate") ? "candidate" : "member").asText("");
    if (request.hasNonNull("scheduled_at")) {
      return send(501, "scheduling is not supported in Skew");
    }
    if (action.equals("failover") && candidate.isEmpty()) {
      return send(400, "Failover could be performed only to a specific candidate");
    }
    if (action.equals("switchover") && leader.isEmpty()) {
      return send(400, "Switchover could be performed only from a specific leader");
    }
    if (candidate.isEmpty() && new ClusterView(keys).isPaused()) {
      return send(400, "Switchover is possible only to a specific candidate in a paused state");
    }
    if (!leader.isEmpty() && !keys.leader().orElse("").equals(leader)) {
      return send(412, "leader name does not match");
    }
    if (!candidate.isEmpty() && member.site().member(candidate).isEmpty()) {
      return send(412, "candidate does not exists");
    }
    return submit(new HandoverRequest(action.equals("switchover"), candidate));
  }

  /** Patroni refuses a handover with 412, and answers 503 if a valid one fails. */
  private Turn submit(HandoverRequest request) {
    PostgresAction action =
        request.isSwitchover()
            ? new PostgresAction.Switchover(request.candidate())
            : new PostgresAction.Failover(request.candidate());
    Supplier<Optional<HandoverFailure>> failure = member.patroni().failedHandovers().watch(request);
    return Acts.of(
        line(action),
        outcome -> {
          int errorStatus = failure.get().isPresent() ? 503 : 412;
          return send(outcome.isDone() ? 200 : errorStatus, outcome.said());
        });
  }

  private Turn restart(JsonNode request) {
    for (Map.Entry<String, JsonNode> filter : request.properties()) {
      if (List.of("schedule", "timeout", "postgres_version").contains(filter.getKey())) {
        return send(501, filter.getKey() + " is not supported in Skew");
      }
      if (!List.of("role", "restart_pending").contains(filter.getKey())) {
        return send(400, "Unknown filter for the scheduled restart: " + filter.getKey());
      }
    }
    String role = request.path("role").asText();
    if (request.has("role") && !List.of("master", "primary", "replica").contains(role)) {
      return send(400, "PostgreSQL role should be either primary or replica");
    }
    boolean isSelected =
        (role.isEmpty() || role.equals(member.patroni().role()))
            && (!request.has("restart_pending") || member.isRestartPending());
    return isSelected
        ? act(new PostgresAction.Restart())
        : send(503, "restart conditions are not satisfied");
  }

  private Turn act(PostgresAction action) {
    return Acts.of(line(action), outcome -> send(outcome.isDone() ? 200 : 503, outcome.said()));
  }

  private ChaosLine line(PostgresAction action) {
    return ChaosLine.chaos(action).on(member.node());
  }

  private Turn send(int status, String body) {
    return send(PatroniApi.text(status, body));
  }

  private Turn send(Response response) {
    return then.apply(Optional.of(response));
  }
}
