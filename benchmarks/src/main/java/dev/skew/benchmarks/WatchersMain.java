package dev.skew.benchmarks;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Measures one sandbox at 1x, alternately alone and with ten clients that behave like k9s. */
public final class WatchersMain {

  private static final int CLIENTS = 10;
  private static final int ROUNDS = Statistics.rounds(3);
  private static final int SECONDS = 30;
  private static final double MAX_LOST_SECONDS = 0.5;

  private static final String PODS = "/api/v1/namespaces/shop/pods";
  private static final List<String> WATCHED =
      List.of(PODS, "/api/v1/nodes", "/api/v1/events", "/apis/apps/v1/deployments");
  private static final List<String> POLLED =
      List.of(
          "/version",
          "/apis/metrics.k8s.io/v1beta1/pods",
          "/apis/metrics.k8s.io/v1beta1/nodes",
          PODS);

  private record Round(int clients, double lostSeconds, double cores) {}

  private final ApiClient sandbox;
  private final ApiClient cluster;
  private final List<Double> requestMillis = new ArrayList<>();

  private WatchersMain(ApiClient sandbox) {
    this.sandbox = sandbox;
    this.cluster = sandbox.below("/kubernetes");
  }

  /** Run from the root of the checkout. */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    try (BenchmarkServer server = BenchmarkServer.start("-Xmx2g")) {
      String id =
          server
              .api()
              .post("/api/sandboxes", Map.of("scenario", "course/online-shop"))
              .required("id")
              .asText();
      WatchersMain benchmark = new WatchersMain(server.api().below("/api/sandboxes/" + id));
      benchmark.round(CLIENTS); // warms the server up
      benchmark.requestMillis.clear();
      List<Round> rounds = new ArrayList<>();
      for (int i = 0; i < 2 * ROUNDS; i++) {
        int clients = i % 2 * CLIENTS;
        double cpuSeconds = server.cpuSeconds();
        double lostSeconds = benchmark.round(clients);
        rounds.add(new Round(clients, lostSeconds, (server.cpuSeconds() - cpuSeconds) / SECONDS));
      }
      Table table = new Table();
      for (int clients : List.of(0, CLIENTS)) {
        List<Round> own = rounds.stream().filter(each -> each.clients() == clients).toList();
        String column = clients + " clients";
        table.putText(
            "worst lag after a round",
            column,
            "%.2f s",
            Collections.max(own.stream().map(Round::lostSeconds).toList()));
        table.putText(
            "server CPU",
            column,
            "%.2f cores",
            Statistics.median(own.stream().map(Round::cores).toList()));
      }
      table.putText(
          "list or metrics request",
          CLIENTS + " clients",
          Statistics.formatLatencies(
              benchmark.requestMillis.stream().mapToDouble(each -> each).toArray()));
      table.publish("watchers", ROUNDS);
      if (rounds.stream().anyMatch(each -> each.lostSeconds() > MAX_LOST_SECONDS)) {
        throw new IllegalStateException("the sandbox fell behind real time");
      }
    }
  }

  /** Watches a rollout, and returns by how many seconds the sandbox has fallen behind. */
  private double round(int clients) throws IOException, InterruptedException {
    double startSeconds = offsetSeconds();
    long startNanos = System.nanoTime();
    String pod =
        cluster.get(PODS + "?labelSelector=app%3Dweb").at("/items/0/metadata/name").asText();
    List<CompletableFuture<Integer>> streams = new ArrayList<>();
    for (int i = 0; i < clients; i++) {
      WATCHED.forEach(
          path -> streams.add(cluster.drain(path + "?watch=true&timeoutSeconds=" + (SECONDS - 2))));
      streams.add(cluster.drain(PODS + "/" + pod + "/log?follow=true&tailLines=100"));
    }
    sandbox.post("/commands", Map.of("command", "chaos kube restart --object deployment/web"));
    for (int second = 2; second <= SECONDS; second += 2) {
      for (int i = 0; i < clients; i++) {
        poll();
      }
      Thread.sleep(Math.max(0, second * 1000L - (System.nanoTime() - startNanos) / 1_000_000));
    }
    double lostSeconds = offsetSeconds() - startSeconds;
    if (streams.stream().map(CompletableFuture::join).anyMatch(status -> status != 200)) {
      throw new IllegalStateException("a stream was refused");
    }
    return Math.max(0, lostSeconds);
  }

  private void poll() throws IOException, InterruptedException {
    for (String path : POLLED) {
      long startNanos = System.nanoTime();
      cluster.text(path);
      requestMillis.add((System.nanoTime() - startNanos) / 1e6);
    }
  }

  /** Wall time minus virtual time. */
  private double offsetSeconds() throws IOException, InterruptedException {
    double virtualSeconds = sandbox.get("").required("virtualSeconds").asDouble();
    return System.nanoTime() / 1e9 - virtualSeconds;
  }
}
