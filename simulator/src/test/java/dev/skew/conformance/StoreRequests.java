package dev.skew.conformance;

import static java.util.stream.Collectors.joining;

import dev.skew.kernel.SimTime;
import dev.skew.kernel.TraceListener;
import dev.skew.rehearse.scenario.Topology;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.session.SingleUserShell;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.simulation.Onlooker;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.world.kv.ClientRequest;
import dev.skew.world.kv.ClientResponse;
import dev.skew.world.kv.Consistency;
import dev.skew.world.kv.Operation;
import dev.skew.world.kv.Outcome;
import dev.skew.world.network.Channel;
import dev.skew.world.network.NetworkEvent;
import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Skew's side of the store rig's command {@code request}: a client sends single requests through
 * one coordinator.
 */
final class StoreRequests implements RunListener {

  static final String COMMAND = "request ";

  private @Nullable Cluster cluster;
  private @Nullable ClientResponse response;

  /** Far above the IDs of a workload, whose client then ignores the response. */
  private long id = 1L << 50;

  @Override
  public List<Onlooker> onlookers(Cluster built) {
    cluster = built;
    return List.of();
  }

  @Override
  public Optional<TraceListener> traceListener() {
    return Optional.of(
        (atNanos, event) -> {
          if (event instanceof NetworkEvent.MessageDelivered delivered
              && delivered.message() instanceof ClientResponse each
              && each.id() == id) {
            response = each;
          }
        });
  }

  /** Runs {@code request CLIENT NODE VERB KEY[/COUNT] [ARGUMENT]}, and counts the results. */
  ShellAnswer run(String command, SingleUserShell desk) {
    String[] words = command.split(" ", -1);
    String[] key = words[4].split("/", -1);
    Map<String, Integer> results = new TreeMap<>();
    for (int i = 0; i < (key.length > 1 ? Integer.parseInt(key[1]) : 1); i++) {
      String name = "kv:" + key[0] + i;
      send(
          words[1],
          words[2],
          switch (words[3]) {
            case "put" -> new Operation.Put(name, words[5]);
            case "delete" -> new Operation.Delete(name);
            default ->
                new Operation.Get(name, Consistency.valueOf(words[5].toUpperCase(Locale.ROOT)));
          });
      results.merge(await(desk), 1, Integer::sum);
    }
    return ShellAnswer.of(
        results.entrySet().stream()
            .map(each -> each.getValue() + " " + each.getKey() + "\n")
            .collect(joining()));
  }

  private void send(String client, String node, Operation operation) {
    Cluster site = Objects.requireNonNull(cluster);
    response = null;
    id += 1 << 10; // the low bits select the workload on the client's host
    ClientRequest request = new ClientRequest(id, operation, "", 10);
    site.network().send(named(site, client), named(site, node), Channel.CLIENT_REQUEST, request);
  }

  private static NodeId named(Cluster site, String name) {
    return site.scenario().topology().nodes().stream()
        .map(Topology.Node::id)
        .filter(each -> each.name().equals(name))
        .findFirst()
        .orElseThrow();
  }

  private String await(SingleUserShell desk) {
    long deadline = desk.run().nowNanos() + 20 * SimTime.SECOND;
    while (response == null && desk.run().nowNanos() < deadline && !desk.run().isFinished()) {
      desk.run().advanceTo(desk.run().nowNanos() + 10 * SimTime.MILLISECOND);
    }
    if (response == null) {
      return "no response";
    }
    return response.outcome() == Outcome.OK
        ? ("ok " + String.join(" ", response.values())).strip()
        : response.reason().text();
  }
}
