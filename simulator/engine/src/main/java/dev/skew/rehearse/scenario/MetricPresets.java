package dev.skew.rehearse.scenario;

import dev.skew.kernel.text.BundledText;
import dev.skew.observe.binding.Binding;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** The built-in lists of bindings, each read from {@code /presets} on first use. */
public final class MetricPresets {

  /** The presets that apply unless a profile restricts them. */
  public static final List<String> DEFAULTS =
      List.of("opentelemetry", "ingress-nginx", "blackbox", "generic");

  /** The preset with Skew's own names. */
  public static final String GENERIC = "generic";

  /** The presets of message brokers. A queue is in at most one of them. */
  public static final List<String> BROKERS = List.of("kafka", "rabbitmq", "sqs");

  /**
   * The presets of queues, caches and runtimes, which have only a part of their exporters' metrics.
   */
  public static final List<String> PRODUCTS =
      Stream.concat(
              BROKERS.stream(),
              Stream.of("sidekiq", "celery", "bullmq", "redis", "prom-client", "jvm"))
          .toList();

  /** The presets besides the defaults whose metric names identify a library or a program. */
  public static final List<String> RECOGNIZED =
      Stream.concat(
              Stream.of("micrometer", "grpc", "haproxy", "haproxy-exporter"), PRODUCTS.stream())
          .toList();

  public static final List<String> NAMES =
      Stream.of(DEFAULTS, RECOGNIZED, List.of("prometheus")).flatMap(List::stream).toList();

  /** The presets with a file of corrected labels, which the frozen models do not have. */
  private static final List<String> CORRECTED = List.of("micrometer");

  private static final Map<String, List<Binding>> CACHE = new ConcurrentHashMap<>();

  private MetricPresets() {}

  /** The {@link #NAMES}, and those of the versions of exporters. */
  static List<String> all() {
    return Stream.concat(
            NAMES.stream(), ScrapeJob.all().stream().flatMap(job -> job.versions().stream()))
        .toList();
  }

  /** The bindings of a preset, as the default model has them. */
  public static List<Binding> bindingsOf(String name) {
    return withLabelsOf(Model.DEFAULT, name, NAMES.contains(name) ? file(name) : List.of());
  }

  /** Gives some bindings of a preset the labels that they have in a model. */
  static List<Binding> withLabelsOf(Model model, String name, List<Binding> bindings) {
    if (!CORRECTED.contains(name)) {
      return bindings;
    }
    List<Binding> source = file(ModelFeature.RUNTIME_DETAILS.isIn(model) ? name + ".labels" : name);
    return bindings.stream()
        .map(
            binding ->
                source.stream()
                    .filter(
                        each ->
                            each.name().equals(binding.name()) && each.signal() == binding.signal())
                    .findFirst()
                    .map(each -> binding.withLabels(each.labels()))
                    .orElse(binding))
        .toList();
  }

  private static List<Binding> file(String name) {
    return CACHE.computeIfAbsent(name, MetricPresets::read);
  }

  private static List<Binding> read(String name) {
    String text = BundledText.read(MetricPresets.class, "/presets/" + name + ".yml");
    return Shapes.readBuiltIn(name, text, Shapes.list(BindingTable.BINDING, 1, 100)).stream()
        .flatMap(entry -> entry.bindings().stream())
        .toList();
  }
}
