package dev.skew.system.kubernetes.rest;

import static dev.skew.system.kubernetes.kubectl.Resource.map;

import dev.skew.rehearse.shell.RemoteApi.Response;
import dev.skew.system.kubernetes.api.Trees;
import dev.skew.system.kubernetes.cluster.KubernetesCluster;
import dev.skew.system.kubernetes.fault.Configurations;
import dev.skew.system.kubernetes.kubectl.Kind;
import dev.skew.system.kubernetes.kubectl.ObjectView;
import dev.skew.system.kubernetes.kubectl.Yaml;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The documents from which clients learn the kinds, and the other paths without objects. */
record Discovery(ObjectView view) {

  private static final String PROTOBUF =
      "application/com.github.proto-openapi.spec.v2.v1.0+protobuf";

  /**
   * A document in protobuf whose only field is {@code swagger: "2.0"}, so no client checks a kind.
   */
  private static final String OPENAPI_V2 = "\n\0032.0";

  private static final List<String> READ = List.of("get", "list", "watch");
  private static final List<String> ALL =
      List.of("create", "delete", "get", "list", "patch", "update", "watch");

  Response handle(String path) {
    if (path.equals("openapi/v2")) {
      return new Response(200, PROTOBUF, OPENAPI_V2);
    }
    if (path.equals("manifests")) {
      return new Response(200, "application/yaml", manifests());
    }
    if (path.matches("(healthz|livez|readyz)(/.*)?")) {
      throw StatusException.withCode(
          404,
          "Skew does not simulate the health of the control plane, which always answers; use kubectl get nodes");
    }
    Object document = documents().get(path);
    if (document == null) {
      throw StatusException.unknownPath("/" + path);
    }
    return Formats.json(200, document);
  }

  /**
   * The team's repository, as in the shell's directory {@code manifests}. A comment names the
   * default namespace.
   */
  private String manifests() {
    return view
        .hosts()
        .premises()
        .find(KubernetesCluster.class)
        .map(KubernetesCluster::settings)
        .stream()
        .map(
            settings ->
                settings.objects().stream()
                    .map(each -> "---\n" + Yaml.write(Configurations.of(each, settings)))
                    .collect(
                        Collectors.joining("", "# Namespace: " + settings.namespace() + "\n", "")))
        .collect(Collectors.joining());
  }

  private Map<String, Object> documents() {
    Map<String, Object> all = new TreeMap<>();
    List<Object> groups = new ArrayList<>();
    Map<String, Object> schemas = new TreeMap<>();
    resources()
        .forEach(
            (apiVersion, resources) -> {
              String root = root(apiVersion);
              all.put(
                  root,
                  map(
                      "kind",
                      "APIResourceList",
                      "apiVersion",
                      "v1",
                      "groupVersion",
                      apiVersion,
                      "resources",
                      resources));
              all.put("openapi/v3/" + root, openApi(apiVersion));
              schemas.put(root, map("serverRelativeURL", "/openapi/v3/" + root));
              if (apiVersion.contains("/")) {
                groups.add(group(apiVersion));
                all.put("apis/" + apiVersion.replaceFirst("/.*", ""), group(apiVersion));
              }
            });
    all.put(
        "api",
        Trees.map(
            "kind",
            "APIVersions",
            "versions",
            List.of("v1"),
            "serverAddressByClientCIDRs",
            List.of()));
    all.put("apis", map("kind", "APIGroupList", "apiVersion", "v1", "groups", groups));
    all.put("openapi/v3", map("paths", schemas));
    all.put("version", version());
    return all;
  }

  private Map<String, Object> version() {
    String[] numbers = view.version().substring(1).split("\\.", -1);
    Map<String, Object> version =
        map(
            "major",
            numbers[0],
            "minor",
            numbers[1],
            "gitVersion",
            view.version(),
            "platform",
            "linux/amd64");
    // Generated clients require these fields.
    List.of("gitCommit", "gitTreeState", "buildDate", "goVersion", "compiler")
        .forEach(field -> version.put(field, ""));
    return version;
  }

  private static String root(String apiVersion) {
    return (apiVersion.contains("/") ? "apis/" : "api/") + apiVersion;
  }

  private static Map<String, Object> group(String apiVersion) {
    String[] parts = apiVersion.split("/", -1);
    Object version = map("groupVersion", apiVersion, "version", parts[1]);
    return map(
        "kind",
        "APIGroup",
        "apiVersion",
        "v1",
        "name",
        parts[0],
        "versions",
        List.of(version),
        "preferredVersion",
        version);
  }

  /** By API version. A client resolves an ambiguous name, such as pods, by this order. */
  private Map<String, List<Object>> resources() {
    Map<String, List<Object>> all = new LinkedHashMap<>();
    for (Kind kind :
        view.kinds().stream()
            .sorted(Comparator.comparing(Kind::group).thenComparing(Kind::plural))
            .toList()) {
      List<Object> resources = all.computeIfAbsent(kind.apiVersion(), each -> new ArrayList<>());
      Map<String, Object> resource =
          resource(
              kind.plural(),
              kind.title(),
              kind.isNamespaced(),
              kind.stored().isPresent() ? ALL : READ);
      resource.putAll(
          map(
              "singularName", kind.singular(),
              "shortNames",
                  Optional.of(kind.shortName()).filter(name -> !name.isEmpty()).map(List::of),
              "categories", Kind.ALL.contains(kind) ? List.of("all") : List.of()));
      resources.add(resource);
      subresources(kind).forEach(name -> resources.add(subresource(kind, name)));
    }
    all.put(
        Reviews.API_VERSION,
        List.of(resource(Reviews.RESOURCE, Reviews.KIND, false, List.of("create"))));
    List<String> verbs = List.of("get", "list");
    all.put(
        Usage.API_VERSION,
        List.of(
            resource("nodes", "NodeMetrics", false, verbs),
            resource("pods", "PodMetrics", true, verbs)));
    return all;
  }

  static List<String> subresources(Kind kind) {
    return switch (kind) {
      case POD -> List.of("eviction", "log");
      case DEPLOYMENT, STATEFUL_SET, REPLICA_SET -> List.of("scale");
      default -> List.of();
    };
  }

  private static Object subresource(Kind kind, String name) {
    String path = kind.plural() + "/" + name;
    if (name.equals("log")) {
      return resource(path, kind.title(), true, List.of("get"));
    }
    boolean isScale = name.equals("scale");
    Map<String, Object> resource =
        isScale
            ? resource(path, "Scale", true, List.of("get", "patch", "update"))
            : resource(path, "Eviction", true, List.of("create"));
    resource.putAll(map("group", isScale ? "autoscaling" : "policy", "version", "v1"));
    return resource;
  }

  private static Map<String, Object> resource(
      String name, String kind, boolean isNamespaced, List<String> verbs) {
    return map(
        "name", name, "singularName", "", "kind", kind, "namespaced", isNamespaced, "verbs", verbs);
  }

  /**
   * Tells kubectl that the server validates fields. Without their schemas, it computes patches from
   * its built-in types.
   */
  private Map<String, Object> openApi(String apiVersion) {
    Map<String, Object> paths = new TreeMap<>();
    for (Kind kind :
        view.kinds().stream().filter(each -> each.apiVersion().equals(apiVersion)).toList()) {
      Object type =
          map(
              "group",
              kind.group(),
              "version",
              apiVersion.replaceFirst(".*/", ""),
              "kind",
              kind.title());
      Object operation =
          map(
              "x-kubernetes-group-version-kind", type,
              "parameters", List.of(map("name", "fieldValidation", "in", "query")),
              "requestBody",
                  map(
                      "content",
                      map("application/merge-patch+json", map("schema", map("type", "object")))));
      String scope = kind.isNamespaced() ? "/namespaces/{namespace}/" : "/";
      paths.put(
          "/" + root(apiVersion) + scope + kind.plural() + "/{name}", map("patch", operation));
    }
    return Trees.map(
        "openapi",
        "3.0.0",
        "info",
        map("title", "Kubernetes", "version", view.version()),
        "paths",
        paths);
  }
}
