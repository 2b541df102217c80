package dev.skew.serve.http.telemetry;

import dev.skew.kernel.text.JsonObject;
import dev.skew.rehearse.scene.Internals;
import dev.skew.rehearse.scene.MemberView;
import dev.skew.rehearse.scene.Scene;
import dev.skew.rehearse.scene.SceneNode;
import dev.skew.rehearse.scene.SceneStep;
import dev.skew.rehearse.scene.TrafficCounters;
import dev.skew.rehearse.scene.TrafficGraph;
import dev.skew.world.network.TouchedLink;
import dev.skew.world.node.PeerStatus.Consensus;
import dev.skew.world.topology.NodeId;
import java.time.Instant;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Writes scenes and steps. */
final class SceneJson {

  private SceneJson() {}

  static void writeScene(
      JsonObject json, Scene scene, Map<NodeId, Internals> internals, boolean showsClocks) {
    Set<NodeId> quarantined = new TreeSet<>();
    scene.nodes().forEach(node -> quarantined.addAll(node.quarantined()));
    json.putSeconds("virtualSeconds", scene.atNanos());
    json.putObjects(
        "nodes",
        scene.nodes(),
        (out, node) -> {
          write(out, node, quarantined, showsClocks);
          writeInternals(out, internals.get(node.id()));
        });
    if (!scene.traffic().flows().isEmpty()) {
      write(json.putObject("traffic"), scene.traffic());
    }
  }

  private static void write(JsonObject json, TrafficGraph graph) {
    json.putSeconds("windowSeconds", graph.windowNanos());
    json.putObjects("components", graph.components(), SceneJson::write);
    json.putObjects(
        "edges",
        graph.flows(),
        (out, flow) ->
            out.put("from", flow.edge().from())
                .put("to", flow.edge().to())
                .put("perSecond", flow.perSecond())
                .putFinite("errorRatio", flow.errorRatio())
                .putFinite("meanSeconds", flow.meanSeconds())
                .putFinite("p99Seconds", flow.p99Seconds()));
  }

  private static void write(JsonObject json, TrafficCounters.Component component) {
    json.put("name", component.name())
        .put("kind", component.kind())
        .put("nodes", component.nodes().stream().map(NodeId::name).toList());
    component
        .pods()
        .ifPresent(
            pods ->
                json.putObject("pods").put("ready", pods.ready()).put("started", pods.started()));
  }

  private static void write(
      JsonObject json, SceneNode node, Set<NodeId> quarantined, boolean showsClocks) {
    json.put("name", node.id().name())
        .put("role", node.role())
        .put("roleLabel", node.source().roleLabel())
        .put("shape", node.source().nodeShape().label())
        .put("region", node.region())
        .put("status", node.status())
        .put("version", node.version())
        .putUnlessEmpty("replicationRole", node.replicationRole())
        .putSeconds(
            "clockOffsetSeconds",
            showsClocks ? OptionalLong.of(node.clockOffsetNanos()) : OptionalLong.empty())
        .putSeconds("queueSeconds", node.queueNanos())
        .put("cordoned", node.isCordoned())
        .put("quarantined", quarantined.contains(node.id()))
        .put("misses", node.missingPeers().stream().map(NodeId::name).toList());
    MemberView member = node.member();
    if (member != null) {
      json.putObject("member")
          .put("status", member.status())
          .put("leader", member.isLeader())
          .put("members", member.members())
          .put("singletons", member.singletons());
    }
    Consensus consensus = node.consensus();
    if (consensus != null) {
      NodeId leader = consensus.leader();
      json.putObject("consensus")
          .put("role", consensus.role())
          .put("term", consensus.term())
          .put("commitIndex", consensus.commitIndex())
          .put("voters", consensus.voters().stream().map(NodeId::name).toList())
          .put("leader", leader == null ? null : leader.name());
    }
  }

  static void writeLink(JsonObject json, TouchedLink link) {
    json.put("from", link.from().name())
        .put("to", link.to().name())
        .put("cut", link.isCut())
        .putSeconds("delaySeconds", link.delayNanos())
        .put("lossRatio", link.lossRatio());
  }

  static void writeStep(JsonObject json, SceneStep step) {
    json.put("node", step.node().name())
        .putIfPresent("sender", step.sender().map(NodeId::name))
        .putLowerCase("topic", step.topic())
        .put("sentence", step.sentence());
    writeScene(json, step.scene(), step.internals(), true);
    json.putObjects("links", step.links(), SceneJson::writeLink);
  }

  private static void writeInternals(JsonObject json, @Nullable Internals internals) {
    if (internals instanceof Internals.Voter voter) {
      writeVoter(json.putObject("voter"), voter);
    } else if (internals instanceof Internals.Transactions log) {
      json.putObject("transactions")
          .putIfPresent("source", log.source().map(NodeId::name))
          .put("received", log.received())
          .put("applied", log.applied());
    }
    if (internals != null) {
      internals.copy().ifPresent(copy -> writeCopy(json.putObject("copy"), copy));
    }
  }

  private static void writeCopy(JsonObject json, Internals.KeyCopy copy) {
    json.put("key", copy.key())
        .put("values", copy.values())
        .put("replica", copy.isReplica())
        .putIfPresent("stamp", copy.stamp().map(Instant::toString));
    if (!copy.pending().isEmpty()) {
      json.put("pending", copy.pending());
    }
  }

  private static void writeVoter(JsonObject json, Internals.Voter voter) {
    voter
        .timer()
        .ifPresent(
            timer ->
                json.putObject("timer")
                    .putSeconds("remainingSeconds", timer.remainingNanos())
                    .putSeconds("timeoutSeconds", timer.timeoutNanos()));
    json.putIfPresent("vote", voter.vote().map(NodeId::name))
        .put("granted", voter.granted().stream().map(NodeId::name).toList())
        .put("lastIndex", voter.lastIndex())
        .putObjects(
            "terms",
            voter.terms(),
            (out, range) ->
                out.put("term", range.term())
                    .put("firstIndex", range.firstIndex())
                    .put("lastIndex", range.lastIndex()));
    if (!voter.writes().isEmpty()) {
      json.putObjects(
          "writes",
          voter.writes(),
          (out, write) -> out.put("index", write.index()).putIfPresent("value", write.value()));
    }
  }
}
