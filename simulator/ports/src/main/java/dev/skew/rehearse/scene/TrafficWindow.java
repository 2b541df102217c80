package dev.skew.rehearse.scene;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.scene.TrafficCounters.Component;
import dev.skew.rehearse.scene.TrafficCounters.Edge;
import dev.skew.world.meter.Histogram;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Turns the counters of all systems, read once a second, into the traffic of the last seconds. */
final class TrafficWindow {

  private static final int SECONDS = 10;
  private static final double[] BOUNDS = Histogram.ofRequests().upperBounds();

  private final List<TrafficCounters> sources;

  /** Scenes share the list for as long as it does not change. */
  private List<Component> components = List.of();

  private final List<Edge> edges;

  /** The calls of each second, oldest first. The maps are never iterated. */
  private final Deque<Map<Edge, Tally>> seconds = new ArrayDeque<>();

  /** The totals at the last reading. A restarted process has new histograms, and starts at zero. */
  private IdentityHashMap<Histogram, Tally> totals = new IdentityHashMap<>();

  /** A number of calls. */
  private static final class Tally {
    final long[] buckets = new long[BOUNDS.length + 1];
    double sumSeconds;
    long unsent;
    long errors;

    static Tally of(Histogram durations, long unsent, long errors) {
      Tally tally = new Tally();
      System.arraycopy(durations.counts(), 0, tally.buckets, 0, tally.buckets.length);
      tally.sumSeconds = durations.sum();
      tally.unsent = unsent;
      tally.errors = errors;
      return tally;
    }

    void add(@Nullable Tally other, int sign) {
      if (other != null) {
        Arrays.setAll(buckets, i -> buckets[i] + sign * other.buckets[i]);
        sumSeconds += sign * other.sumSeconds;
        unsent += sign * other.unsent;
        errors += sign * other.errors;
      }
    }
  }

  TrafficWindow(List<TrafficCounters> sources) {
    this.sources = List.copyOf(sources);
    edges = sources.stream().flatMap(each -> each.edges().stream()).toList();
  }

  int edgeCount() {
    return edges.size();
  }

  /** Reads the counters, one second after the last time. */
  void advance() {
    Map<Edge, Tally> second = new HashMap<>();
    IdentityHashMap<Histogram, Tally> read = new IdentityHashMap<>();
    for (TrafficCounters source : sources) {
      source.read(
          (edge, durations, unsent, errors) -> {
            Tally total = Tally.of(durations, unsent, errors);
            read.put(durations, total);
            Tally increase = second.computeIfAbsent(edge, first -> new Tally());
            increase.add(total, 1);
            increase.add(totals.get(durations), -1);
          });
    }
    totals = read;
    seconds.addLast(second);
    if (seconds.size() > SECONDS) {
      seconds.removeFirst();
    }
  }

  TrafficGraph graph() {
    List<Component> current = sources.stream().flatMap(each -> each.components().stream()).toList();
    components = current.equals(components) ? components : List.copyOf(current);
    return new TrafficGraph(
        seconds.size() * SimTime.SECOND, components, edges.stream().map(this::flow).toList());
  }

  long estimatedBytes() {
    return 220L * (totals.size() + (long) seconds.size() * edges.size());
  }

  private TrafficGraph.Flow flow(Edge edge) {
    Tally sum = new Tally();
    seconds.forEach(second -> sum.add(second.get(edge), 1));
    long sent = Arrays.stream(sum.buckets).sum();
    double calls = (double) (sent + sum.unsent);
    return new TrafficGraph.Flow(
        edge,
        calls / Math.max(1, seconds.size()),
        sum.errors / calls,
        sent == 0 ? Double.NaN : sum.sumSeconds / (double) sent,
        sent == 0 ? Double.NaN : valueAt(sum.buckets, 0.99 * (double) sent));
  }

  /** The duration of a rank; the highest bound if it is in the unbounded bucket. */
  private static double valueAt(long[] buckets, double rank) {
    double below = 0;
    for (int i = 0; i < BOUNDS.length; i++) {
      double count = (double) buckets[i];
      if (below + count >= rank) {
        double lower = i == 0 ? 0 : BOUNDS[i - 1];
        return lower + (BOUNDS[i] - lower) * (rank - below) / count;
      }
      below += count;
    }
    return BOUNDS[BOUNDS.length - 1];
  }
}
