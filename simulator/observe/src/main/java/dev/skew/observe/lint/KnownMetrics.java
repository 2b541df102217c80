package dev.skew.observe.lint;

import static dev.skew.kernel.Checks.check;

import dev.skew.kernel.text.BundledText;
import dev.skew.observe.binding.Binding;
import dev.skew.observe.lint.KnownMetric.Label;
import dev.skew.world.plugin.Plugins;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The facts about metrics, from the systems and from the bindings of a profile. */
final class KnownMetrics {

  private static final Map<String, KnownMetric> BUILT_IN = readAll(); // never iterated

  private final Map<String, KnownMetric> declared = new HashMap<>(); // never iterated

  /** A binding sets the type and the buckets of its metric. */
  KnownMetrics(List<Binding> bindings) {
    for (Binding binding : bindings) {
      for (String name : binding.sampleNames()) {
        KnownMetric known = builtIn(name).has("removed") ? KnownMetric.UNKNOWN : builtIn(name);
        if (binding.form() != Binding.Form.GAUGE) {
          known = known.as(KnownMetric.Type.COUNTER);
        } else if (binding.flag() != Binding.Flag.NONE) {
          known = known.as(KnownMetric.Type.FLAG);
        }
        if (name.equals(binding.name() + "_bucket") && !binding.buckets().isEmpty()) {
          // Services can have different buckets for one name.
          double top = Collections.max(binding.buckets());
          top = Math.max(top, declared.getOrDefault(name, KnownMetric.UNKNOWN).number("top", top));
          known = known.with("top", String.valueOf(top));
        }
        declared.put(name, known.with("declared", ""));
      }
    }
  }

  KnownMetric of(String metric) {
    return declared.getOrDefault(metric, builtIn(metric));
  }

  static KnownMetric builtIn(String metric) {
    return BUILT_IN.getOrDefault(metric, KnownMetric.UNKNOWN);
  }

  /** Whether a current version of a known exporter has the metric. */
  static boolean isReal(String metric) {
    return BUILT_IN.containsKey(metric) && !builtIn(metric).has("removed");
  }

  /** The exporter of which all metrics that start with the same words are known, if any. */
  static Optional<String> ownerOf(String metric) {
    return IntStream.range(0, metric.length())
        .filter(at -> metric.charAt(at) == '_')
        .mapToObj(at -> builtIn(metric.substring(0, at) + "_*").text("complete"))
        .filter(each -> !each.isEmpty())
        .findFirst();
  }

  private static Map<String, KnownMetric> readAll() {
    Map<String, KnownMetric> all = new HashMap<>();
    read(BundledText.read(KnownMetrics.class, "known-metrics.txt"), all);
    for (MetricFacts system : Plugins.of(MetricFacts.class)) {
      system
          .flagMetrics()
          .forEach(name -> all.put(name, KnownMetric.UNKNOWN.as(KnownMetric.Type.FLAG)));
      read(system.knownMetrics(), all);
    }
    return all;
  }

  private static void read(String text, Map<String, KnownMetric> into) {
    for (String entry : text.replaceAll("\\R +", " ").lines().toList()) {
      if (entry.isBlank() || entry.startsWith("#")) {
        continue;
      }
      String[] parts = entry.split(" -- ", 2);
      List<String> words = List.of(parts[0].strip().split(" +"));
      check(words.size() > 1, "a known metric needs a type, got %s", entry);
      KnownMetric metric = metric(words, parts.length > 1 ? parts[1].strip() : "");
      for (String name : names(words.get(0))) {
        if (!words.get(1).equals("real") || !into.containsKey(name)) {
          into.put(name, withChoice(metric, name, words.get(0)));
        }
      }
    }
  }

  /** Replaces {@code *} in the traits by the text that the braces of a pattern stand for. */
  private static KnownMetric withChoice(KnownMetric metric, String name, String pattern) {
    KnownMetric result = metric;
    for (String trait : metric.traits().keySet()) {
      if (metric.text(trait).contains("*")) {
        int suffixLength = pattern.length() - pattern.lastIndexOf('}') - 1;
        String choice = name.substring(pattern.indexOf('{'), name.length() - suffixLength);
        result = result.with(trait, metric.text(trait).replace("*", choice));
      }
    }
    return result;
  }

  private static KnownMetric metric(List<String> words, String remark) {
    Map<String, Label> labels = new TreeMap<>();
    Map<String, String> traits = new TreeMap<>();
    for (String word : words.subList(2, words.size())) {
      if (word.startsWith("+")) {
        String[] trait = word.substring(1).split(":", 2);
        traits.put(trait[0], trait.length > 1 ? trait[1].replace(':', ' ') : "");
      } else {
        String[] label = word.split("=", 2);
        labels.put(
            label[0].replaceAll("[?!]", ""), label(label[0], label.length > 1 ? label[1] : ""));
      }
    }
    String type = words.get(1).toUpperCase(Locale.ROOT);
    if (type.equals("REAL") || type.equals("GONE")) {
      traits.put("open", "");
      type = "UNKNOWN";
    }
    return new KnownMetric(KnownMetric.Type.valueOf(type), labels, traits, remark);
  }

  private static Label label(String name, String values) {
    boolean isOptional = name.contains("?");
    if (name.endsWith("!")) {
      String[] parts = (values + ";").split(";", -1);
      return new Label(isOptional, values(parts[1]), Set.of(), new TreeSet<>(values(parts[0])), "");
    }
    String usual = values.split(";", 2)[0];
    return new Label(
        isOptional,
        values(usual),
        new LinkedHashSet<>(values(values.replace(';', '|'))),
        Set.of(),
        usual.replace("|", ", ").replace("..", " to "));
  }

  private static List<String> values(String text) {
    List<String> values = new ArrayList<>();
    for (String value : text.split("\\|", -1)) {
      String[] ends = value.split("\\.\\.", 2);
      if (ends.length == 2) {
        IntStream.rangeClosed(Integer.parseInt(ends[0]), Integer.parseInt(ends[1]))
            .forEach(each -> values.add(String.valueOf(each)));
      } else if (!value.isEmpty()) {
        values.add(value);
      }
    }
    return values;
  }

  /** Expands braces as a shell does. */
  private static List<String> names(String pattern) {
    int open = pattern.indexOf('{');
    if (open < 0) {
      return List.of(pattern);
    }
    int close = pattern.indexOf('}', open);
    return Stream.of(pattern.substring(open + 1, close).split(",", -1))
        .flatMap(
            each ->
                names(pattern.substring(0, open) + each + pattern.substring(close + 1)).stream())
        .toList();
  }
}
