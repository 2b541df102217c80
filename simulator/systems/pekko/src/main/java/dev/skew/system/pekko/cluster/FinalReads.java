package dev.skew.system.pekko.cluster;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.system.pekko.process.NodeProgram;
import dev.skew.world.check.StoreView;
import dev.skew.world.node.NodeHandle;
import dev.skew.world.topology.NodeId;
import dev.skew.world.workload.HistoryObserver;
import dev.skew.world.workload.Invocation;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * The data of an application that Skew cannot look into. Shortly before the run ends, every node
 * reads every written key through the adapter, as a Jepsen test does.
 */
final class FinalReads implements StoreView, HistoryObserver {

  private static final long LEAD_NANOS = 5 * SimTime.SECOND;

  /** An acknowledged write gets this long to become readable. */
  private static final long GRACE_NANOS = 2 * SimTime.SECOND;

  private static final int MAX_KEYS = 2_000;

  private final Cluster cluster;
  private final List<NodeId> nodes;
  private final Predicate<NodeId> hasFiles;
  private final long readNanos;
  private final SortedSet<String> keys = new TreeSet<>();
  private final List<NodeId> readers = new ArrayList<>();
  private final Map<String, SortedMap<NodeId, Optional<String>>> answers = new TreeMap<>();

  /**
   * @param hasFiles whether a node has stored anything on its own disk
   */
  FinalReads(Cluster cluster, List<NodeId> nodes, Predicate<NodeId> hasFiles) {
    this.cluster = cluster;
    this.nodes = nodes;
    this.hasFiles = hasFiles;
    this.readNanos = Math.max(0, cluster.scenario().duration().toNanos() - LEAD_NANOS);
  }

  void schedule() {
    cluster.queue().schedule(readNanos, payload -> start(), null);
  }

  @Override
  public void onInvoked(Invocation invocation) {
    if (invocation.operation().isWrite() && keys.size() < MAX_KEYS) {
      keys.addAll(invocation.operation().keys());
    }
  }

  /** A stopped node counts as one that does not answer if it may have the data on its disk. */
  private void start() {
    List<String> written = List.copyOf(keys);
    for (NodeId node : nodes) {
      NodeHandle machine = Objects.requireNonNull(cluster.handle(node));
      if (machine.process() != null || hasFiles.test(node)) {
        readers.add(node);
        cluster.deliverLocally(
            node, new LocalOrder("final-reads", program -> readAll(node, program, written)));
      }
    }
  }

  private void readAll(NodeId node, NodeProgram program, List<String> written) {
    for (String key : written) {
      program.read(
          key,
          answer -> {
            if (answer.outcome() == NodeProgram.Outcome.OK) {
              answers.computeIfAbsent(key, any -> new TreeMap<>()).put(node, answer.value());
            }
          });
    }
  }

  @Override
  public long settledNanos() {
    return readNanos - GRACE_NANOS;
  }

  @Override
  public Collection<String> keys() {
    return answers.keySet();
  }

  /** A node that has not answered may hold the only copy, so all must answer. */
  @Override
  public List<NodeId> owners(String key) {
    return silentReaders(key).isEmpty() ? readers : List.of();
  }

  @Override
  public List<String> values(NodeId owner, String key) {
    return answersFor(key).getOrDefault(owner, Optional.empty()).stream().toList();
  }

  @Override
  public String whyUnreadable(String key) {
    if (!keys.contains(key)) {
      return "only %,d keys are read at the end; use fewer keys".formatted(MAX_KEYS);
    }
    return readers.isEmpty()
        ? "no node has read it at the end"
        : silentReaders(key).get(0) + " could not read it 5s before the end";
  }

  @Override
  public String whyUnsettled(String key) {
    return key + " was written after the final reads; end the workload 10s before the run";
  }

  private List<NodeId> silentReaders(String key) {
    return readers.stream().filter(node -> !answersFor(key).containsKey(node)).toList();
  }

  private Map<NodeId, Optional<String>> answersFor(String key) {
    return answers.getOrDefault(key, new TreeMap<>());
  }
}
