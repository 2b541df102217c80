package dev.skew.system.kubernetes.rest;

import static dev.skew.system.kubernetes.kubectl.Resource.map;

import dev.skew.rehearse.shell.RemoteApi.Response;
import dev.skew.system.kubernetes.api.Manifest;
import dev.skew.system.kubernetes.api.StatusReason;
import dev.skew.system.kubernetes.cluster.KubernetesCluster;
import dev.skew.system.kubernetes.cluster.KubernetesSettings;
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

/** The documents from which clients learn the kinds, and the other paths without objects. */
record Discovery(ObjectView view) {

  private static final List<String> READ_VERBS = List.of("get", "list", "watch");
  private static final List<String> ALL_VERBS =
      List.of("create", "delete", "get", "list", "patch", "update", "watch");

  Response handle(String path) {
    if (path.equals("openapi/v2")) {
      return OpenApi.version2();
    }
    if (path.equals("manifests")) {
      return new Response(200, "application/yaml", manifests());
    }
    if (path.matches("(healthz|livez|readyz)(/.*)?")) {
      throw StatusException.of(
          StatusReason.NotFound,
          "Skew does not simulate the health of the control plane, which always answers; use kubectl get nodes");
    }
    for (ApiVersion api : resources().keySet()) {
      if (path.equals("openapi/v3/" + api.root())) {
        return Formats.json(200, OpenApi.version3(view, api));
      }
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
    Optional<KubernetesCluster> cluster = view.hosts().premises().find(KubernetesCluster.class);
    if (cluster.isEmpty()) {
      return "";
    }
    KubernetesSettings settings = cluster.get().settings();
    StringBuilder text = new StringBuilder("# Namespace: " + settings.namespace() + "\n");
    for (Manifest object : settings.objects()) {
      text.append("---\n").append(Yaml.write(Configurations.of(object, settings)));
    }
    return text.toString();
  }

  /** The JSON documents, by path. */
  private Map<String, Object> documents() {
    Map<String, Object> byPath = new TreeMap<>();
    Map<String, List<ApiVersion>> versionsByGroup = new LinkedHashMap<>();
    Map<String, Object> openApiIndex = new TreeMap<>();
    for (Map.Entry<ApiVersion, List<Document>> entry : resources().entrySet()) {
      ApiVersion api = entry.getKey();
      byPath.put(api.root(), resourceList(api, entry.getValue()));

      openApiIndex.put(api.root(), map("serverRelativeURL", "/openapi/v3/" + api.root()));
      if (!api.isCore()) {
        versionsByGroup.computeIfAbsent(api.group(), group -> new ArrayList<>()).add(api);
      }
    }
    versionsByGroup.forEach((name, versions) -> byPath.put("apis/" + name, group(versions)));
    List<?> groups = versionsByGroup.values().stream().map(Discovery::group).toList();
    byPath.put("api", coreVersions());
    byPath.put("apis", Document.of("v1", "APIGroupList").put("groups", groups).toMap());
    byPath.put("openapi/v3", map("paths", openApiIndex));
    byPath.put("version", serverVersion());
    return byPath;
  }

  private static Map<String, Object> coreVersions() {
    return new Document()
        .put("kind", "APIVersions")
        .put("versions", List.of("v1"))
        .put("serverAddressByClientCIDRs", List.of())
        .toMap();
  }

  private Map<String, Object> serverVersion() {
    String[] numbers = view.version().substring("v".length()).split("\\.", -1);
    Document version =
        new Document()
            .put("major", numbers[0])
            .put("minor", numbers[1])
            .put("gitVersion", view.version())
            .put("platform", "linux/amd64");
    // Generated clients require these fields.
    List.of("gitCommit", "gitTreeState", "buildDate", "goVersion", "compiler")
        .forEach(field -> version.put(field, ""));
    return version.toMap();
  }

  /** The first version is the preferred one. */
  private static Map<String, Object> group(List<ApiVersion> apis) {
    List<?> versions =
        apis.stream()
            .map(api -> map("groupVersion", api.toString(), "version", api.version()))
            .toList();
    return Document.of("v1", "APIGroup")
        .put("name", apis.get(0).group())
        .put("versions", versions)
        .put("preferredVersion", versions.get(0))
        .toMap();
  }

  private static Map<String, Object> resourceList(ApiVersion api, List<Document> resources) {
    return Document.of("v1", "APIResourceList")
        .put("groupVersion", api.toString())
        .put("resources", resources.stream().map(Document::toMap).toList())
        .toMap();
  }

  /** A client resolves an ambiguous name, such as pods, by the order of these API versions. */
  private Map<ApiVersion, List<Document>> resources() {
    List<Kind> kinds = new ArrayList<>(view.kinds());
    kinds.sort(Comparator.comparing(Kind::group).thenComparing(Kind::plural));
    Map<ApiVersion, List<Document>> all = new LinkedHashMap<>();
    for (Kind kind : kinds) {
      List<Document> resources =
          all.computeIfAbsent(ApiVersion.parse(kind.apiVersion()), api -> new ArrayList<>());
      resources.add(resourceOf(kind));
      Subresource.advertisedFor(kind).forEach(each -> resources.add(subresourceOf(kind, each)));
    }
    if (kinds.contains(Kind.AUTOSCALER)) {
      all.put(
          ApiVersion.parse(AutoscalerV1.API_VERSION),
          all.getOrDefault(ApiVersion.parse(Kind.AUTOSCALER.apiVersion()), List.of()));
    }
    Document reviews =
        resource(Reviews.RESOURCE, Reviews.KIND, /* isNamespaced= */ false, List.of("create"));
    all.put(ApiVersion.parse(Reviews.API_VERSION), List.of(reviews));
    all.put(
        ApiVersion.parse(Usage.API_VERSION), List.of(metricsOf(Kind.NODE), metricsOf(Kind.POD)));
    return all;
  }

  private static Document resourceOf(Kind kind) {
    List<String> verbs = kind.stored().isPresent() ? ALL_VERBS : READ_VERBS;
    Document resource = resource(kind.plural(), kind.title(), kind.isNamespaced(), verbs);
    resource.put("singularName", kind.singular());
    if (!kind.shortName().isEmpty()) {
      resource.put("shortNames", List.of(kind.shortName()));
    }
    if (Kind.ALL.contains(kind)) {
      resource.put("categories", List.of("all"));
    }
    return resource;
  }

  private static Document subresourceOf(Kind kind, Subresource subresource) {
    String name = kind.plural() + "/" + subresource.segment();
    return switch (subresource) {
      case SCALE ->
          resource(name, "Scale", kind.isNamespaced(), List.of("get", "patch", "update"))
              .put("group", "autoscaling")
              .put("version", "v1");
      case EVICTION ->
          resource(name, "Eviction", kind.isNamespaced(), List.of("create"))
              .put("group", "policy")
              .put("version", "v1");
      default -> resource(name, kind.title(), kind.isNamespaced(), List.of("get"));
    };
  }

  private static Document metricsOf(Kind kind) {
    return resource(
        kind.plural(), kind.title() + "Metrics", kind.isNamespaced(), List.of("get", "list"));
  }

  private static Document resource(
      String name, String kind, boolean isNamespaced, List<String> verbs) {
    return new Document()
        .put("name", name)
        .put("singularName", "")
        .put("kind", kind)
        .put("namespaced", isNamespaced)
        .put("verbs", verbs);
  }
}
