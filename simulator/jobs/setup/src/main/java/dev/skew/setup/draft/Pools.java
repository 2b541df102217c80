package dev.skew.setup.draft;

import dev.skew.rehearse.assume.Aspect;
import dev.skew.rehearse.compose.Entries;
import dev.skew.rehearse.init.InitSupport;
import dev.skew.rehearse.init.Notes;
import dev.skew.rehearse.init.Setting;
import dev.skew.setup.question.Weights;
import dev.skew.world.plugin.Plugins;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToIntFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Sizes the connection pools and the limits of the databases so that they fit each other. */
final class Pools {

  private static final int MIN_SIZE = 10;
  private static final int MAX_SIZE = 100_000;

  /** Connections for administrators, exporters and replication. */
  private static final int RESERVED = 10;

  /** Most libraries open further connections only when they need them. */
  private static final int IDLE = 2;

  /** An assumed limit is rounded up to a multiple of this. */
  private static final int LIMIT_STEP = 100;

  private static final Pattern STATED =
      Pattern.compile("(?i)(\\w+_)?(db|database|postgres|pg|mysql|sql)_(max_)?pool(_?size|_max)?");

  /**
   * The pool of one caller.
   *
   * @param open the most connections of an instance
   * @param isAssumed whether neither the inputs nor a runtime say so
   */
  private record Pool(Node caller, Call call, int open, boolean isAssumed) {}

  /**
   * The connections that pools can open to one database. At the peak, autoscalers and rollouts have
   * added all the instances that they can.
   */
  private record Demand(long stated, long statedAtPeak, long allAtPeak) {
    static Demand of(List<Pool> pools) {
      List<Pool> stated = pools.stream().filter(each -> !each.isAssumed).toList();
      return new Demand(
          total(stated, Node::instances),
          total(stated, Node::mostInstances),
          total(pools, Node::mostInstances));
    }
  }

  private final Load load;
  private final Notes notes;
  private final Map<Call, Object> written = new HashMap<>(); // never iterated

  /**
   * Adds the limits to the sections of the databases.
   *
   * @param workers the workers of an instance
   */
  Pools(List<Node> order, Load load, ToIntFunction<Node> workers, Notes notes) {
    this.load = load;
    this.notes = notes;
    for (Node database : order) {
      List<Pool> pools = new ArrayList<>();
      for (Node caller : order) {
        caller.calls().stream()
            .filter(each -> each.to == database && database.isDatabase())
            .forEach(each -> pools.add(pool(caller, each, workers)));
      }
      if (database.role() == Node.Role.SYSTEM) {
        limitOf(database.name, database.products).ifPresent(each -> fit(database, pools, each));
      }
    }
  }

  private static Optional<InitSupport.ConnectionLimit> limitOf(
      String system, Map<String, Integer> products) {
    return Plugins.named(InitSupport.class, system).flatMap(each -> each.connectionLimit(products));
  }

  /** Whether it is a simulated SQL database. */
  static boolean isPooled(String system) {
    return limitOf(system, Map.of()).isPresent();
  }

  /** The value of an edge's key {@code pool}; null for the default. */
  @Nullable Object of(Call call) {
    return written.get(call);
  }

  private Pool pool(Node caller, Call call, ToIntFunction<Node> workers) {
    double busy = load.rate(caller) * call.share * load.seconds(call.to) / caller.instances();
    int needed = Load.size(busy, MIN_SIZE, MAX_SIZE);
    boolean isSql = isPooled(call.to.name);
    if (call.statedPool.isPresent()) {
      return statedPool(caller, call, needed, workers);
    }
    if (isSql && caller.runtime.isPresent() && decidesPool(caller.runtime.get(), needed)) {
      RuntimeDraft runtime = caller.runtime.get();
      runtime.pool().ifPresent(size -> written.put(call, size));
      // A process uses one connection for each of its threads.
      int open =
          runtime.hasProcesses()
              ? workers.applyAsInt(caller)
              : runtime.pool().orElse(runtime.stack().pool());
      return new Pool(caller, call, open, /* isAssumed= */ false);
    }
    Optional<Integer> stated = isSql ? sizeInVariable(caller) : Optional.empty();
    if (stated.isPresent()) {
      int size = stated.get();
      written.put(call, Entries.of("size", size, "idle", Math.min(size, IDLE)));
      return new Pool(caller, call, size, /* isAssumed= */ false);
    }
    notes.assume("The sizes of the connection pools");
    written.put(call, needed);
    return new Pool(caller, call, needed, /* isAssumed= */ true);
  }

  /** The answer itself is written later, like any other. */
  private Pool statedPool(Node caller, Call call, int needed, ToIntFunction<Node> workers) {
    Optional<Integer> size =
        call.statedPool.filter(each -> !each.equals(Aspect.NONE)).map(Integer::valueOf);
    if (caller.runtime.isEmpty()) {
      size.ifPresent(
          each -> written.put(call, Entries.of("size", each, "idle", Math.min(each, IDLE))));
    }
    boolean hasProcesses = caller.runtime.filter(RuntimeDraft::hasProcesses).isPresent();
    return new Pool(
        caller, call, hasProcesses ? workers.applyAsInt(caller) : size.orElse(needed), false);
  }

  /**
   * A runtime decides the size of a pool, unless that would be a default too small for the load.
   */
  private static boolean decidesPool(RuntimeDraft runtime, int needed) {
    boolean hasFixedDefault = runtime.stack().pool() != 0 && !runtime.hasProcesses();
    return runtime.pool().isPresent() || !hasFixedDefault || needed <= runtime.stack().pool();
  }

  private static Optional<Integer> sizeInVariable(Node caller) {
    return caller.settings.stream()
        .filter(
            each ->
                each.origin() == Setting.Origin.VARIABLE && STATED.matcher(each.key()).matches())
        .map(Setting::value)
        .filter(value -> value.matches("[1-9]\\d{0,3}"))
        .map(Integer::valueOf)
        .findFirst();
  }

  /** A copy of nested mappings in which the key at a path has a value. */
  private static Map<String, Object> with(Map<?, ?> tree, List<String> path, int value) {
    Map<String, Object> copy = ProfileFile.map(tree);
    Map<?, ?> inner = copy.get(path.get(0)) instanceof Map<?, ?> map ? map : Map.of();
    copy.put(
        path.get(0), path.size() == 1 ? value : with(inner, path.subList(1, path.size()), value));
    return copy;
  }

  /** Changes what is assumed to fit what is stated, and reports stated sizes that do not fit. */
  private void fit(Node database, List<Pool> pools, InitSupport.ConnectionLimit limit) {
    Demand demand = Demand.of(pools);
    Optional<Integer> stated = stated(database, limit.name());
    if (stated.isPresent()) {
      int connections = stated.get();
      database.sections = with(database.sections, limit.key(), connections);
      if (demand.statedAtPeak > connections) {
        reportExcess(pools, demand, limit.name() + " of " + database.name, connections);
      }
      if (demand.allAtPeak + RESERVED > connections) {
        shrinkAssumedPools(pools, connections - RESERVED - demand.statedAtPeak);
      }
    } else if (demand.allAtPeak + RESERVED > limit.usual()) {
      raiseLimit(database, demand, limit);
    }
  }

  private void raiseLimit(Node database, Demand demand, InitSupport.ConnectionLimit limit) {
    long steps = (demand.allAtPeak + RESERVED + LIMIT_STEP - 1) / LIMIT_STEP;
    int connections = (int) Math.min(MAX_SIZE, steps * LIMIT_STEP);
    database.sections = with(database.sections, limit.key(), connections);
    notes.ask(
        demand.stated > limit.usual()
            ? Weights.LIMIT_RAISED_FOR_STATED_POOLS
            : Weights.LIMIT_RAISED_FOR_ASSUMED_POOLS,
        "%s of %s is %d instead of the default %d, because the pools of all instances can open %d connections"
            .formatted(limit.name(), database.name, connections, limit.usual(), demand.allAtPeak),
        "edit " + String.join(".", limit.key()) + " in " + Starter.SCENARIO_FILE);
  }

  private void reportExcess(List<Pool> pools, Demand demand, String setting, int limit) {
    String callers =
        pools.stream()
            .filter(each -> !each.isAssumed)
            .map(each -> each.caller.name)
            .collect(Collectors.joining(", "));
    String connections =
        demand.stated > limit
            ? demand.stated + " connections"
            : demand.statedAtPeak + " connections at the most replicas, with those of a rollout";
    notes.report(
        "The pools of %s can open %s, but %s is %d. Lower the pools or the replicas, or raise the limit."
            .formatted(callers, connections, setting, limit));
  }

  /** Divides the free connections equally among the instances, of which each keeps at least one. */
  private void shrinkAssumedPools(List<Pool> pools, long freeConnections) {
    List<Pool> assumed = pools.stream().filter(Pool::isAssumed).toList();
    long instances = assumed.stream().mapToLong(each -> each.caller.mostInstances()).sum();
    for (Pool pool : assumed) {
      written.put(pool.call, (int) Math.max(1, Math.min(pool.open, freeConnections / instances)));
    }
  }

  private static long total(List<Pool> pools, ToIntFunction<Node> instances) {
    return pools.stream()
        .mapToLong(each -> (long) each.open * instances.applyAsInt(each.caller))
        .sum();
  }

  /** The limit in a variable, an argument or a line of a configuration file that is no comment. */
  private static Optional<Integer> stated(Node database, String name) {
    Pattern pattern =
        Pattern.compile(
            "(?i)" + name.replace("_", "[_-]") + "[\"']?[ =:]+[\"']?([1-9]\\d{0,4})\\b");
    return database.settings.stream()
        .flatMap(each -> (each.key() + "=" + each.value()).lines())
        .flatMap(line -> pattern.matcher(line.split("#", 2)[0]).results())
        .map(each -> Integer.valueOf(each.group(1)))
        .findFirst();
  }
}
