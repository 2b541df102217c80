package dev.skew.rehearse.incident;

import dev.skew.kernel.RandomSource;
import dev.skew.kernel.Seed;
import dev.skew.rehearse.meter.OperationMeters;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.simulation.Onlooker;
import dev.skew.rehearse.simulation.RequestTracker;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.world.fault.nemesis.FaultEvent;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/** Records the requests of a run that a {@link ReplayCheck} compares with the recorded impact. */
public final class ImpactRecorder implements RunListener {

  /** Beyond this number of requests, an even sample of them is kept. */
  private static final int MAX_REQUESTS = 50_000;

  /**
   * A completed request of a user.
   *
   * @param target the index of the role that received it
   * @param isHealthy whether it completed before the first fault
   */
  record Request(
      long startNanos,
      long endNanos,
      boolean isServed,
      boolean isWrite,
      int target,
      boolean isHealthy,
      RequestTracker.Use use) {

    /** Of a request that stands for many, the time of those that called the service. */
    long latencyNanos() {
      return Math.max(endNanos, use.lastResponseNanos()) - startNanos;
    }
  }

  private final Optional<RecordedImpact> recorded;
  private final List<Request> requests = new ArrayList<>();
  private final RandomSource random = new Seed(0).fork("replay-check", "sample").random();
  private double keptShare = 1;
  private boolean isFaultInjected;
  private LongSupplier clock = () -> 0;

  public ImpactRecorder(Optional<RecordedImpact> recorded) {
    this.recorded = recorded;
  }

  @Override
  public List<Onlooker> onlookers(Cluster cluster) {
    String service = recorded.map(RecordedImpact::service).orElse("");
    RequestTracker tracker =
        cluster.deployments().stream()
            .flatMap(system -> system.trackRequestsTo(service).stream())
            .findFirst()
            .orElse((invocation, completion) -> RequestTracker.Use.NONE);
    List<String> roles = new ArrayList<>();
    clock = cluster.queue()::nowNanos;
    cluster
        .trace()
        .listen((atNanos, event) -> isFaultInjected = true, List.of(FaultEvent.Injected.class));
    cluster.observeCompletions(
        (invocation, completion) -> {
          String role = cluster.roleOf(invocation.node());
          if (!roles.contains(role)) {
            roles.add(role);
          }
          add(
              new Request(
                  invocation.invokedNanos(),
                  completion.atNanos(),
                  OperationMeters.isServed(invocation, completion),
                  OperationMeters.isWrite(invocation),
                  roles.indexOf(role),
                  !isFaultInjected,
                  tracker.onCompleted(invocation, completion)));
        });
    return List.of();
  }

  private void add(Request request) {
    if (random.nextBoolean(keptShare)) {
      requests.add(request);
    }
    if (requests.size() > MAX_REQUESTS) {
      keptShare /= 2;
      requests.removeIf(each -> random.nextBoolean(0.5));
    }
  }

  Optional<RecordedImpact> recorded() {
    return recorded;
  }

  /** Whether the run got as far as its first fault or operator action. */
  boolean isFaultInjected() {
    return isFaultInjected;
  }

  /** In the order of their start. */
  List<Request> requests() {
    return requests.stream().sorted(Comparator.comparingLong(Request::startNanos)).toList();
  }

  long endNanos() {
    return clock.getAsLong();
  }
}
