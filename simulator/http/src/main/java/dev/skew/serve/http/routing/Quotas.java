package dev.skew.serve.http.routing;

import dev.skew.kernel.text.Keyword;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/** Limits how much work one person can have in progress on this server. */
public final class Quotas {

  public enum Kind implements Keyword {
    STREAMS,
    JOBS,
    REPLAYS;

    /** The key under {@code skew.limits}. */
    String setting() {
      return label() + "-per-person";
    }

    /** Counts a request against this quota until it has a response. */
    public Endpoint limit(Endpoint endpoint) {
      return new Endpoint(
          endpoint.method(),
          endpoint.path(),
          endpoint.access(),
          call -> {
            Runnable release = call.acquire(this);
            return CompletableFuture.completedStage(call)
                .thenCompose(endpoint.handler()::handle)
                .whenComplete((response, failure) -> release.run());
          });
    }
  }

  private record Use(Kind kind, String person) {}

  private final Map<Kind, Integer> limits;
  private final List<Use> inProgress = new ArrayList<>();

  Quotas(Map<Kind, Integer> limits) {
    this.limits = limits;
  }

  /** Returns the action that ends the use. A caller without a name has no quota. */
  synchronized Runnable acquire(Kind kind, String person) {
    if (person.isEmpty()) {
      return () -> {};
    }
    Use use = new Use(kind, person);
    int limit = Objects.requireNonNull(limits.get(kind));
    if (Collections.frequency(inProgress, use) >= limit) {
      throw HttpProblem.tooMany(
              "%s has too many %s in progress; wait for one to end or raise skew.limits.%s"
                  .formatted(person, kind.label(), kind.setting()))
          .with("limit", limit);
    }
    inProgress.add(use);
    return () -> release(use);
  }

  private synchronized void release(Use use) {
    inProgress.remove(use);
  }
}
