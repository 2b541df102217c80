package dev.skew.serve.http.telemetry;

import dev.skew.kernel.SimTime;
import dev.skew.kernel.TraceEvent;
import dev.skew.kernel.TraceListener;
import dev.skew.kernel.text.JsonObject;
import dev.skew.rehearse.scene.Internals;
import dev.skew.rehearse.scene.MessageTap.Delivery;
import dev.skew.rehearse.scene.MessageTap.Loss;
import dev.skew.rehearse.scene.Scene;
import dev.skew.rehearse.scene.ServerGroup;
import dev.skew.rehearse.scene.WriteTrace;
import dev.skew.rehearse.shell.kubectl.WorkloadOverview;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.simulation.Onlooker;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.serve.http.routing.Bodies;
import dev.skew.serve.http.routing.Call;
import dev.skew.serve.http.routing.Endpoint;
import dev.skew.serve.http.routing.Endpoint.Access;
import dev.skew.serve.http.routing.HttpProblem;
import dev.skew.serve.http.routing.Quotas;
import dev.skew.serve.sandbox.BudgetedRunner;
import dev.skew.serve.sandbox.SandboxRun;
import dev.skew.world.network.NetworkEvent.MessageDelivered;
import dev.skew.world.network.NetworkEvent.MessageDropped;
import dev.skew.world.network.TouchedLink;
import dev.skew.world.topology.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.UnaryOperator;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/**
 * Endpoints that provide the data for the cluster visualization.
 *
 * @param blocking runs replays
 */
public record SceneEndpoints(BudgetedRunner runner, Executor blocking) {

  private static final long MAX_RANGE_NANOS = 10 * SimTime.SECOND;
  private static final int MAX_MESSAGES = 50_000;

  public List<Endpoint> all() {
    return List.of(
        Access.ON_CALL.get("/api/sandboxes/{id}/map", this::map),
        Access.ON_CALL.get("/api/sandboxes/{id}/charts", ChartEndpoint::charts),
        Access.ON_CALL.get("/api/sandboxes/{id}/workloads", this::workloads),
        Access.TRAINER.get("/api/sandboxes/{id}/network", this::network),
        Quotas.Kind.REPLAYS.limit(
            Access.TRAINER.get(
                "/api/sandboxes/{id}/steps", new StepEndpoint(runner, blocking)::steps)));
  }

  private CompletionStage<HttpResponse> map(Call call) {
    OptionalLong at = call.nanos("at");
    boolean showsInternals = call.flag("internals") && call.isTrainer();
    String key = call.parameter("key").orElse("");
    return call.query(run -> mapOf(call, run, at.orElse(run.nowNanos()), showsInternals, key))
        .thenApply(Bodies::json);
  }

  /**
   * @param showsInternals adds what monitoring cannot know: links, and the state inside servers
   */
  private static JsonObject.Fields mapOf(
      Call call, SandboxRun run, long atNanos, boolean showsInternals, String key) {
    boolean isLive = atNanos >= run.nowNanos();
    Scene scene = isLive ? run.scenes().now() : run.scenes().at(atNanos);
    Scene shown = call.mayKnowCause(run) ? scene : scene.asMonitored();
    boolean showsClocks = !call.isRestricted(run);
    List<ServerGroup> groups = ServerGroup.of(run.premises());
    Map<NodeId, Internals> internals = new TreeMap<>();
    Map<String, String> keys = new TreeMap<>();
    if (showsInternals && isLive) {
      for (ServerGroup group : groups) {
        internals.putAll(group.inspect(key, scene.atNanos()));
        keys.put(group.role(), group.userKey(key));
      }
    }
    Optional<List<TouchedLink>> links =
        showsInternals
            ? Optional.of(isLive ? run.links().now() : run.links().at(scene.atNanos()))
            : Optional.empty();
    Optional<Integer> commands =
        showsInternals ? Optional.of(run.commandCount()) : Optional.empty();
    Optional<PictureJson> picture =
        call.flag("picture")
            ? Optional.of(PictureJson.of(run, shown, showsInternals && isLive))
            : Optional.empty();
    return json -> {
      SceneJson.writeScene(json, shown, internals, showsClocks);
      json.putObjects(
          "groups",
          groups,
          (out, group) ->
              out.put("role", group.role())
                  .put("writeRule", group.mechanism().writeRule())
                  .putUnlessEmpty("key", keys.getOrDefault(group.role(), "")));
      links.ifPresent(each -> json.putObjects("links", each, SceneJson::writeLink));
      json.putIfPresent("commands", commands);
      picture.ifPresent(each -> each.writeTo(json.putObject("picture")));
    };
  }

  private CompletionStage<HttpResponse> workloads(Call call) {
    return call.query(run -> WorkloadOverview.of(run.premises()))
        .thenApply(
            listing ->
                Bodies.json(
                    json -> json.put("pods", listing.pods()).put("changes", listing.changes())));
  }

  /** The links affected by faults, and the messages delivered and lost. */
  private record Traffic(
      long atNanos,
      List<TouchedLink> links,
      List<Delivery> messages,
      List<Loss> lost,
      List<WriteTrace> writes) {}

  private CompletionStage<HttpResponse> network(Call call) {
    OptionalLong from = call.nanos("from");
    OptionalLong to = call.nanos("to");
    OptionalLong at = to.isPresent() ? to : call.nanos("at");
    long after = call.nanos("after").orElse(-1);
    if (from.isPresent() != to.isPresent()) {
      throw HttpProblem.badRequest("from and to must be specified together, in virtual seconds");
    }
    CompletionStage<Traffic> now =
        call.query(
            run ->
                new Traffic(
                    run.nowNanos(),
                    at.isPresent() ? run.links().at(at.getAsLong()) : run.links().now(),
                    at.isPresent() ? List.of() : run.messages().after(after),
                    List.of(),
                    run.messages().writes()));
    return (from.isPresent() ? trafficBetween(call, now, from.getAsLong(), to.getAsLong()) : now)
        .thenApply(traffic -> Bodies.json(json -> write(json, traffic)));
  }

  private CompletionStage<Traffic> trafficBetween(
      Call call, CompletionStage<Traffic> now, long fromNanos, long toNanos) {
    if (toNanos <= fromNanos || toNanos - fromNanos > MAX_RANGE_NANOS) {
      throw HttpProblem.badRequest("to must be later than from, by at most 10 seconds")
          .with("limit", MAX_RANGE_NANOS / SimTime.SECOND);
    }
    return call.query(SandboxRun::request)
        .thenCombineAsync(
            now,
            (request, traffic) -> replayTraffic(request, traffic, fromNanos, toNanos),
            blocking);
  }

  private Traffic replayTraffic(RunRequest request, Traffic now, long fromNanos, long toNanos) {
    Traffic past =
        new Traffic(now.atNanos(), now.links(), new ArrayList<>(), new ArrayList<>(), now.writes());
    long untilNanos = Math.min(toNanos, request.untilNanos().orElse(toNanos));
    if (untilNanos <= fromNanos) {
      return past;
    }
    runner.replayUntil(request, untilNanos, new Replay(past, fromNanos));
    return past;
  }

  /** Collects the messages of a replay from a time on. */
  private static final class Replay implements RunListener, TraceListener {
    private final Traffic past;
    private final long fromNanos;
    private UnaryOperator<NodeId> machineOf = UnaryOperator.identity();

    Replay(Traffic past, long fromNanos) {
      this.past = past;
      this.fromNanos = fromNanos;
    }

    @Override
    public List<Onlooker> onlookers(Cluster cluster) {
      machineOf = cluster.guests()::machineOf;
      return List.of();
    }

    @Override
    public Optional<TraceListener> traceListener() {
      return Optional.of(this);
    }

    @Override
    public void onTraceEvent(long atNanos, TraceEvent event) {
      if (atNanos < fromNanos) {
        return;
      }
      if (event instanceof MessageDelivered message && past.messages().size() < MAX_MESSAGES) {
        past.messages().add(Delivery.of(message, atNanos, machineOf));
      } else if (event instanceof MessageDropped message && past.lost().size() < MAX_MESSAGES) {
        past.lost().add(Loss.of(message, atNanos, machineOf));
      }
    }
  }

  private static void write(JsonObject json, Traffic traffic) {
    json.putSeconds("virtualSeconds", traffic.atNanos());
    json.putObjects("links", traffic.links(), SceneJson::writeLink);
    json.putObjects(
        "messages",
        traffic.messages(),
        (out, message) ->
            out.put("from", message.from().name())
                .put("to", message.to().name())
                .put("channel", message.channel())
                .put("kind", message.kind())
                .putSeconds("sent", message.sentNanos())
                .putSeconds("arrived", message.arrivedNanos()));
    json.putObjects(
        "lost",
        traffic.lost(),
        (out, message) ->
            out.put("from", message.from().name())
                .put("to", message.to().name())
                .put("channel", message.channel())
                .put("kind", message.kind())
                .putSeconds("at", message.atNanos())
                .put("reason", message.reason()));
    json.putObjects("writes", traffic.writes(), SceneEndpoints::writeQuorumWrite);
  }

  private static void writeQuorumWrite(JsonObject json, WriteTrace story) {
    json.put("coordinator", story.coordinator().name())
        .put("what", story.subject())
        .putSeconds("begun", story.startNanos())
        .putSeconds("quorum", story.quorumNanos());
    json.putObjects(
        "copies",
        story.copies(),
        (out, copy) ->
            out.put("to", copy.to().name())
                .putSeconds("sent", copy.sentNanos())
                .putSeconds("arrived", copy.arrivedNanos())
                .putSeconds("heard", copy.acknowledgedNanos()));
  }
}
