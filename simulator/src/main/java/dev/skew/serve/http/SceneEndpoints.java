package dev.skew.serve.http;

import static org.apache.pekko.http.javadsl.model.HttpMethods.GET;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.skew.kernel.SimTime;
import dev.skew.kernel.TraceListener;
import dev.skew.kernel.text.JsonText;
import dev.skew.rehearse.scene.MessageTap.Loss;
import dev.skew.rehearse.scene.MessageTap.Passage;
import dev.skew.rehearse.scene.Scene;
import dev.skew.rehearse.scene.SceneNode;
import dev.skew.rehearse.scene.WriteStory;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.serve.http.Endpoint.Access;
import dev.skew.serve.result.JsonNumbers;
import dev.skew.serve.sandbox.BudgetedRunner;
import dev.skew.serve.sandbox.Sandboxes;
import dev.skew.serve.sandbox.World;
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
 * What a picture of the cluster is made from.
 *
 * @param blocking for runs that are lived through again
 */
record SceneEndpoints(Sandboxes sandboxes, BudgetedRunner runner, Executor blocking) {

  private static final long LONGEST_NANOS = 10 * SimTime.SECOND;
  private static final int MOST_MESSAGES = 50_000;

  List<Endpoint> all() {
    return List.of(
        new Endpoint(GET, "/api/sandboxes/{id}/map", Access.ON_CALL, this::map),
        new Endpoint(GET, "/api/sandboxes/{id}/network", Access.TRAINER, this::network));
  }

  private CompletionStage<HttpResponse> map(Call call) {
    OptionalLong at = call.nanos("at");
    return sandboxes
        .look(
            call.id(),
            world -> at.isEmpty() ? world.scenes().now() : world.scenes().at(at.getAsLong()))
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
      json.writeStringField("region", node.region());
      json.writeStringField("status", node.status());
      json.writeStringField("version", node.version());
      json.writeNumberField("clockOffsetSeconds", JsonNumbers.seconds(node.clockOffsetNanos()));
      json.writeNumberField("queueSeconds", JsonNumbers.seconds(node.queueNanos()));
      json.writeBooleanField("cordoned", node.isCordoned());
      json.writeBooleanField("quarantined", quarantined.contains(node.id()));
      JsonText.strings(json, "misses", node.misses().stream().map(NodeId::name).toList());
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

  /** What faults do to the network, and what passed. */
  private record Traffic(
      long atNanos,
      List<TouchedLink> links,
      List<Passage> messages,
      List<Loss> lost,
      List<WriteStory> writes) {}

  private CompletionStage<HttpResponse> network(Call call) {
    OptionalLong from = call.nanos("from");
    OptionalLong to = call.nanos("to");
    OptionalLong at = to.isPresent() ? to : call.nanos("at");
    long after = call.nanos("after").orElse(-1);
    if (from.isPresent() != to.isPresent()) {
      throw Problem.badRequest("from and to must be specified together, in virtual seconds");
    }
    CompletionStage<Traffic> now =
        sandboxes.look(
            call.id(),
            world ->
                new Traffic(
                    world.nowNanos(),
                    at.isPresent() ? world.links().at(at.getAsLong()) : world.links().now(),
                    at.isPresent() ? List.of() : world.messages().after(after),
                    List.of(),
                    world.messages().writes()));
    return (from.isPresent() ? lived(call, now, from.getAsLong(), to.getAsLong()) : now)
        .thenApply(traffic -> Bodies.json(json -> write(json, traffic)));
  }

  private CompletionStage<Traffic> lived(
      Call call, CompletionStage<Traffic> now, long fromNanos, long toNanos) {
    if (toNanos <= fromNanos || toNanos - fromNanos > LONGEST_NANOS) {
      throw Problem.badRequest("to must be later than from, by at most 10 seconds")
          .with("limit", LONGEST_NANOS / SimTime.SECOND);
    }
    return sandboxes
        .look(call.id(), World::request)
        .thenCombineAsync(
            now, (request, traffic) -> past(request, traffic, fromNanos, toNanos), blocking);
  }

  private Traffic past(RunRequest lived, Traffic now, long fromNanos, long toNanos) {
    Traffic past =
        new Traffic(now.atNanos(), now.links(), new ArrayList<>(), new ArrayList<>(), now.writes());
    long untilNanos = Math.min(toNanos, lived.untilNanos().orElse(toNanos));
    if (untilNanos <= fromNanos) {
      return past;
    }
    TraceListener listener =
        (atNanos, event) -> {
          if (atNanos < fromNanos) {
            return;
          }
          if (event instanceof MessageDelivered message && past.messages().size() < MOST_MESSAGES) {
            past.messages().add(Passage.of(message, atNanos));
          } else if (event instanceof MessageDropped message
              && past.lost().size() < MOST_MESSAGES) {
            past.lost().add(Loss.of(message, atNanos));
          }
        };
    runner.run(
        new RunRequest(
            lived.scenario(),
            lived.seed(),
            lived.commands().stream().filter(each -> each.atNanos() <= untilNanos).toList(),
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
    for (Passage message : traffic.messages()) {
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
    JsonText.objects(json, "writes", traffic.writes(), SceneEndpoints::story);
  }

  private static void story(JsonGenerator json, WriteStory story) throws IOException {
    json.writeStringField("coordinator", story.coordinator().name());
    json.writeStringField("what", story.what());
    json.writeNumberField("begun", JsonNumbers.seconds(story.begunNanos()));
    json.writeNumberField("quorum", JsonNumbers.seconds(story.quorumNanos()));
    json.writeArrayFieldStart("copies");
    for (WriteStory.Copy copy : story.copies()) {
      json.writeStartObject();
      json.writeStringField("to", copy.to().name());
      json.writeNumberField("sent", JsonNumbers.seconds(copy.sentNanos()));
      json.writeNumberField("arrived", JsonNumbers.seconds(copy.arrivedNanos()));
      json.writeNumberField("heard", JsonNumbers.seconds(copy.heardNanos()));
      json.writeEndObject();
    }
    json.writeEndArray();
  }
}
