package dev.skew.system.kubernetes.rest;

import dev.skew.rehearse.shell.RemoteApi.Response;
import dev.skew.system.kubernetes.api.Trees;
import dev.skew.system.kubernetes.kubectl.FieldDoc;
import dev.skew.system.kubernetes.kubectl.Kind;
import dev.skew.system.kubernetes.kubectl.ObjectView;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** OpenAPI documents, which describe the kinds and make kubectl leave validation to the server. */
final class OpenApi {

  private static final String PROTOBUF =
      "application/com.github.proto-openapi.spec.v2.v1.0+protobuf";

  /**
   * A document in protobuf whose only field is {@code swagger: "2.0"}, so no client checks a kind.
   */
  private static final String OPENAPI_V2 = "\n\0032.0";

  private OpenApi() {}

  static Response version2() {
    return new Response(200, PROTOBUF, OPENAPI_V2);
  }

  /**
   * The document of one API version. It offers no strategic merge patch, so kubectl computes
   * patches from its built-in types.
   */
  static Map<String, Object> version3(ObjectView view, ApiVersion api) {
    Map<String, Object> paths = new TreeMap<>();
    OpenApiSchemas schemas = new OpenApiSchemas();
    for (Kind kind : Conversion.kindsOf(view, api)) {
      Object type = Trees.map("group", api.group(), "version", api.version(), "kind", kind.title());
      schemas.add(FieldDoc.of(kind, api.toString()), type);
      String scope = kind.isNamespaced() ? "/namespaces/{namespace}/" : "/";
      paths.put(
          "/" + api.root() + scope + kind.plural() + "/{name}",
          Map.of("patch", patchOperation(type)));
    }
    return new Document()
        .put("openapi", "3.0.0")
        .put("info", Trees.map("title", "Kubernetes", "version", view.version()))
        .put("paths", paths)
        .put("components", Map.of("schemas", schemas.toMap()))
        .toMap();
  }

  /** The parameter {@code fieldValidation} tells kubectl that the server validates fields. */
  private static Map<String, Object> patchOperation(Object type) {

    Object anyObject = Map.of("schema", Map.of("type", "object"));
    return new Document()
        .put("x-kubernetes-group-version-kind", type)
        .put("parameters", List.of(Trees.map("name", "fieldValidation", "in", "query")))
        .put("requestBody", Map.of("content", Map.of("application/merge-patch+json", anyObject)))
        .toMap();
  }
}
