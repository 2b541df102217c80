package dev.skew.world.application;

import dev.skew.kernel.text.Keyword;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * How the process of an application server treats checks, scrapes and stuck requests.
 *
 * @param runtime the name of the stack whose defaults it has, or {@link #NO_RUNTIME}; empty if it
 *     is not stated
 * @param scrapesNeedWorker whether the workers also serve the metrics
 * @param workerTimeout the time after which a worker is replaced, and its request is dropped
 * @param timesQueue whether the duration of a request includes its wait for a worker
 * @param cancelsWaits whether a request stops waiting for a connection when its caller gives up
 * @param idleBytes the resident memory of the idle process
 * @param requestBytes the memory of a request in progress, if it is not the usual amount
 * @param heap empty if only its machine or container limits its memory
 * @param hasEventLoop whether one thread runs all of its code
 * @param cpuShare the fraction of its work that needs a CPU
 */
public record Server(
    String runtime,
    Health health,
    boolean scrapesNeedWorker,
    Optional<Duration> workerTimeout,
    boolean timesQueue,
    boolean cancelsWaits,
    long idleBytes,
    Optional<Long> requestBytes,
    Optional<Heap> heap,
    boolean hasEventLoop,
    Abandoned countsAbandoned,
    double cpuShare) {

  public static final String NO_RUNTIME = "none";

  public static final Server DEFAULT =
      new Server(
          "",
          Health.DEFAULT,
          /* scrapesNeedWorker= */ false,
          Optional.empty(),
          /* timesQueue= */ true,
          /* cancelsWaits= */ false,
          128L << 20,
          Optional.empty(),
          Optional.empty(),
          /* hasEventLoop= */ false,
          Abandoned.WHEN_FINISHED,
          1);

  /** How the request metrics count a request whose caller has given up. */
  public enum Abandoned implements Keyword {
    /** Counts it with its own status, if it ever ends. */
    WHEN_FINISHED,
    /** Counts it at once with the status 499, and not again. */
    AS_499,
    NEVER
  }

  /**
   * The health endpoint. Any check needs a worker.
   *
   * @param calls the dependencies that must answer
   * @param counted whether the request metrics include the checks
   */
  public record Health(String path, List<Step> calls, boolean counted) {

    public static final Health DEFAULT = new Health("/health", List.of(), /* counted= */ false);

    public Health {
      calls = List.copyOf(calls);
    }

    /** The name of its endpoint; empty if a check of it is like that of any other path. */
    public String endpoint() {
      return calls.isEmpty() && !counted ? "" : "GET " + path;
    }
  }
}
