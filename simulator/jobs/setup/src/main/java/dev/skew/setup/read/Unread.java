package dev.skew.setup.read;

import dev.skew.kernel.text.YamlValue;
import dev.skew.rehearse.init.InitException;
import dev.skew.rehearse.init.Notes;
import dev.skew.rehearse.init.Products;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The parts of the chosen deployment whose workloads are unknown. */
final class Unread {

  private static final int MAX_LISTED = 5;
  private static final String ADD_ON =
      ".*(operator|controller|cert-manager|external-(dns|secrets)|sealed-secrets|metrics-server"
          + "|ingress|prometheus|csi|cilium|reloader).*";

  private record Part(String name, boolean canBeApplication, String remedy) {}

  private final List<Part> parts = new ArrayList<>();

  void add(String name, boolean canBeApplication, String remedy) {
    parts.add(new Part(name, canBeApplication, remedy));
  }

  boolean isEmpty() {
    return parts.isEmpty();
  }

  static boolean canBeApplication(String chart) {
    return Products.byName(chart).isEmpty() && !chart.matches(ADD_ON);
  }

  /** Adds what a Flux or Argo CD object deploys, unless that is among the files. */
  void addTargets(SourceFile file, YamlValue object, List<YamlValue> all, List<String> paths) {
    String kind = object.textAt("apiVersion").replaceFirst("/.*", " ") + object.textAt("kind");
    String name = object.textAt("metadata", "name");
    String place = "%s %s in %s".formatted(object.textAt("kind"), name, file.name());
    List<YamlValue> sources = new ArrayList<>();
    if (kind.matches(".* HelmRelease|helm.cattle.io HelmChart|kustomize.toolkit.* Kustomization")) {
      sources.add(Optional.ofNullable(object.at("spec", "chart", "spec")).orElse(spec(object)));
    } else if (kind.matches("argoproj.io Application(Set)?")) {
      YamlValue spec = spec(Optional.ofNullable(object.at("spec", "template")).orElse(object));
      Stream.ofNullable(spec.at("source")).forEach(sources::add);
      spec.itemsAt("sources").stream().filter(each -> each.at("ref") == null).forEach(sources::add);
    }
    for (YamlValue source : sources) {
      String chart = source.textAt("chart");
      String path = (chart + source.textAt("path")).replaceAll("^\\.?/|/$|/?\\{\\{.*", "");
      String end = "/" + path.replaceFirst(".*/(?=.*/)", "") + "/";
      boolean isLocal = paths.stream().anyMatch(each -> ("/" + each).contains(end));
      if (kind.contains(" Helm") || !chart.isEmpty()) {
        String reference = source.textAt("sourceRef", "name") + source.textAt("chartRef", "name");
        String url =
            all.stream()
                .filter(each -> each.textAt("kind").matches("(OCI|Helm)Repository"))
                .filter(each -> each.textAt("metadata", "name").equals(reference))
                .map(each -> each.textAt("spec", "url"))
                .findFirst()
                .orElse(source.textAt("repoURL"))
                .replaceFirst("//.*@", "//");
        String from = url.startsWith("http") ? chart + " --repo " + url : url + "/" + chart;
        add(
            place,
            paths.stream().noneMatch(each -> ("/" + each).endsWith(end + "Chart.yaml"))
                && canBeApplication(chart.isEmpty() ? name : chart),
            "save its values as values.yaml, run helm template %s %s -f values.yaml > manifests.yaml, and add that file to --from"
                .formatted(name, url.isEmpty() ? "CHART" : from.replaceFirst("/$", "")));
      } else if (!isLocal) {
        add(
            place,
            path.matches("\\w.*") && canBeApplication(name),
            "add a clone of its source to --from, or the output of "
                + (kind.startsWith("argo")
                    ? "argocd app manifests " + name
                    : "flux build kustomization " + name + " --path ./" + path));
      }
    }
  }

  private static YamlValue spec(YamlValue object) {
    return Optional.ofNullable(object.at("spec")).orElse(object);
  }

  /**
   * Refuses the draft if it could lack the application, and otherwise states what it lacks.
   *
   * @param isNamed whether the user has named files with workloads
   */
  void settle(boolean hasApplication, boolean isNamed, Notes notes) {
    List<Part> fatal =
        parts.stream()
            .filter(each -> !isNamed && (each.canBeApplication || !hasApplication))
            .toList();
    if (!fatal.isEmpty()) {
      List<String> lines = new ArrayList<>();
      fatal.stream()
          .limit(MAX_LISTED)
          .forEach(each -> lines.add("not read: " + each.name + ": " + each.remedy));
      if (fatal.size() > MAX_LISTED) {
        lines.add(
            fatal.size() - MAX_LISTED + " more were not read; name the files of one application");
      }
      throw new InitException(lines);
    }
    if (!parts.isEmpty()) {
      String names = Deployments.listing(parts.stream().map(Part::name).toList(), List.of());
      notes.ask(100, "The draft can lack workloads or settings of " + names, parts.get(0).remedy);
    }
  }
}
