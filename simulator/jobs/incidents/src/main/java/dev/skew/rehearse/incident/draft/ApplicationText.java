package dev.skew.rehearse.incident.draft;

import static dev.skew.kernel.text.YamlText.line;

import dev.skew.kernel.text.BundledText;
import dev.skew.kernel.text.YamlFlow;
import dev.skew.kernel.text.YamlWriter;
import dev.skew.rehearse.compose.ServiceGraph;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.StoreUse;
import dev.skew.rehearse.scenario.SystemSchema;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Writes a drafted application: an ingress, the service behind it, what that calls, and a prober.
 *
 * @param front the service behind the ingress, which calls all others and the data stores
 * @param commands the commands of the timeline, which can call for a provider or for Kubernetes
 * @param latency how slow a service must be able to get without failing; zero if none is slowed
 */
record ApplicationText(
    String front, DraftInventory inventory, List<String> commands, Duration latency) {

  static final String DEFAULT_FRONT = "app";
  static final String INGRESS = "ingress";
  static final String PROVIDER = "provider";
  private static final String PROBER = "blackbox";

  /** Requests per second. Only a sample of them is simulated. */
  static final int RATE = 50;

  /** Timeouts and workers allow for this multiple of the stated latency. */
  private static final int HEADROOM = 3;

  static String host(String service) {
    return service + ".example.com";
  }

  /** Whether a service can have this name. */
  static boolean isAvailable(String name) {
    return !List.of(INGRESS, PROVIDER, PROBER, "all", "leader", "follower").contains(name)
        && SystemSchema.all().stream().noneMatch(system -> system.name().equals(name));
  }

  /** Whether a service can have this name in a {@link CauseSystem}. */
  static boolean isAvailableInFull(String name) {
    return isAvailable(name)
        && !List.of("cache", "queue", "worker", "client", "system").contains(name);
  }

  private List<String> callees() {
    return inventory.services().stream()
        .filter(name -> isAvailable(name) && !name.equals(front))
        .toList();
  }

  /** The stores, without those that only serve another one. */
  private List<String> stores() {
    List<String> used =
        inventory.systems().stream().map(each -> each.text(SystemTerms.Setting.USES)).toList();
    return inventory.systems().stream()
        .map(SystemTerms::role)
        .filter(role -> !used.contains(role))
        .toList();
  }

  private boolean hasProvider() {
    return commands.stream().anyMatch(each -> each.contains("--service " + PROVIDER + " "));
  }

  private boolean runsInPods() {
    return commands.stream().anyMatch(each -> each.contains("--object deployment/" + front + " "));
  }

  String assumption() {
    List<String> called = new ArrayList<>(callees());
    called.addAll(stores());
    if (hasProvider()) {
      called.add("an external provider");
    }
    return "The application is assumed: an ingress in front of %s%s%s."
        .formatted(
            front,
            runsInPods() ? " on Kubernetes" : "",
            called.isEmpty() ? "" : ", which calls " + String.join(", ", called));
  }

  void nodes(YamlWriter yaml) {
    yaml.item(node(INGRESS).put("count", 2));
    if (runsInPods()) {
      yaml.item(new YamlFlow().put("role", "kubernetes").put("count", 2));
    } else {
      yaml.item(node(front).put("count", inventory.nodes(front).size()));
    }
    callees().forEach(name -> yaml.item(node(name).put("count", inventory.nodes(name).size())));
    if (hasProvider()) {
      yaml.item(node(PROVIDER));
    }
    yaml.item(node(PROBER));
  }

  private static YamlFlow node(String service) {
    return line(ServiceGraph.nodes(YamlWriter.oneLine(service, 63), null));
  }

  void sections(YamlWriter yaml) {
    List<?> routes = List.of(ServiceGraph.route("/", front, null));
    YamlFlow ingress = line(ServiceGraph.ingress(host(front), "80d", routes));
    YamlFlow probe = new YamlFlow().quoted("url", "https://" + host(front) + "/");
    yaml.blankLine().begin("services").begin("graph");
    YamlFlow proxy = new YamlFlow().put("name", INGRESS).put("ingress", ingress);
    yaml.item(latency.toMinutes() == 0 ? proxy : proxy.put("concurrency", workers(0)));
    yaml.item(
        service(front, workers(200)).list("endpoints", endpoint("GET /"), endpoint("POST /")));
    callees().forEach(name -> yaml.item(service(name, workers(8))));
    if (hasProvider()) {
      yaml.item(service(PROVIDER, Math.max(4_000, workers(0))).put("external", new YamlFlow()));
    }
    yaml.item(new YamlFlow().put("name", PROBER).list("probes", probe)).end();
    if (!latency.isZero()) {
      // An ingress does not take its timeout from the default edge.
      yaml.begin("edges")
          .item(new YamlFlow().put("from", INGRESS).put("to", front).put("timeout", timeout()))
          .end();
    }
    yaml.put("defaultEdge", line(ServiceGraph.defaultEdge(latency.isZero() ? "1s" : timeout())))
        .end();
    if (runsInPods()) {
      yaml.blankLine().source(BundledText.read(getClass(), "pods.yaml").replace("FRONT", front));
    }
  }

  /** How long users wait. */
  String timeout() {
    return patience(latency);
  }

  static String patience(Duration latency) {
    return Math.max(60, HEADROOM * latency.toSeconds()) + "s";
  }

  private int workers(int usual) {
    return latency.isZero() ? usual : (int) Math.max(2_000, HEADROOM * RATE * latency.toSeconds());
  }

  private static YamlFlow service(String name, int concurrency) {
    return new YamlFlow()
        .put("name", YamlWriter.oneLine(name, 63))
        .put("concurrency", concurrency)
        .put("work", ClusterText.SERVICE_WORK_MILLIS + "ms");
  }

  private YamlFlow endpoint(String name) {
    List<String> calls = new ArrayList<>(callees());
    if (hasProvider()) {
      calls.add(PROVIDER);
    }
    calls.addAll(stores());
    return line(ServiceGraph.endpoint(name, null, calls));
  }

  /** The callers of a data store that would count only the sample run at the simulated rate. */
  YamlFlow load(String simulatedRate) {
    return stores().stream().allMatch(store -> StoreUse.countsWeights(store, Model.DEFAULT))
        ? line(ServiceGraph.load(RATE + "/s", simulatedRate))
        : line(ServiceGraph.load(simulatedRate, null));
  }
}
