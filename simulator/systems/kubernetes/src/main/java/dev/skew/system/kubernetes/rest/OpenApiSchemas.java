package dev.skew.system.kubernetes.rest;

import dev.skew.system.kubernetes.kubectl.FieldDoc;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Collects the schemas of kinds and of the types in them, which {@code kubectl explain} reads. */
final class OpenApiSchemas {

  private static final Set<String> JSON_TYPES =
      Set.of("string", "integer", "number", "boolean", "object");

  private final Map<String, Document> byName = new TreeMap<>();

  void add(FieldDoc root, Object groupVersionKind) {
    byName.put(
        name(root),
        definition(root)
            .put("description", root.description())
            .put("x-kubernetes-group-version-kind", List.of(groupVersionKind)));
  }

  Map<String, Object> toMap() {
    Map<String, Object> schemas = new TreeMap<>();
    byName.forEach((name, schema) -> schemas.put(name, schema.toMap()));
    return schemas;
  }

  /** kubectl shows what follows the last dot. */
  private static String name(FieldDoc field) {
    return "io.k8s." + field.type();
  }

  private Document definition(FieldDoc type) {
    if (type.structure() == null) {
      return new Document()
          .put("oneOf", List.of(Map.of("type", "string"), Map.of("type", "number")));
    }
    Map<String, Object> properties = new TreeMap<>();
    type.fields().forEach(field -> properties.put(field.name(), property(field)));
    return new Document().put("type", "object").put("properties", properties);
  }

  private Map<String, Object> property(FieldDoc field) {
    Document item = item(field);
    Document property =
        switch (field.shape()) {
          case SINGLE -> item;
          case LIST -> new Document().put("type", "array").put("items", item.toMap());
          case MAP ->
              new Document().put("type", "object").put("additionalProperties", item.toMap());
        };
    if (!field.description().isEmpty()) {
      property.put("description", field.description());
    }
    return property.toMap();
  }

  private Document item(FieldDoc field) {
    if (JSON_TYPES.contains(field.type())) {
      return new Document().put("type", field.type());
    }
    if (!byName.containsKey(name(field))) {
      byName.put(name(field), definition(field));
    }
    return new Document()
        .put("allOf", List.of(Map.of("$ref", "#/components/schemas/" + name(field))));
  }
}
