package dev.skew.system.service;

import dev.skew.kernel.text.BundledText;
import dev.skew.rehearse.scenario.CallGraph.Call;
import dev.skew.rehearse.scenario.ObjectShape;
import dev.skew.rehearse.scenario.Scalars;
import dev.skew.rehearse.scenario.Shapes;
import dev.skew.system.service.Blueprint.Edge;
import dev.skew.system.service.PoolTable.PoolParts;
import dev.skew.system.service.ServerTable.ServerParts;
import dev.skew.world.application.Heap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The defaults of an application stack, from {@code runtimes.yaml}.
 *
 * @param edge the defaults of its calls to services
 * @param databaseEdge the defaults of its calls to SQL databases
 * @param cacheEdge the defaults of its calls to caches and queues
 * @param pool the defaults of its pools to SQL databases; without a size, it has none by default
 * @param heap empty if its heap has no limit by default
 */
record ServiceRuntime(
    String name,
    ServerParts server,
    Edge edge,
    Edge databaseEdge,
    Edge cacheEdge,
    PoolParts pool,
    Optional<Heap.Sizing> heap) {

  /** The runtime of a service that states none. Unlike {@code runtime: none}, it has no name. */
  static final ServiceRuntime NONE =
      new ServiceRuntime(
          "",
          ServerParts.NONE,
          Edge.of(Call.DEFAULT),
          Edge.of(Call.DEFAULT),
          Edge.of(Call.DEFAULT),
          PoolParts.NONE,
          Optional.empty());

  /** Reads the file on first use. */
  private static final class Bundled {
    static final List<ServiceRuntime> ALL = read();
  }

  static List<ServiceRuntime> all() {
    return Bundled.ALL;
  }

  private static List<ServiceRuntime> read() {
    ObjectShape<Heap.Sizing> heap =
        ObjectShape.of("heap", new Heap.Sizing(1, 1L << 40), "")
            .field("share", Scalars.SHARE, Heap.Sizing::share, "")
            .field("max", MemoryTable.SIZE, Heap.Sizing::maxBytes, "")
            .makeRecord();
    ObjectShape<ServiceRuntime> shape =
        ObjectShape.of("runtime", NONE, "")
            .required("name", Scalars.name("a name"), ServiceRuntime::name, "")
            .field("service", ServerTable.SHAPE, ServiceRuntime::server, "")
            .field("edge", CallTable.STANDARD, ServiceRuntime::edge, "")
            .field("databaseEdge", CallTable.STANDARD, ServiceRuntime::databaseEdge, "")
            .field("cacheEdge", CallTable.STANDARD, ServiceRuntime::cacheEdge, "")
            .field("pool", PoolTable.MAP, ServiceRuntime::pool, "")
            .field("heap", Shapes.optional(heap), ServiceRuntime::heap, "")
            .makeRecord();
    String file = "runtimes.yaml";
    Map<String, ServiceRuntime> byName = new LinkedHashMap<>();
    Shapes.readBuiltIn(
            file, BundledText.read(ServiceRuntime.class, file), Shapes.list(shape, 1, 100))
        .forEach(each -> byName.merge(each.name, each, ServiceRuntime::extendedBy));
    return List.copyOf(byName.values());
  }

  /** A released entry keeps its settings, and its {@code edge} also applies to databases. */
  private ServiceRuntime extendedBy(ServiceRuntime later) {
    return new ServiceRuntime(
        name,
        server.or(later.server),
        edge.withClientOf(later.edge),
        edge.withClientOf(later.databaseEdge),
        cacheEdge.withClientOf(later.cacheEdge),
        pool,
        later.heap);
  }
}
