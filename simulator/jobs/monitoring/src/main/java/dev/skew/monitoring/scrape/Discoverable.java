package dev.skew.monitoring.scrape;

import dev.skew.monitoring.evidence.PartialLabels;
import dev.skew.monitoring.evidence.Placeholders;
import dev.skew.monitoring.repository.Manifest;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A target as the discovery of Kubernetes offers it, before relabeling.
 *
 * @param object the workload for the role pod, and otherwise the Service
 * @param labels always open
 * @param settledPrefixes a label that starts with one of these is absent unless it is in {@code
 *     labels}
 */
public record Discoverable(Manifest object, PartialLabels labels, List<String> settledPrefixes) {

  static final String META = "__meta_kubernetes_";
  static final String NAMESPACE = META + "namespace";

  /** Stands in for the address of a pod, so that the steps that set a port can be followed. */
  static final String POD_IP = "192.0.2.254";

  /** Stands in for the random part of the name of a pod. */
  static final String POD_SUFFIX = "-7b9c6d5f84-zq4xk";

  /** Controllers and meshes add these to pods. */
  private static final Pattern INJECTED =
      Pattern.compile("_hash$|statefulset_|pod_index|istio|linkerd");

  private static final Pattern INVALID = Pattern.compile("\\W");

  /** The name of a label or an annotation, as a part of the name of a meta label. */
  public static String sanitize(String name) {
    return INVALID.matcher(name).replaceAll("_");
  }

  /** Returns empty if it is not known. */
  public Optional<String> value(String label) {
    boolean isAbsent =
        !labels.known().containsKey(label)
            && !labels.unknown().contains(label)
            && settledPrefixes.stream().anyMatch(label::startsWith)
            && !INJECTED.matcher(label).find();
    return isAbsent ? Optional.of("") : labels.value(label);
  }

  Discoverable with(String label, String value) {
    return with(label, Optional.of(value).filter(text -> !Placeholders.areIn(text)));
  }

  Discoverable with(String label, Optional<String> value) {
    return new Discoverable(object, labels.with(label, value), settledPrefixes);
  }

  Discoverable settling(String prefix) {
    return new Discoverable(
        object, labels, Stream.concat(settledPrefixes.stream(), Stream.of(META + prefix)).toList());
  }

  /** Adds labels or annotations to a family such as {@code pod_label}. */
  Discoverable withAll(String family, PartialLabels entries) {
    Discoverable result =
        new Discoverable(object, labels.overriddenBy(metaLabels(family, entries)), settledPrefixes);
    return entries.isOpen() ? result : result.settling(family);
  }

  static PartialLabels metaLabels(String family, PartialLabels entries) {
    PartialLabels result = PartialLabels.NONE;
    for (String name : entries.names()) {
      String sanitized = sanitize(name);
      result =
          result
              .with(META + family + "_" + sanitized, entries.value(name))
              .with(META + family + "present_" + sanitized, "true");
    }
    return result;
  }
}
