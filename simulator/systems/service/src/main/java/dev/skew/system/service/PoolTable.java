package dev.skew.system.service;

import dev.skew.rehearse.scenario.EitherShape;
import dev.skew.rehearse.scenario.ObjectShape;
import dev.skew.rehearse.scenario.Scalars;
import dev.skew.rehearse.scenario.Shape;
import dev.skew.rehearse.scenario.Shapes;
import dev.skew.world.application.Pool;
import java.time.Duration;
import java.util.Optional;

/** The fields of a connection pool. */
final class PoolTable {

  private static final int MAX_SIZE = 100_000;

  /** A pool as written in a scenario or in a runtime. */
  record PoolParts(
      Optional<Integer> size,
      Optional<Duration> maxWait,
      Optional<Integer> idle,
      Optional<Boolean> perWorker,
      Optional<Boolean> awaitsServer) {

    static final PoolParts NONE = ofSize(Optional.empty());

    /** What {@code pool: none} states, in place of the pool of a runtime. */
    static final PoolParts ABSENT = ofSize(Optional.of(0));

    private static PoolParts ofSize(Optional<Integer> size) {
      return new PoolParts(
          size, Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
    }

    /** The pool of an instance with a number of workers. */
    Pool toPool(PoolParts defaults, int workers) {
      long copies = perWorker.or(defaults::perWorker).orElse(false) ? workers : 1;
      return new Pool(
          (int) Math.min(MAX_SIZE, copies * size.or(defaults::size).orElse(Pool.DEFAULT.size())),
          maxWait.or(defaults::maxWait).orElse(Pool.DEFAULT.maxWait()),
          idle.or(defaults::idle)
              .map(each -> (int) Math.min(MAX_SIZE, copies * each))
              .orElse(Pool.DEFAULT.maxIdle()),
          awaitsServer.or(defaults::awaitsServer).orElse(Pool.DEFAULT.awaitsServer()));
    }
  }

  static final ObjectShape<PoolParts> MAP =
      ObjectShape.of(
              "pool",
              PoolParts.NONE,
              "A connection pool. The caller's runtime can change its defaults.")
          .field(
              "size",
              Shapes.optional(Scalars.count(1, MAX_SIZE)),
              PoolParts::size,
              "Connections per instance (default: 10).")
          .field(
              "wait",
              Shapes.optional(TimeLimit.SHAPE),
              PoolParts::maxWait,
              "Time that a call waits for a connection (default: 30s).")
          .field(
              "idle",
              Shapes.optional(Scalars.count(1, MAX_SIZE)),
              PoolParts::idle,
              "Connections that stay open while they are not in use (default: all).")
          .field(
              "perWorker",
              Shapes.optional(Scalars.BOOLEAN),
              PoolParts::perWorker,
              "Give each worker a pool of its own, as separate processes have (default: false).")
          .field(
              "awaitsServer",
              Shapes.optional(Scalars.BOOLEAN),
              PoolParts::awaitsServer,
              "Let calls wait instead of fail while a data store refuses connections (default: false).")
          .makeRecord();

  /** A map, or a number of connections, which is 0 for {@code none}. */
  static final Shape<PoolParts> POOL =
      new EitherShape<>(
          new OrNone<>(Scalars.count(1, MAX_SIZE), 0, /* endsList= */ false),
          MAP,
          size -> PoolParts.ofSize(Optional.of(size)),
          pool -> pool,
          pool -> Optional.empty());

  private PoolTable() {}
}
