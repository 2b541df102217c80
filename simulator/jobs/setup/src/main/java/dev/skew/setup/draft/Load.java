package dev.skew.setup.draft;

import dev.skew.rehearse.compose.MachineSize;
import dev.skew.rehearse.init.Notes;
import dev.skew.rehearse.meter.Units;
import dev.skew.setup.metrics.RedisUsage;
import dev.skew.setup.metrics.Traffic;
import dev.skew.setup.question.Weights;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The rates, durations and failures of a draft's services: measured if possible, or assumed. */
final class Load {

  static final double BACKGROUND_SECONDS = 5;

  /** Workers, pools and partitions get this multiple of their mean use. */
  static final int HEADROOM = 4;

  private static final double DEFAULT_RATE = 10;
  private static final double DEFAULT_READ_SHARE = 0.8;
  private static final double MIN_RATE = 1;
  private static final double MAX_RATE = 200_000;
  private static final double DEFAULT_WORK_SECONDS = 0.002;
  private static final double MAX_WORK_SECONDS = 30;
  private static final double MIN_SHARE = 0.001;
  private static final double MAX_ERRORS = 0.2;

  /** Every service calling all of its dependencies would multiply the requests with each level. */
  private static final double MAX_VISITS = 5;

  /**
   * The part of its CPU that an instance may use, which is below the target of most autoscalers.
   */
  private static final double MAX_UTILIZATION = 0.3;

  private static final String SAME_RATE = "Calls that only the endpoints with the same rate make";

  private final List<Node> order;
  private final Map<Node, Traffic> measured;
  private final Notes notes;

  // None of these maps is iterated.
  private final Map<Node, Double> rates = new HashMap<>();
  private final Map<Node, Traffic.Latency> work = new HashMap<>();
  private final Map<Node, Double> seconds = new HashMap<>();
  private final Map<Node, Double> errors = new HashMap<>();

  private final Map<Node, Endpoints> endpoints = new HashMap<>();
  private final double total;

  /** What the stated rate of the users is to the measured one. */
  private final double scale;

  /**
   * Adjusts the shares of the calls.
   *
   * @param order each node before those that it calls
   * @param stated the requests per second of all users, if a correction gives them
   */
  Load(List<Node> order, Map<Node, Traffic> measured, Optional<Double> stated, Notes notes) {
    this.order = order;
    this.measured = measured;
    this.notes = notes;
    for (Node node : order) {
      if (node.role() == Node.Role.APPLICATION) {
        traffic(node).ifPresent(each -> endpoints.put(node, Endpoints.of(node, each, notes)));
      }
    }
    List<Node> ingresses = order.stream().filter(each -> each.role() == Node.Role.INGRESS).toList();
    ingresses.forEach(each -> rates.put(each, enter(each, DEFAULT_RATE / ingresses.size())));
    double found = ingresses.stream().mapToDouble(this::rate).sum();
    total = stated.map(each -> Math.max(MIN_RATE, Math.min(MAX_RATE, each))).orElse(found);
    scale = total / found;
    ingresses.forEach(each -> rates.put(each, scale * rate(each)));
    if (stated.isEmpty() && order.stream().allMatch(each -> measuredRate(each).isEmpty())) {
      notes.ask(
          Weights.ASSUMED_LOAD,
          "Users send 10 requests per second, a fifth of which write",
          "--set users=200/s, or add your Prometheus to --from",
          Decisions.rate());
    }
    order.stream().filter(each -> each.role() != Node.Role.INGRESS).forEach(this::flow);
    for (int i = order.size() - 1; i >= 0; i--) {
      assignCalls(order.get(i));
      time(order.get(i));
      fail(order.get(i));
    }
  }

  static int size(double meanUse, int least, int most) {
    return (int) Math.min(most, Math.max(least, Math.ceil(HEADROOM * meanUse)));
  }

  double total() {
    return total;
  }

  /** Requests per second. */
  double rate(Node node) {
    return rates.getOrDefault(node, 0.0);
  }

  /** Its own work; empty for the default. */
  Optional<Traffic.Latency> work(Node node) {
    return Optional.ofNullable(work.get(node));
  }

  /** The mean duration of a request, with its calls. */
  double seconds(Node node) {
    return seconds.getOrDefault(node, 0.0);
  }

  /** The fraction of its requests that fail by themselves. */
  double errors(Node node) {
    return errors.getOrDefault(node, 0.0);
  }

  /** The CPUs that each instance uses for requests. */
  double busyCores(Node node) {
    return rate(node)
        * work(node).map(Traffic.Latency::meanSeconds).orElse(DEFAULT_WORK_SECONDS)
        / node.instances();
  }

  /** The CPUs that the machines need, if no platform chooses their size. */
  int machineCores() {
    return MachineSize.coresFor(
        order.stream().filter(Load::worksOnCpus).mapToDouble(this::busyCores).max().orElse(0));
  }

  Endpoints endpoints(Node node) {
    return endpoints.getOrDefault(node, new Endpoints(List.of()));
  }

  /** The reads per second that try a cache. */
  double lookups(Node cache) {
    double lookups = 0;
    for (Node caller : order) {
      Endpoints all = endpoints(caller);
      double reads =
          all.list().isEmpty() ? DEFAULT_READ_SHARE : all.that(Endpoints.Endpoint::reads).share();
      for (Call call : caller.calls()) {
        if (call.cache == cache) {
          lookups += rate(caller) * call.share * call.cachedBy.map(Endpoints::share).orElse(reads);
        }
      }
    }
    return lookups;
  }

  private Optional<Traffic> traffic(Node node) {
    return Optional.ofNullable(measured.get(node));
  }

  private OptionalDouble measuredRate(Node node) {
    return traffic(node).map(Traffic::perSecond).orElse(OptionalDouble.empty());
  }

  /** The rate of an ingress is that of its backends. */
  private double enter(Node ingress, double otherwise) {
    double known =
        ingress.calls().stream().mapToDouble(each -> measuredRate(each.to).orElse(0)).sum();
    if (known == 0) {
      notes.assume("The rate of requests to", ingress.name);
      askAboutShares(ingress);
      return otherwise;
    }
    double knownShare =
        ingress.calls().stream()
            .filter(each -> measuredRate(each.to).isPresent())
            .mapToDouble(each -> each.share)
            .sum();
    double rate = known / knownShare;
    ingress
        .calls()
        .forEach(each -> measuredRate(each.to).ifPresent(own -> each.share = own / rate));
    if (rate < MIN_RATE || rate > MAX_RATE) {
      notes.assume("The measured rate is kept between 1 and 200,000 requests per second");
    }
    return Math.max(MIN_RATE, Math.min(MAX_RATE, rate));
  }

  private void askAboutShares(Node ingress) {
    List<Call> routes =
        ingress.calls().stream().sorted(Comparator.comparingDouble(each -> -each.share)).toList();
    if (routes.size() < 2 || routes.stream().anyMatch(each -> each.isShareStated)) {
      return;
    }
    for (Call route : routes) {
      notes.ask(
          Weights.ASSUMED_SHARES,
          "No input shows where most requests go, so their shares are guessed",
          "--set %s=60%%".formatted(ingress.pair(routes.get(0).to)),
          Decisions.busiest(ingress, routes.stream().map(each -> each.to).toList()),
          "%s %d%%".formatted(route.to.ownName, Math.round(100 * route.share)));
    }
  }

  private void flow(Node node) {
    double fixed = node.isBackground ? 1 / BACKGROUND_SECONDS : 0;
    double adjustable = 0;
    List<Call> calls = new ArrayList<>();
    for (Node caller : order) {
      for (Call call : caller.calls()) {
        boolean isFixed =
            caller.role() == Node.Role.INGRESS
                || caller.role() == Node.Role.QUEUE
                || call.isShareStated
                || call.isMeasured();
        if (call.cache == node || (call.to == node && isFixed)) {
          fixed += rate(caller) * call.share;
        } else if (call.to == node) {
          adjustable += rate(caller) * call.share;
          calls.add(call);
        }
      }
    }
    double wanted =
        Math.max(0, scale * measuredRate(node).orElse(MAX_VISITS * total / scale) - fixed);
    double factor = adjustable > wanted ? Math.max(MIN_SHARE, wanted / adjustable) : 1;
    calls.forEach(each -> each.share *= factor);
    rates.put(node, fixed + adjustable * factor);
    if (factor < 1 && measuredRate(node).isEmpty()) {
      notes.assume("Only a share of the requests call these busy services", node.name);
    } else if (scale * measuredRate(node).orElse(0) > 1.5 * rate(node)) {
      notes.omit("The part of the measured rate that known callers do not explain", node.name);
    }
    node.calls().stream().filter(Call::isMeasured).forEach(each -> measureShare(node, each));
    assumeOnlyWritesPublish(node);
  }

  private void assumeOnlyWritesPublish(Node caller) {
    Endpoints writes = endpoints(caller).that(each -> !each.reads());
    if (writes.list().isEmpty() || writes.equals(endpoints(caller))) {
      return;
    }
    for (Call call : caller.calls()) {
      if (call.to.role() == Node.Role.QUEUE && !call.isMeasured() && !call.isShareStated) {
        call.madeBy = Optional.of(writes);
        call.share *= writes.share();
        notes.ask(
            Weights.ASSUMED_PUBLISHERS,
            "Only requests that write publish messages",
            "--set %s=100%%".formatted(caller.pair(call.to.shownAs())),
            caller.arrow(call.to.shownAs()));
      }
    }
  }

  /** Gives each measured call to the endpoints that have its rate. */
  private void assignCalls(Node caller) {
    for (Call call : caller.calls()) {
      boolean hasRates = measuredRate(caller).isPresent() && measuredRate(call.to).isPresent();
      if (call.cache != null) {
        assignLookups(caller, call, call.cache);
      } else if (!call.isShareStated
          && call.madeBy.isEmpty()
          && (call.isMeasured() || (hasRates && isOnly(call, each -> each.to == call.to)))) {
        assignCall(caller, call);
      }
    }
  }

  private boolean isOnly(Call call, Predicate<Call> kind) {
    return order.stream()
        .flatMap(each -> each.calls().stream())
        .filter(kind)
        .allMatch(call::equals);
  }

  /** An endpoint that is faster than each one of the callee cannot always wait for it. */
  private void assignCall(Node caller, Call call) {
    double leastSeconds =
        endpoints(call.to).list().stream()
            .mapToDouble(Endpoints.Endpoint::meanSeconds)
            .filter(Double::isFinite)
            .min()
            .orElse(0);
    endpoints(caller)
        .that(each -> each.meanSeconds() >= leastSeconds)
        .withShare(call.share)
        .filter(some -> !some.equals(endpoints(caller)))
        .ifPresent(
            some -> {
              call.madeBy = Optional.of(some);
              call.share = some.share();
              notes.assume(SAME_RATE, "%s (%s)".formatted(caller.arrow(call.to), some.names()));
            });
  }

  private void assignLookups(Node caller, Call call, Node cache) {
    OptionalDouble requests = measuredRate(caller);
    if (requests.isPresent() && isOnly(call, each -> each.cache == cache)) {
      Endpoints reads = endpoints(caller).that(Endpoints.Endpoint::reads);
      call.cachedBy =
          cache
              .server()
              .usage
              .flatMap(RedisUsage::getsPerSecond)
              .flatMap(gets -> reads.withShare(gets / requests.getAsDouble()));
      call.cachedBy.ifPresent(
          some -> notes.assume(SAME_RATE, "%s (%s)".formatted(caller.arrow(cache), some.names())));
    }
  }

  private void measureShare(Node caller, Call call) {
    double calls = call.measuredPerRequest(measuredRate(caller).orElse(rate(caller) / scale));
    call.share = Math.max(MIN_SHARE, Math.min(1, calls));
    if (calls > 1.5) {
      notes.omit("Repetitions of a call within one request", caller.arrow(call.to));
    }
  }

  private void time(Node node) {
    double calls =
        node.role() == Node.Role.QUEUE
            ? 0
            : node.calls().stream().mapToDouble(each -> each.share * seconds(each.to)).sum();
    Optional<Traffic.Latency> latency = traffic(node).flatMap(Traffic::latency);
    Traffic.Latency own =
        latency
            .map(each -> each.times(Math.max(0.1, 1 - calls / each.meanSeconds())))
            .orElse(new Traffic.Latency(DEFAULT_WORK_SECONDS, DEFAULT_WORK_SECONDS));
    double limit = MAX_WORK_SECONDS * own.meanSeconds() / own.p99Seconds();
    if (worksOnCpus(node) && rate(node) > 0) {
      double cores = availableCores(node, latency.isPresent());
      limit = Math.min(limit, MAX_UTILIZATION * cores * node.instances() / rate(node));
    }
    boolean isLimited = own.meanSeconds() > limit;
    if (isLimited) {
      own = own.times(limit / own.meanSeconds());
    }
    if (isLimited && latency.isPresent()) {
      notes.omit(
          "The measured latency, because work is CPU time and must fit the CPUs of an instance",
          "%s (median %s)".formatted(node.name, Units.duration(latency.get().p50Seconds())));
    }
    if (isLimited || latency.isPresent()) {
      work.put(node, own);
    }
    seconds.put(node, calls + own.meanSeconds());
  }

  private static boolean worksOnCpus(Node node) {
    return node.role() != Node.Role.SYSTEM && node.role() != Node.Role.EXTERNAL;
  }

  /** Only a measurement justifies larger machines, and a platform chooses their size itself. */
  private double availableCores(Node node, boolean isMeasured) {
    if (node.isHosted()) {
      return node.component.container().orElseThrow().cores();
    }
    return isMeasured && order.stream().noneMatch(Node::isHosted)
        ? MachineSize.MAX_CORES
        : MachineSize.DEFAULT_CORES;
  }

  /** The measured errors include those of its dependencies. */
  private void fail(Node node) {
    double seen = traffic(node).map(Traffic::errors).orElse(0.0);
    if (seen > 0) {
      double inherited = failures(null).getOrDefault(node, 0.0);
      errors.put(node, Math.max(0, Math.min(seen, MAX_ERRORS) - inherited));
    }
    if (seen > MAX_ERRORS) {
      notes.assume("At most 20% of the requests fail in a healthy state", node.name);
    }
  }

  /** The least fraction of the users' requests that fails, while a node or none is broken. */
  double impact(@Nullable Node broken) {
    Map<Node, Double> failures = failures(broken);
    return order.stream()
        .filter(each -> each.role() == Node.Role.INGRESS)
        .mapToDouble(each -> failures.getOrDefault(each, 0.0) * rate(each) / total)
        .sum();
  }

  private Map<Node, Double> failures(@Nullable Node broken) {
    Map<Node, Double> failures = new HashMap<>(); // never iterated
    for (int i = order.size() - 1; i >= 0; i--) {
      Node node = order.get(i);
      double success = node == broken ? 0 : 1 - errors(node);
      if (node.role() == Node.Role.INGRESS) {
        for (Call call : node.calls()) {
          success -= call.share * failures.getOrDefault(call.to, 0.0);
        }
      } else if (!endpoints(node).list().isEmpty()) {
        success *=
            endpoints(node).list().stream()
                .mapToDouble(
                    each ->
                        each.share() * successOfCalls(node, call -> call.isMadeBy(each), failures))
                .sum();
      } else if (node.role() != Node.Role.QUEUE) {
        success *= successOfCalls(node, any -> true, failures);
      }
      failures.put(node, Math.max(0, Math.min(1, 1 - success)));
    }
    return failures;
  }

  private static double successOfCalls(
      Node caller, Predicate<Call> isMade, Map<Node, Double> failures) {
    double success = 1;
    for (Call call : caller.calls()) {
      if (isMade.test(call) && !call.isOptional) {
        double misses = call.cache == null ? 1 : 1 - Caches.hitRatio(call.cache);
        success *= 1 - call.shareInEndpoints() * failures.getOrDefault(call.to, 0.0) * misses;
      }
    }
    return success;
  }
}
