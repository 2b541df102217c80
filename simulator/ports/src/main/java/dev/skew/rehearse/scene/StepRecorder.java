package dev.skew.rehearse.scene;

import dev.skew.kernel.TraceEvent;
import dev.skew.kernel.TraceListener;
import dev.skew.observe.table.Machine;
import dev.skew.rehearse.monitor.Premises;
import dev.skew.rehearse.monitor.SiteRecorder;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scene.Mechanism.Explanation;
import dev.skew.rehearse.scene.Mechanism.Narration;
import dev.skew.rehearse.scene.StepQuery.Follow;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.simulation.Onlooker;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.world.network.TouchedLink;
import dev.skew.world.network.VirtualNetwork;
import dev.skew.world.node.NodeActor.Deliver;
import dev.skew.world.node.NodeProcess;
import dev.skew.world.topology.NodeId;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Collects the steps of a query from a replay, so that a live run pays nothing for them. */
public final class StepRecorder implements RunListener {

  private final StepQuery query;
  private final SiteRecorder site;
  private final Map<Follow, StepPage> pages = new EnumMap<>(Follow.class);
  private @Nullable Handling handling;

  /** The input that a server is handling, and the events since it began. */
  private record Handling(
      NodeId node, @Nullable Deliver message, Narration narration, List<TraceEvent> events) {}

  public StepRecorder(Scenario scenario, StepQuery query) {
    this.query = query;
    this.site = new SiteRecorder(scenario);
    query.follow().choices().forEach(each -> pages.put(each, new StepPage(query.isForward())));
  }

  /** The steps in the order in which they happened. */
  public List<SceneStep> steps() {
    return pages.values().stream()
        .map(StepPage::steps)
        .filter(each -> !each.isEmpty())
        .findFirst()
        .orElse(List.of());
  }

  @Override
  public boolean endsRun(long atNanos) {
    StepPage preferred = pages.values().iterator().next();
    return !preferred.hasRoomAt(atNanos);
  }

  @Override
  public Optional<TraceListener> traceListener() {
    return Optional.of(
        (atNanos, event) -> {
          if (handling != null) {
            handling.events().add(event);
          }
        });
  }

  @Override
  public List<Onlooker> onlookers(Cluster cluster) {
    List<Onlooker> onlookers = site.onlookers(cluster);
    ServerGroup.of(site.premises()).stream()
        .filter(each -> each.role().equals(query.role()))
        .forEach(each -> watch(cluster, each));
    return onlookers;
  }

  private void watch(Cluster cluster, ServerGroup group) {
    for (Machine machine : group.machines()) {
      ServerGroup.handleOf(machine)
          .observeInputs((process, message) -> begin(group, machine.id(), process, message));
    }
    cluster.observe(group.members(), node -> finish(group, cluster.network()));
  }

  private void begin(
      ServerGroup group, NodeId node, NodeProcess process, @Nullable Deliver message) {
    long nowNanos = site.premises().nowNanos();
    if (query.covers(nowNanos) && group.mechanism().canRead(process)) {
      Narration narration = group.mechanism().beforeInput(node, process, message, nowNanos);
      handling = new Handling(node, message, narration, new ArrayList<>());
    }
  }

  private void finish(ServerGroup group, VirtualNetwork network) {
    Handling input = handling;
    handling = null;
    if (input == null) {
      return;
    }
    Optional<Explanation> explanation =
        input.narration().explain(input.events()).or(() -> routine(input));
    explanation
        .flatMap(this::pageFor)
        .filter(page -> page.hasRoomAt(site.premises().nowNanos()))
        .ifPresent(page -> page.add(capture(group, network, input, explanation.orElseThrow())));
  }

  private static Optional<Explanation> routine(Handling input) {
    return Optional.ofNullable(input.message())
        .flatMap(
            each ->
                Explanation.of(
                    Mechanism.Topic.ROUTINE,
                    "%s handles a message from %s: %s."
                        .formatted(input.node(), each.from(), each.message().kind())));
  }

  /** Only the first page with steps is shown, so those after it need none. */
  private Optional<StepPage> pageFor(Explanation explanation) {
    String key = explanation.key();
    if (!key.isEmpty() && !query.key().isEmpty() && !key.equals(query.key())) {
      return Optional.empty();
    }
    for (Map.Entry<Follow, StepPage> each : pages.entrySet()) {
      if (each.getKey().includes(explanation.topic())) {
        return Optional.of(each.getValue());
      }
      if (!each.getValue().isEmpty()) {
        break;
      }
    }
    return Optional.empty();
  }

  private SceneStep capture(
      ServerGroup group, VirtualNetwork network, Handling input, Explanation explanation) {
    Premises premises = site.premises();
    List<NodeId> members = group.members();
    List<TouchedLink> links =
        LinkRecorder.affected(network, List.of(members)).stream()
            .filter(each -> members.contains(each.from()) || members.contains(each.to()))
            .toList();
    Optional<NodeId> sender =
        Optional.ofNullable(input.message()).map(each -> premises.machineOf(each.from()));
    boolean isCut =
        links.stream()
            .anyMatch(
                each ->
                    each.isCut()
                        && each.to().equals(input.node())
                        && sender.equals(Optional.of(each.from())));
    List<SceneNode> nodes =
        group.machines().stream()
            .map(each -> SceneNode.of(premises, each, ServerGroup.handleOf(each)))
            .toList();
    return new SceneStep(
        input.node(),
        isCut ? Optional.empty() : sender,
        explanation.topic(),
        explanation.sentence() + (isCut ? " The message was sent before the link was cut." : ""),
        new Scene(premises.nowNanos(), nodes, TrafficGraph.NONE),
        group.inspect(
            explanation.key().isEmpty() ? query.key() : explanation.key(), premises.nowNanos()),
        links);
  }
}
