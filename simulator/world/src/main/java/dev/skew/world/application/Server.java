package dev.skew.world.application;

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
 */
public record Server(
    String runtime,
    Health health,
    boolean scrapesNeedWorker,
    Optional<Duration> workerTimeout,
    boolean timesQueue,
    boolean cancelsWaits,
    long idleBytes) {

  public static final String NO_RUNTIME = "none";

  public static final Server DEFAULT =
      new Server("", Health.DEFAULT, false, Optional.empty(), true, false, 128L << 20);

  /**
   * The health endpoint. Any check needs a worker.
   *
   * @param calls the dependencies that must answer
   * @param counted whether the request metrics include the checks
   */
  public record Health(String path, List<Step> calls, boolean counted) {

    public static final Health DEFAULT = new Health("/health", List.of(), false);

    public Health {
      calls = List.copyOf(calls);
    }

    /** The name of its endpoint; empty if a check of it is like that of any other path. */
    public String endpoint() {
      return calls.isEmpty() && !counted ? "" : "GET " + path;
    }
  }
}
