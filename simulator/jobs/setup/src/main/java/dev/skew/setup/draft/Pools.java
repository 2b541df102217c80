package dev.skew.setup.draft;

import dev.skew.rehearse.compose.Entries;
import dev.skew.rehearse.init.InitSupport;
import dev.skew.rehearse.init.Notes;
import dev.skew.rehearse.init.Setting;
import dev.skew.world.plugin.Plugins;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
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

  private static final Pattern STATED =
      Pattern.compile("(?i)(\\w+_)?(db|database|postgres|pg|mysql|sql)_(max_)?pool(_?size|_max)?");

  /**
   * The pool of one caller.
   *
   * @param open the most connections of an instance
   * @param isAssumed whether neither the inputs nor a runtime say so
   */
  private record Pool(Node caller, Node.Call call, int open, boolean isAssumed) {}

  private final Load load;
  private final Notes notes;
  private final Map<Node.Call, Object> written = new HashMap<>(); // never iterated

  /**
   * Adds the limits to the sections of the databases.
   *
   * @param workers of an instance
   */
  Pools(List<Node> order, Load load, ToIntFunction<Node> workers, Notes notes) {
    this.load = load;
    this.notes = notes;
    for (Node database : order) {
      List<Pool> pools = new ArrayList<>();
      for (Node caller : order) {
        caller.calls.stream()
            .filter(each -> each.to == database && database.isDatabase())
            .forEach(each -> pools.add(pool(caller, each, workers)));
      }
      if (database.role == Node.Role.SYSTEM) {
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
  @Nullable Object of(Node.Call call) {
    return written.get(call);
  }

  private Pool pool(Node caller, Node.Call call, ToIntFunction<Node> workers) {
    double busy = load.rate(caller) * call.share * load.seconds(call.to) / caller.instances();
    int needed = Load.size(busy, MIN_SIZE, MAX_SIZE);
    RuntimeDraft runtime = caller.runtime.filter(any -> isPooled(call.to.name)).orElse(null);
    Optional<Integer> stated = runtime == null ? Optional.empty() : runtime.pool();
    if (runtime != null
        && (stated.isPresent()
            || runtime.stack().pool() == 0
            || runtime.hasProcesses()
            || needed <= runtime.stack().pool())) {
      stated.ifPresent(size -> written.put(call, size));
      // A process uses one connection for each of its threads.
      return new Pool(
          caller,
          call,
          runtime.hasProcesses()
              ? workers.applyAsInt(caller)
              : stated.orElse(runtime.stack().pool()),
          false);
    }
    stated =
        caller.settings.stream()
            .filter(each -> each.origin() == Setting.Origin.VARIABLE && isPooled(call.to.name))
            .filter(
                each ->
                    STATED.matcher(each.key()).matches() && each.value().matches("[1-9]\\d{0,3}"))
            .map(each -> Integer.valueOf(each.value()))
            .findFirst();
    if (stated.isEmpty()) {
      notes.assume("The sizes of the connection pools");
    }
    // Most libraries open a connection only when they need it.
    written.put(
        call,
        stated
            .<Object>map(size -> Entries.of("size", size, "idle", Math.min(size, 2)))
            .orElse(needed));
    return new Pool(caller, call, stated.orElse(needed), stated.isEmpty());
  }

  /** A copy of nested mappings in which the key at a path has a value. */
  private static Map<String, Object> with(Map<?, ?> tree, List<String> path, int value) {
    Map<String, Object> copy = new LinkedHashMap<>();
    tree.forEach((key, each) -> copy.put(key.toString(), each));
    Map<?, ?> inner = copy.get(path.get(0)) instanceof Map<?, ?> map ? map : Map.of();
    copy.put(
        path.get(0), path.size() == 1 ? value : with(inner, path.subList(1, path.size()), value));
    return copy;
  }

  private void fit(Node database, List<Pool> pools, InitSupport.ConnectionLimit limit) {
    Optional<Integer> stated = stated(database, limit.name());
    long most = total(pools, each -> true, Node::mostInstances) + RESERVED;
    if (stated.isEmpty() && most <= limit.usual()) {
      return;
    }
    int value = stated.orElse((int) Math.min(MAX_SIZE, (most + 99) / 100 * 100));
    database.sections = with(database.sections, limit.key(), value);
    long known = total(pools, each -> !each.isAssumed, Node::instances);
    if (stated.isEmpty()) {
      notes.ask(
          known > limit.usual() ? 80 : 30,
          "%s of %s is %d instead of the default %d, because the pools of all instances can open %d connections"
              .formatted(limit.name(), database.name, value, limit.usual(), most - RESERVED),
          "edit " + String.join(".", limit.key()) + " in " + Starter.SCENARIO_FILE);
      return;
    }
    long knownAtMost = total(pools, each -> !each.isAssumed, Node::mostInstances);
    if (knownAtMost > value) {
      notes.report(
          "The pools of %s can open %d connections%s, but %s of %s is %d. Lower the pools or the replicas, or raise the limit."
              .formatted(
                  pools.stream()
                      .filter(each -> !each.isAssumed)
                      .map(each -> each.caller.name)
                      .collect(Collectors.joining(", ")),
                  known > value ? known : knownAtMost,
                  known > value ? "" : " at the most replicas, with those of a rollout",
                  limit.name(),
                  database.name,
                  value));
    }
    long assumed =
        pools.stream().filter(Pool::isAssumed).mapToLong(each -> each.caller.mostInstances()).sum();
    for (Pool pool : pools) {
      if (pool.isAssumed && most > value) {
        written.put(
            pool.call,
            (int) Math.max(1, Math.min(pool.open, (value - RESERVED - knownAtMost) / assumed)));
      }
    }
  }

  private static long total(
      List<Pool> pools, Predicate<Pool> filter, ToIntFunction<Node> instances) {
    return pools.stream()
        .filter(filter)
        .mapToLong(each -> (long) each.open * instances.applyAsInt(each.caller))
        .sum();
  }

  /** In a variable, an argument or a line of a configuration file that is no comment. */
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
