package dev.skew.system.postgres.patroni;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The handovers that have failed on one member. The trace has only the body of a response, so a
 * tool learns here whether its request failed or was refused. The simulation never reads this list.
 */
public final class FailedHandovers {

  private record Entry(HandoverRequest request, HandoverFailure failure) {}

  private final List<Entry> entries = new ArrayList<>();

  FailedHandovers() {}

  void add(HandoverRequest request, HandoverFailure failure) {
    entries.add(new Entry(request, failure));
  }

  /**
   * Watches for the failure of a request that is about to be sent. Equal requests that overlap in
   * time are not told apart.
   */
  public Supplier<Optional<HandoverFailure>> watch(HandoverRequest request) {
    int earlier = entries.size();
    return () ->
        entries.stream()
            .skip(earlier)
            .filter(entry -> entry.request().equals(request))
            .map(Entry::failure)
            .findFirst();
  }
}
