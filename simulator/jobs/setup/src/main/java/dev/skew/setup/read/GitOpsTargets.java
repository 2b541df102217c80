package dev.skew.setup.read;

import dev.skew.kernel.text.YamlValue;
import dev.skew.monitoring.repository.GitOpsSource;
import java.util.List;

/**
 * Records what the objects of Flux and Argo CD deploy as unread, with the command that renders it.
 *
 * @param objects all objects of the deployment
 * @param paths the names of all files that were found, with forward slashes
 */
record GitOpsTargets(List<YamlValue> objects, List<String> paths, Unread unread) {

  /** An object that deploys a chart or a directory, and its place for messages. */
  private record Deployer(String name, String place) {}

  static boolean mayDeployApplication(YamlValue object) {
    return GitOpsSource.in(object).stream()
        .map(each -> each.chart().isEmpty() ? object.textAt("metadata", "name") : each.chart())
        .anyMatch(Unread::canBeApplication);
  }

  void add(SourceFile file, YamlValue object) {
    String kind = object.textAt("kind");
    String name = object.textAt("metadata", "name");
    Deployer deployer = new Deployer(name, "%s %s in %s".formatted(kind, name, file.name()));
    for (GitOpsSource source : GitOpsSource.in(object)) {
      String path = pathOf(source.settings());
      if (source.kind() == GitOpsSource.Kind.FLUX_KUSTOMIZATION) {
        addDirectory(deployer, path, "flux build kustomization " + name + " --path ./" + path);
      } else if (source.kind() == GitOpsSource.Kind.ARGO_APPLICATION && source.chart().isEmpty()) {
        addDirectory(deployer, path, "argocd app manifests " + name);
      } else {
        addChart(deployer, source.settings());
      }
    }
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

  /** The URL of a source's repository, without credentials; empty if it is unknown. */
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
}
