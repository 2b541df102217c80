package dev.skew.system.kubernetes.api;

import java.util.List;

/**
 * A periodic check of a container.
 *
 * @param path the path of an HTTP request; empty for a check that only needs a listening process
 * @param port a number or the name of a container port; empty for a command
 */
public record Probe(
    String path,
    String port,
    long initialDelayNanos,
    long periodNanos,
    long timeoutNanos,
    int successThreshold,
    int failureThreshold) {
  private static final List<String> HANDLERS = List.of("httpGet", "tcpSocket", "grpc", "exec");

  static Probe read(Fields probe) {
    List<String> given = HANDLERS.stream().filter(key -> probe.at(key).isPresent()).toList();
    if (given.size() != 1) {
      throw probe.invalid("must have exactly one of " + String.join(", ", HANDLERS));
    }
    String path = probe.at("httpGet", "path").text();
    return new Probe(
        given.contains("httpGet") && !path.startsWith("/") ? "/" + path : path,
        given.contains("exec") ? "" : probe.at(given.get(0), "port").required().text(),
        probe.at("initialDelaySeconds").nanos(0),
        probe.at("periodSeconds").nanos(1),
        probe.at("timeoutSeconds").nanos(1),
        probe.at("successThreshold").count(1, 1_000),
        probe.at("failureThreshold").count(1, 100_000));
  }
}
