package dev.skew.rehearse.scenario;

import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.BundledText;
import dev.skew.kernel.text.Problems;
import dev.skew.kernel.text.YamlTree;
import dev.skew.observe.binding.Binding;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.nodes.Node;

/** The built-in lists of bindings, each read from {@code /presets} on first use. */
public final class MetricPresets {

  /** The presets that apply unless a profile restricts them. */
  public static final List<String> DEFAULTS =
      List.of("opentelemetry", "ingress-nginx", "blackbox", "generic");

  /** The preset with Skew's own names. */
  public static final String GENERIC = "generic";

  /** The other presets whose metric names identify a library or a program. */
  public static final List<String> RECOGNIZED =
      List.of("micrometer", "grpc", "haproxy", "haproxy-exporter");

  public static final List<String> NAMES =
      Stream.of(DEFAULTS, RECOGNIZED, List.of("prometheus")).flatMap(List::stream).toList();

  private static final Map<String, List<Binding>> CACHE = new ConcurrentHashMap<>();

  private MetricPresets() {}

  /** The {@link #NAMES}, and those of the versions of exporters. */
  static List<String> all() {
    return Stream.concat(
            NAMES.stream(), ScrapeJob.all().stream().flatMap(job -> job.versions().stream()))
        .toList();
  }

  /** The bindings of a preset. */
  public static List<Binding> bindingsOf(String name) {
    return NAMES.contains(name) ? CACHE.computeIfAbsent(name, MetricPresets::read) : List.of();
  }

  private static List<Binding> read(String name) {
    Problems problems = new Problems(name);
    String text = BundledText.read(MetricPresets.class, "/presets/" + name + ".yml");
    Node root = YamlTree.read(text, new YamlTree.Kind("a preset", "bindings"), problems);
    List<MetricSettings.Entry> entries =
        root == null
            ? null
            : Shapes.list(BindingTable.BINDING, 1, 100)
                .read(root, new Place(problems, new ArrayList<>()), null);
    try {
      problems.throwIfAny();
    } catch (BadFileException e) {
      throw new IllegalStateException("invalid built-in preset: " + e.getMessage(), e);
    }
    return Objects.requireNonNull(entries).stream()
        .flatMap(entry -> entry.bindings().stream())
        .toList();
  }
}
