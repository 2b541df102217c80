package dev.skew.setup.read;

import dev.skew.kernel.text.YamlValue;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Records what the objects of Flux and Argo CD deploy as unread, with the command that renders it.
 *
 * @param objects all objects of the deployment
 * @param paths the names of all files that were found, with forward slashes
 */
record GitOpsTargets(List<YamlValue> objects, List<String> paths, Unread unread) {

  /** An object that deploys a chart or a directory, and its place for messages. */
  private record Deployer(String name, String place) {}

  void add(SourceFile file, YamlValue object) {
    String group = object.textAt("apiVersion").replaceFirst("/.*", "");
    String kind = object.textAt("kind");
    String name = object.textAt("metadata", "name");
    Deployer deployer = new Deployer(name, "%s %s in %s".formatted(kind, name, file.name()));
    if (kind.equals("HelmRelease")
        || (group.equals("helm.cattle.io") && kind.equals("HelmChart"))) {
      addChart(
          deployer, Objects.requireNonNullElse(object.at("spec", "chart", "spec"), spec(object)));
    } else if (group.startsWith("kustomize.toolkit") && kind.equals("Kustomization")) {
      String path = pathOf(spec(object));
      addDirectory(deployer, path, "flux build kustomization " + name + " --path ./" + path);
    } else if (group.equals("argoproj.io") && kind.matches("Application(Set)?")) {
      for (YamlValue source : argoSources(object)) {
        if (source.textAt("chart").isEmpty()) {
          addDirectory(deployer, pathOf(source), "argocd app manifests " + name);
        } else {
          addChart(deployer, source);
        }
      }
    }
  }

  /** A source with a {@code ref} only supplies values to the others. */
  private static List<YamlValue> argoSources(YamlValue object) {
    YamlValue spec = spec(Objects.requireNonNullElse(object.at("spec", "template"), object));
    return Stream.concat(
            Stream.ofNullable(spec.at("source")),
            spec.itemsAt("sources").stream().filter(each -> each.at("ref") == null))
        .toList();
  }

  /**
   * A release is unread even if its chart is among the files, because its values are not applied.
   */
  private void addChart(Deployer deployer, YamlValue source) {
    String chart = source.textAt("chart");
    String chartFile = lastDirectories(pathOf(source)) + "Chart.yaml";
    boolean isLocal = paths.stream().anyMatch(each -> ("/" + each).endsWith(chartFile));
    unread.add(
        deployer.place,
        !isLocal && Unread.canBeApplication(chart.isEmpty() ? deployer.name : chart),
        "save its values as values.yaml, run helm template %s %s -f values.yaml > manifests.yaml, and add that file to --from"
            .formatted(deployer.name, chartArgument(chart, repositoryUrl(source))));
  }

  private void addDirectory(Deployer deployer, String path, String command) {
    String directory = lastDirectories(path);
    if (paths.stream().noneMatch(each -> ("/" + each).contains(directory))) {
      boolean isSubdirectory = path.matches("\\w.*");
      unread.add(
          deployer.place,
          isSubdirectory && Unread.canBeApplication(deployer.name),
          "add a clone of its source to --from, or the output of " + command);
    }
  }

  /** Without credentials; empty if it is unknown. */
  private String repositoryUrl(YamlValue source) {
    String reference = source.textAt("sourceRef", "name") + source.textAt("chartRef", "name");
    return objects.stream()
        .filter(each -> each.textAt("kind").matches("(OCI|Helm)Repository"))
        .filter(each -> each.textAt("metadata", "name").equals(reference))
        .map(each -> each.textAt("spec", "url"))
        .findFirst()
        .orElse(source.textAt("repoURL"))
        .replaceFirst("//.*@", "//");
  }

  private static String chartArgument(String chart, String url) {
    if (url.isEmpty()) {
      return "CHART";
    }
    String argument = url.startsWith("http") ? chart + " --repo " + url : url + "/" + chart;
    return argument.replaceFirst("/$", "");
  }

  /** The chart or the directory of a source, up to the first placeholder of a template. */
  private static String pathOf(YamlValue source) {
    return (source.textAt("chart") + source.textAt("path")).replaceAll("^\\.?/|/$|/?\\{\\{.*", "");
  }

  /**
   * {@code /b/c/} for {@code a/b/c}, since the inputs can start below the root of the repository.
   */
  private static String lastDirectories(String path) {
    return "/" + path.replaceFirst(".*/(?=.*/)", "") + "/";
  }

  private static YamlValue spec(YamlValue object) {
    return Objects.requireNonNullElse(object.at("spec"), object);
  }
}
