package dev.skew.serve.http.telemetry;

import static org.apache.pekko.http.javadsl.model.HttpMethods.GET;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.skew.kernel.SimTime;
import dev.skew.kernel.TraceListener;
import dev.skew.kernel.text.JsonText;
import dev.skew.rehearse.scene.MessageTap.Delivery;
import dev.skew.rehearse.scene.MessageTap.Loss;
import dev.skew.rehearse.scene.Scene;
import dev.skew.rehearse.scene.SceneNode;
import dev.skew.rehearse.scene.WriteTrace;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.serve.http.routing.Bodies;
import dev.skew.serve.http.routing.Call;
import dev.skew.serve.http.routing.Endpoint;
import dev.skew.serve.http.routing.Endpoint.Access;
import dev.skew.serve.http.routing.HttpProblem;
import dev.skew.serve.result.JsonNumbers;
import dev.skew.serve.sandbox.BudgetedRunner;
import dev.skew.serve.sandbox.SandboxRun;
import dev.skew.serve.sandbox.Sandboxes;
import dev.skew.world.network.NetworkEvent.MessageDelivered;
import dev.skew.world.network.NetworkEvent.MessageDropped;
import dev.skew.world.network.TouchedLink;
import dev.skew.world.node.PeerStatus.Consensus;
import dev.skew.world.topology.NodeId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/**
 * Endpoints that provide the data for the cluster visualization.
 *
 * @param blocking runs replays
 */
public record SceneEndpoints(Sandboxes sandboxes, BudgetedRunner runner, Executor blocking) {

  private static final long MAX_RANGE_NANOS = 10 * SimTime.SECOND;
  private static final int MAX_MESSAGES = 50_000;

  public List<Endpoint> all() {
    return List.of(
        new Endpoint(GET, "/api/sandboxes/{id}/map", Access.ON_CALL, this::map),
        new Endpoint(GET, "/api/sandboxes/{id}/network", Access.TRAINER, this::network));
  }

  private CompletionStage<HttpResponse> map(Call call) {
    OptionalLong at = call.nanos("at");
    return sandboxes
        .query(
            call.id(), run -> at.isEmpty() ? run.scenes().now() : run.scenes().at(at.getAsLong()))
        .thenApply(scene -> Bodies.json(json -> write(json, scene)));
  }

  private static void write(JsonGenerator json, Scene scene) throws IOException {
    Set<NodeId> quarantined = new TreeSet<>();
    scene.nodes().forEach(node -> quarantined.addAll(node.quarantined()));
    json.writeNumberField("virtualSeconds", JsonNumbers.seconds(scene.atNanos()));
    json.writeArrayFieldStart("nodes");
    for (SceneNode node : scene.nodes()) {
      json.writeStartObject();
      json.writeStringField("name", node.id().name());
      json.writeStringField("role", node.role());
      json.writeStringField("roleLabel", node.source().roleLabel());
      json.writeStringField("shape", node.source().nodeShape().label());
      json.writeStringField("region", node.region());
      json.writeStringField("status", node.status());
      json.writeStringField("version", node.version());
      json.writeNumberField("clockOffsetSeconds", JsonNumbers.seconds(node.clockOffsetNanos()));
      json.writeNumberField("queueSeconds", JsonNumbers.seconds(node.queueNanos()));
      json.writeBooleanField("cordoned", node.isCordoned());
      json.writeBooleanField("quarantined", quarantined.contains(node.id()));
      JsonText.strings(json, "misses", node.missingPeers().stream().map(NodeId::name).toList());
      Consensus consensus = node.consensus();
      if (consensus != null) {
        json.writeObjectFieldStart("consensus");
        json.writeStringField("role", consensus.role());
        json.writeNumberField("term", consensus.term());
        json.writeNumberField("commitIndex", consensus.commitIndex());
        NodeId leader = consensus.leader();
        json.writeStringField("leader", leader == null ? null : leader.name());
        json.writeEndObject();
      }
      json.writeEndObject();
    }
    json.writeEndArray();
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
        sandboxes.query(
            call.id(),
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
    return sandboxes
        .query(call.id(), SandboxRun::request)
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
    TraceListener listener =
        (atNanos, event) -> {
          if (atNanos < fromNanos) {
            return;
          }
          if (event instanceof MessageDelivered message && past.messages().size() < MAX_MESSAGES) {
            past.messages().add(Delivery.of(message, atNanos));
          } else if (event instanceof MessageDropped message && past.lost().size() < MAX_MESSAGES) {
            past.lost().add(Loss.of(message, atNanos));
          }
        };
    runner.run(
        new RunRequest(
            request.scenario(),
            request.seed(),
            request.commands().stream().filter(each -> each.atNanos() <= untilNanos).toList(),
            OptionalLong.of(untilNanos)),
        new RunListener() {
          @Override
          public Optional<TraceListener> traceListener() {
            return Optional.of(listener);
          }
        });
    return past;
  }

  private static void write(JsonGenerator json, Traffic traffic) throws IOException {
    json.writeNumberField("virtualSeconds", JsonNumbers.seconds(traffic.atNanos()));
    json.writeArrayFieldStart("links");
    for (TouchedLink link : traffic.links()) {
      json.writeStartObject();
      json.writeStringField("from", link.from().name());
      json.writeStringField("to", link.to().name());
      json.writeBooleanField("cut", link.isCut());
      json.writeNumberField("delaySeconds", JsonNumbers.seconds(link.delayNanos()));
      json.writeNumberField("lossRatio", link.lossRatio());
      json.writeEndObject();
    }
    json.writeEndArray();
    json.writeArrayFieldStart("messages");
    for (Delivery message : traffic.messages()) {
      json.writeStartObject();
      json.writeStringField("from", message.from().name());
      json.writeStringField("to", message.to().name());
      json.writeStringField("channel", message.channel());
      json.writeStringField("kind", message.kind());
      json.writeNumberField("sent", JsonNumbers.seconds(message.sentNanos()));
      json.writeNumberField("arrived", JsonNumbers.seconds(message.arrivedNanos()));
      json.writeEndObject();
    }
    json.writeEndArray();
    json.writeArrayFieldStart("lost");
    for (Loss message : traffic.lost()) {
      json.writeStartObject();
      json.writeStringField("from", message.from().name());
      json.writeStringField("to", message.to().name());
      json.writeStringField("channel", message.channel());
      json.writeStringField("kind", message.kind());
      json.writeNumberField("at", JsonNumbers.seconds(message.atNanos()));
      json.writeStringField("reason", message.reason());
      json.writeEndObject();
    }
    json.writeEndArray();
    JsonText.objects(json, "writes", traffic.writes(), SceneEndpoints::writeQuorumWrite);
  }

  private static void writeQuorumWrite(JsonGenerator json, WriteTrace story) throws IOException {
    json.writeStringField("coordinator", story.coordinator().name());
    json.writeStringField("what", story.subject());
    json.writeNumberField("begun", JsonNumbers.seconds(story.startNanos()));
    json.writeNumberField("quorum", JsonNumbers.seconds(story.quorumNanos()));
    json.writeArrayFieldStart("copies");
    for (WriteTrace.Copy copy : story.copies()) {
      json.writeStartObject();
      json.writeStringField("to", copy.to().name());
      json.writeNumberField("sent", JsonNumbers.seconds(copy.sentNanos()));
      json.writeNumberField("arrived", JsonNumbers.seconds(copy.arrivedNanos()));
      json.writeNumberField("heard", JsonNumbers.seconds(copy.acknowledgedNanos()));
      json.writeEndObject();
    }
    json.writeEndArray();
  }
}
