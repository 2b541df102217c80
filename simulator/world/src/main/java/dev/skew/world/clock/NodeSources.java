package dev.skew.world.clock;

import dev.skew.world.clock.TimeSources.Source;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The time sources of one node, and their responses. A source keeps its index when it is removed,
 * so that timers and replies in flight still refer to it.
 */
public final class NodeSources {

  /** The shortest one-way delay to any server. */
  public static final long PATH_NANOS = 5_000_000;

  /**
   * The answer to a single query without network jitter.
   *
   * @param offsetNanos how far the server is ahead of the node
   */
  public record Answer(NtpServer server, long offsetNanos) {}

  private final TimeSources cluster;
  private final NodeClock clock;
  private final List<Source> sources;

  /** The sources in the configuration file, which a starting daemon polls. */
  private final BitSet configured = new BitSet();

  private long addedErrorNanos;

  public NodeSources(TimeSources cluster, NodeClock clock, List<Source> sources) {
    this.cluster = cluster;
    this.clock = clock;
    this.sources = new ArrayList<>(sources);
    configured.set(0, sources.size());
  }

  /** Makes every server appear this much further ahead to this node. */
  public void setAddedError(long nanos) {
    addedErrorNanos = nanos;
  }

  /** The number of indexes in use. */
  public int size() {
    return sources.size();
  }

  public NtpServer server(int index) {
    return sources.get(index).server();
  }

  /** The index of a name or address; -1 if the node has never had it. */
  public int indexOf(String name) {
    String resolved = cluster.resolve(name).server().name();
    return sources.stream().map(source -> source.server().name()).toList().indexOf(resolved);
  }

  /** Returns the index of a source, and assigns one if it is new. */
  public int register(String name) {
    if (indexOf(name) < 0) {
      Source source = cluster.resolve(name);
      cluster.remember(source);
      sources.add(source);
    }
    return indexOf(name);
  }

  public boolean isConfigured(int index) {
    return configured.get(index);
  }

  public void setConfigured(int index, boolean isConfigured) {
    configured.set(index, isConfigured);
  }

  public List<NtpServer> configured() {
    return configured.stream().mapToObj(this::server).toList();
  }

  /** Queries the source at an index; empty if it does not answer. */
  public Optional<Answer> query(long nowNanos, int index) {
    return query(nowNanos, sources.get(index));
  }

  /** Queries any server by its name or address. */
  public Optional<Answer> query(long nowNanos, String name) {
    int index = indexOf(name);
    return query(nowNanos, index < 0 ? cluster.resolve(name) : sources.get(index));
  }

  private Optional<Answer> query(long nowNanos, Source source) {
    OptionalLong error = cluster.errorNanos(source);
    if (error.isEmpty()) {
      return Optional.empty();
    }
    long offsetNanos = error.getAsLong() + addedErrorNanos - clock.offsetNanos(nowNanos);
    return Optional.of(new Answer(source.server(), offsetNanos));
  }

  /** Queries the first configured source. */
  public Optional<Answer> queryFirst(long nowNanos) {
    return configured.isEmpty() ? Optional.empty() : query(nowNanos, configured.nextSetBit(0));
  }

  /** Queries all configured sources; empty unless most of those that answer agree. */
  public Optional<Answer> queryMajority(long nowNanos) {
    List<Answer> answers =
        configured.stream()
            .mapToObj(index -> query(nowNanos, index))
            .flatMap(Optional::stream)
            .toList();
    return Intersection.majority(answers, Answer::offsetNanos, answer -> PATH_NANOS).stream()
        .findFirst();
  }
}
