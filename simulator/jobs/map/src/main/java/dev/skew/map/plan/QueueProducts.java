package dev.skew.map.plan;

import dev.skew.kernel.text.YamlValue;
import dev.skew.rehearse.adopt.AdoptedAlert;
import dev.skew.rehearse.adopt.Adoption;
import dev.skew.rehearse.scenario.CallGraph;
import dev.skew.rehearse.scenario.ModelFeature;
import dev.skew.rehearse.scenario.QueueProduct;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.world.application.Kind;
import dev.skew.world.meter.Signal;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/**
 * The queues that export the metrics of a product, but do not state what a failed message does. A
 * profile never changes a run, so a plan writes the product's behavior into its scenario.
 *
 * @param byQueue the product of each such queue
 */
public record QueueProducts(Map<String, QueueProduct> byQueue) {

  private static final Set<Signal> BACKLOG =
      EnumSet.of(Signal.QUEUE_DEPTH, Signal.QUEUE_OLDEST_AGE);

  static QueueProducts unstatedIn(Scenario scenario, Adoption adoption) {
    CallGraph graph = scenario.machinery().services();
    Map<String, QueueProduct> byQueue = new TreeMap<>();
    for (String name : graph.serviceNames()) {
      if (graph.application().kindOf(name) instanceof Kind.MessageQueue queue
          && queue.onFailure().isEmpty()) {
        QueueProduct.of(adoption.profile().metrics(), name, queue.consumer())
            .ifPresent(product -> byQueue.put(name, product));
      }
    }
    return new QueueProducts(byQueue);
  }

  /** The queues whose behavior a plan changes. It changes none in a frozen model. */
  static QueueProducts plannedFor(Scenario scenario, Adoption adoption) {
    return ModelFeature.QUEUE_PRODUCTS.isIn(scenario.model())
        ? unstatedIn(scenario, adoption)
        : new QueueProducts(Map.of());
  }

  /**
   * Adds the behavior of the products to the sections of a scenario. Retries that a queue states
   * are kept.
   */
  String writeInto(String sections) {
    String text = sections;
    for (Map.Entry<String, QueueProduct> each : byQueue.entrySet()) {
      YamlValue queue = settingsOf(each.getKey(), text);
      if (queue.at("redelivery") == null && queue.at("maxDeliveries") == null) {
        Map.Entry<String, String> retries = each.getValue().retries();
        queue = settingsOf(each.getKey(), with(queue, retries.getKey(), retries.getValue()));
      }
      // Queues that are aliases of one map get the key only once.
      if (queue.at("onFailure") == null) {
        text = with(queue, "onFailure", each.getValue().onFailure().label());
      }
    }
    return text;
  }

  private static String with(YamlValue queue, String key, String value) {
    return queue.withEntry(key + ": " + value);
  }

  private static YamlValue settingsOf(String queue, String sections) {
    YamlValue root = YamlValue.ofValid(queue, sections);
    YamlValue component =
        root.itemsAt("services", "graph").stream()
            .filter(each -> each.textAt("name").equals(queue))
            .findFirst()
            .orElseThrow();
    return Objects.requireNonNull(component.at("messageQueue"));
  }

  /** Whether an alert reads the backlog of a queue that blocked in the runs, unlike its product. */
  public static boolean misleads(TuningSetup setup, Adoption adoption, AdoptedAlert alert) {
    return alert.readings().stream()
            .anyMatch(each -> each.signal().filter(BACKLOG::contains).isPresent())
        && !blocking(setup, adoption).isEmpty();
  }

  /**
   * The queues that still had no such setting in the runs, so that a failed message blocked them.
   */
  private static Map<String, QueueProduct> blocking(TuningSetup setup, Adoption adoption) {
    Map<String, QueueProduct> all = new TreeMap<>();
    setup.experiments().forEach(each -> all.putAll(unstatedIn(each.scenario(), adoption).byQueue));
    return all;
  }

  /** What a report says about the queues of a tuning. */
  public static List<String> sentences(TuningSetup setup, Adoption adoption) {
    List<String> all = new ArrayList<>();
    Map<String, QueueProduct> changed =
        adoption.system().map(system -> plannedFor(system, adoption).byQueue).orElse(Map.of());
    changed.forEach(
        (queue, product) ->
            all.add(
                "By its metric names, the queue %s behaves like %s. Set onFailure in its messageQueue to confirm or change this."
                    .formatted(queue, product.title())));
    blocking(setup, adoption)
        .forEach(
            (queue, product) ->
                all.add(
                    ("A failed message blocks the queue %s, unlike in %s, so alerts on its backlog may fire that stay silent in production."
                            + " Add onFailure: %s to its messageQueue.")
                        .formatted(queue, product.title(), product.onFailure().label())));
    return all;
  }
}
