package dev.skew.world.application;

import java.util.List;
import java.util.Optional;

/**
 * What one service does.
 *
 * @param errorShare the fraction of its requests that fail when it is healthy
 * @param calls the calls of a request, if it has no endpoints
 * @param tokens empty if its callers need none
 */
public record Component(
    Kind kind,
    double errorShare,
    List<Step> calls,
    List<Endpoint> endpoints,
    List<ScheduledJob> jobs,
    Optional<Tokens> tokens,
    Server server,
    Storage storage) {

  public Component {
    calls = List.copyOf(calls);
    endpoints = List.copyOf(endpoints);
    jobs = List.copyOf(jobs);
  }

  /** A service that only calls others, one after the other. */
  public static Component calling(List<Step> calls) {
    return new Component(
        Kind.PLAIN,
        0,
        calls,
        List.of(),
        List.of(),
        Optional.empty(),
        Server.DEFAULT,
        Storage.DEFAULT);
  }
}
