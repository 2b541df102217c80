package dev.skew.monitoring.repository;

import dev.skew.kernel.text.YamlValue;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * A chart or a directory that an object of Flux, Argo CD or k3s deploys.
 *
 * @param settings the map that names the chart or the path
 * @param namespace into which it deploys; empty if it names none
 */
public record GitOpsSource(Kind kind, YamlValue settings, String namespace) {
  /** The object that deploys it. */
  public enum Kind {
    HELM_RELEASE,
    FLUX_KUSTOMIZATION,
    ARGO_APPLICATION
  }

  /** None for any other object. */
  public static List<GitOpsSource> in(YamlValue object) {
    String kind = object.textAt("kind");
    YamlValue spec = object.at("spec");
    if (spec == null) {
      return List.of();
    }
    String namespace = spec.textAt("targetNamespace");
    if (kind.equals("HelmRelease")
        || (kind.equals("HelmChart") && object.textAt("apiVersion").startsWith("helm.cattle.io"))) {
      return List.of(
          new GitOpsSource(
              Kind.HELM_RELEASE,
              Objects.requireNonNullElse(spec.at("chart", "spec"), spec),
              namespace));
    }
    return switch (kind) {
      case "Kustomization" -> List.of(new GitOpsSource(Kind.FLUX_KUSTOMIZATION, spec, namespace));
      case "Application", "ApplicationSet" ->
          ofArgo(Objects.requireNonNullElse(spec.at("template", "spec"), spec));
      default -> List.of();
    };
  }

  /** A source with a {@code ref} and no path only supplies values to the others. */
  private static List<GitOpsSource> ofArgo(YamlValue spec) {
    return Stream.concat(Stream.ofNullable(spec.at("source")), spec.itemsAt("sources").stream())
        .filter(each -> each.at("ref") == null || each.at("path") != null)
        .map(
            each ->
                new GitOpsSource(
                    Kind.ARGO_APPLICATION, each, spec.textAt("destination", "namespace")))
        .toList();
  }

  /**
   * Returns an empty string for a directory, and for a release that refers to another object for
   * its chart.
   */
  public String chart() {
    return settings.textAt("chart");
  }

  /** The path from the root of its repository; empty for a chart from a registry. */
  public String path() {
    return settings.textAt("path");
  }
}
