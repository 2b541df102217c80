package dev.skew.system.kubernetes.kubectl;

import dev.skew.kernel.text.InvalidDataException;
import dev.skew.kernel.text.Problems;
import dev.skew.kernel.text.YamlData;
import dev.skew.kernel.text.YamlTree;
import dev.skew.kernel.text.YamlValue;
import dev.skew.rehearse.shell.FileException;
import dev.skew.rehearse.shell.Options;
import dev.skew.rehearse.shell.VirtualFile;
import dev.skew.rehearse.shell.VirtualFiles;
import dev.skew.system.kubernetes.api.ApiException;
import dev.skew.system.kubernetes.api.Manifest;
import dev.skew.system.kubernetes.api.ObjectKey;
import dev.skew.system.kubernetes.api.StatusReason;
import dev.skew.system.kubernetes.api.Trees;
import dev.skew.system.kubernetes.fault.KubeAction;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One manifest of the files that {@code -f} names.
 *
 * @param path its place in the document, which can be a list
 */
record ManifestSource(String file, YamlValue document, List<Object> path, Object data) {

  static final Options OPTIONS = ApiClient.OPTIONS.values("-f --filename").flags("-R --recursive");

  private static final int MAX_OBJECTS = 500;
  private static final YamlTree.Kind KIND = new YamlTree.Kind("a manifest", "a kind and a name");

  /** Reads all files, so that nothing changes if one is not YAML. */
  static List<ManifestSource> read(Request request, List<String> operands) {
    if (!request.args().has("-f") || !operands.isEmpty()) {
      throw KubectlException.error(
          operands.isEmpty()
              ? "must specify one of -f and -k"
              : "unexpected arguments with -f: " + String.join(" ", operands));
    }
    List<ManifestSource> all = new ArrayList<>();
    for (String path :
        request.args().values("-f").stream().flatMap(each -> files(request, each)).toList()) {
      String file = path.equals("-") ? "STDIN" : path;
      Problems problems = new Problems(file);
      List<YamlValue> documents = YamlValue.readAll(request.read(path), KIND, problems);
      if (problems.count() > 0) {
        throw KubectlException.error(problems.inOrder().get(0).toString());
      }
      for (YamlValue document : documents) {
        all.addAll(of(file, document));
        if (all.size() > MAX_OBJECTS) {
          throw KubectlException.error(
              "%s: the simulation is limited to %d objects per call".formatted(file, MAX_OBJECTS));
        }
      }
    }
    Predicate<Resource> selector = Selectors.labels(request.args().value("-l", ""));
    all.removeIf(
        each -> !selector.test(new Resource(Kind.POD, "", Trees.copy(each.data), List.of())));
    if (all.isEmpty()) {
      throw KubectlException.error("no objects passed to " + request.args().operand(0));
    }
    return all;
  }

  /** A directory stands for its manifests. */
  private static Stream<String> files(Request request, String path) {
    VirtualFiles files = request.session().files();
    if (path.matches("https?://.*")) {
      throw KubectlException.unsupported("reading a URL");
    }
    if (files.find(request.call(), path).filter(VirtualFile::isDirectory).isEmpty()) {
      return Stream.of(path);
    }
    try {
      String top = VirtualFiles.resolve(request.call(), path).replaceFirst("/$", "");
      return (request.args().has("-R")
              ? files.walk(request.call(), path)
              : files.list(request.call(), path))
          .stream()
              .filter(each -> !each.isDirectory() && each.name().matches("(?s).*\\.(ya?ml|json)"))
              .map(each -> path.replaceFirst("/$", "") + each.path().substring(top.length()));
    } catch (FileException e) {
      throw KubectlException.error(path + ": " + e.getMessage());
    }
  }

  private static List<ManifestSource> of(String file, YamlValue document) {
    try {
      Object data = YamlData.of(document);
      if (!"List".equals(Trees.get(data, "kind"))
          || !(Trees.get(data, "items") instanceof List<?> items)) {
        return List.of(new ManifestSource(file, document, List.of(), data));
      }
      return IntStream.range(0, items.size())
          .mapToObj(i -> new ManifestSource(file, document, List.of("items", i), items.get(i)))
          .toList();
    } catch (InvalidDataException e) {
      throw new ManifestSource(file, document, List.of(), Map.of()).invalid(e);
    }
  }

  /** The action that applies it. */
  KubeAction.Apply action(ApiClient client) {
    Request request = client.request();
    try {
      Object own = Trees.get(data, "metadata", "namespace");
      ObjectKey key = Manifest.read(data, request.namespace()).key();
      if (request.args().has("-n")
          && key.kind().isNamespaced()
          && !key.namespace().equals(request.namespace())) {
        throw KubectlException.error(
            "the namespace from the provided object \"%s\" does not match the namespace \"%s\". You must pass '--namespace=%1$s' to perform this operation."
                .formatted(own, request.namespace()));
      }
      return new KubeAction.Apply(
          data, own instanceof String ? "" : client.address(key).namespace());
    } catch (InvalidDataException e) {
      throw invalid(e);
    }
  }

  KubectlException invalid(InvalidDataException problem) {
    int line =
        YamlData.lineOf(document, Stream.concat(path.stream(), problem.path().stream()).toList());
    return KubectlException.error(file + ":" + line + ": " + problem.getMessage());
  }

  /**
   * @param doing the action, such as {@code creating}
   */
  String refusal(String doing, ApiException cause) {
    return cause.reason() == StatusReason.Invalid
        ? cause.getMessage()
        : "Error from server (%s): error when %s \"%s\": %s"
            .formatted(cause.reason(), doing, file, cause.getMessage());
  }
}
