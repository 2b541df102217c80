package dev.skew.setup.draft;

import dev.skew.rehearse.compose.Entries;
import dev.skew.rehearse.init.Component;
import dev.skew.rehearse.init.Notes;
import dev.skew.rehearse.init.Product;
import dev.skew.rehearse.init.Setting;
import dev.skew.rehearse.meter.Units;
import dev.skew.setup.metrics.RedisUsage;
import dev.skew.setup.question.Weights;
import dev.skew.world.application.Application;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Decides which servers are caches, which calls they answer, and how often. */
record Caches(Nodes nodes, Notes notes) {

  private static final double ASSUMED_HIT_RATIO = 0.9;
  private static final double MAX_HIT_RATIO = 0.999;
  private static final double MAX_TTL_SECONDS = 86_400;
  private static final long MAX_KEYS = 1_000_000_000;

  /** Gives each Redis that holds queues a cache too, if its metrics or its callers suggest one. */
  void addBesideQueues() {
    for (Node queue : nodes.with(Node.Role.QUEUE)) {
      if (queue.isRedis()
          && queue.server() == queue
          && nodes.all().size() < Application.MAX_SERVICES) {
        addBeside(queue);
      }
    }
  }

  private void addBeside(Node server) {
    Map<Node, String> evidence = new LinkedHashMap<>();
    for (Node caller : nodes.callersOf(server)) {
      boolean hasOtherCache =
          caller.calls().stream()
              .anyMatch(
                  each -> each.to.is(Product.Kind.CACHE) && each.to.role() != Node.Role.QUEUE);
      if (!hasOtherCache && cacheableCall(caller).isPresent()) {
        cacheVariable(caller, server)
            .or(() -> server.usage.flatMap(RedisUsage::signOfCache))
            .ifPresent(sign -> evidence.put(caller, sign));
      }
    }
    if (!evidence.isEmpty()) {
      Node cache =
          nodes.add(Component.named(server.name + "-cache", 1), server.product, Node.Role.CACHE);
      cache.becomePartOf(server);
      evidence.forEach((caller, sign) -> caller.addCall(cache, Call.Basis.ADDRESS, sign));
    }
  }

  /** A variable such as {@code CACHE_URL=redis://kv/1} or {@code CACHE_STORE=redis}. */
  private static Optional<String> cacheVariable(Node caller, Node server) {
    List<String> names = new ArrayList<>(server.component.listener().hosts());
    names.add("redis");
    return caller.settings.stream()
        .filter(each -> each.origin() != Setting.Origin.FILE && Words.CACHE.areIn(each.key()))
        .filter(each -> Stream.of(each.value().split("[^\\w-]", -1)).anyMatch(names::contains))
        .map(Setting::key)
        .findFirst();
  }

  /** Puts the caches before the databases of their callers. The corrections have been applied. */
  void connect() {
    nodes.with(Node.Role.CACHE).forEach(this::connectBesideQueue);
    nodes.with(Node.Role.STAND_IN).forEach(this::decideWhetherCache);
  }

  private void connectBesideQueue(Node cache) {
    List<Node> callers = nodes.callersOf(cache);
    if (callers.isEmpty()) {
      nodes.remove(cache);
    }
    for (Node caller : callers) {
      if (canDoWithout(caller, cache)) {
        Call lookup = caller.callTo(cache).orElseThrow();
        if (!lookup.isSettled()) {
          notes.ask(
              Weights.ASSUMED_CACHE,
              "Servers of queues that also seem to cache reads",
              "--set %s=none, or =required if it holds sessions or locks"
                  .formatted(caller.pair(cache)),
              Decisions.call(caller, cache),
              "%s (%s)".formatted(cache.server().ownName, lookup.evidence));
        }
        notes.assume(
            "Caches that answer 90% of reads, since the lookups of queues hide the real ratio",
            cache.name);
        readThrough(caller, cache);
      }
    }
  }

  /** A cache needs an origin, so it stays a plain service if any caller has no database. */
  private void decideWhetherCache(Node node) {
    List<Node> callers = nodes.callersOf(node);
    if (node.is(Product.Kind.CACHE)
        && !callers.isEmpty()
        && callers.stream().allMatch(each -> canDoWithout(each, node))) {
      node.becomeCache();
      callers.forEach(each -> askAboutCache(each, node));
      callers.forEach(each -> readThrough(each, node));
    } else {
      notes.omit(
          "Protocols, replication and exporters of products for which a plain service stands in",
          "%s (%s)".formatted(node.name, node.product.orElseThrow().title()));
    }
  }

  private void askAboutCache(Node caller, Node cache) {
    String topic =
        "Caches that answer %s of reads, and that requests can do without"
            .formatted(Units.percent(hitRatio(cache)));
    if (caller.callTo(cache).orElseThrow().isSettled()) {
      notes.assume(topic, cache.ownName);
    } else {
      notes.ask(
          Weights.ASSUMED_CACHE,
          topic,
          "--set %s=required if it holds sessions or locks".formatted(caller.pair(cache)),
          Decisions.call(caller, cache),
          cache.ownName);
    }
  }

  private static boolean canDoWithout(Node caller, Node cache) {
    Call call = caller.callTo(cache).orElseThrow();
    boolean isRequired = call.isSettled() && !call.isOptional;
    return !isRequired && cacheableCall(caller).isPresent();
  }

  private static void readThrough(Node caller, Node cache) {
    Call origin = cacheableCall(caller).orElseThrow();
    origin.cache = cache;
    origin.lookup = caller.callTo(cache);
    caller.removeCalls(each -> each.to == cache);
  }

  /**
   * A stated call that requests make to a database, preferably a simulated one, without a cache.
   */
  private static Optional<Call> cacheableCall(Node caller) {
    return caller.calls().stream()
        .filter(each -> each.to.isDatabase() && each.cache == null)
        .filter(each -> each.basis != Call.Basis.ASSUMED && !caller.isBackground)
        .min(Comparator.comparing(each -> each.to.role() != Node.Role.SYSTEM));
  }

  /** It is measured only if the cache has a server of its own. */
  static double hitRatio(Node cache) {
    return Math.min(
        MAX_HIT_RATIO, cache.usage.flatMap(RedisUsage::hitRatio).orElse(ASSUMED_HIT_RATIO));
  }

  /**
   * The value of the key {@code cache}. A simulated cache also misses the entries that have
   * expired, so its ratio and its working set are those with which it settles at {@link #hitRatio}.
   */
  static Map<String, Object> settings(Node cache, double lookupsPerSecond) {
    double settled = hitRatio(cache);
    Optional<RedisUsage.Expiry> expiry = cache.server().usage.flatMap(RedisUsage::expiry);
    if (expiry.isEmpty() || lookupsPerSecond == 0) {
      return Entries.of("hitRatio", Units.percent(settled));
    }
    double ttlSeconds = Math.max(1, Math.min(MAX_TTL_SECONDS, expiry.get().ttlSeconds()));
    double lookupsPerLife = lookupsPerSecond * ttlSeconds;
    double loadedKeys = Math.min(expiry.get().keys(), (1 - settled) * lookupsPerLife);
    double whenFull = settled + loadedKeys / lookupsPerLife;
    long keys = Math.max(1, Math.min(MAX_KEYS, Math.round(loadedKeys * whenFull / settled)));
    return Entries.of(
        "hitRatio", Units.percent(whenFull), "keys", keys, "ttl", Units.wholeSeconds(ttlSeconds));
  }
}
