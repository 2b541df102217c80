package dev.skew.system.kubernetes.rest;

import static dev.skew.system.kubernetes.kubectl.Resource.map;

import dev.skew.rehearse.shell.RemoteApi.Request;
import dev.skew.rehearse.shell.RemoteApi.Response;
import dev.skew.system.kubernetes.api.Trees;
import dev.skew.system.kubernetes.kubectl.Documents;
import dev.skew.system.kubernetes.kubectl.Kind;
import dev.skew.system.kubernetes.kubectl.Resource;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The form in which a client has asked for objects. It is always JSON, which each client accepts.
 *
 * @param rowObject how much of its object a row of a table has
 */
record Formats(Kind kind, Conversion conversion, Form form, RowObject rowObject) {

  static final String JSON = "application/json";

  private static final String META_VERSION = "meta.k8s.io/v1";
  private static final String METADATA_KIND = "PartialObjectMetadata";
  private static final String TABLE_KIND = "Table";
  private static final Pattern ACCEPTED_KIND =
      Pattern.compile("application/json;[^,]*\\bas=(" + TABLE_KIND + "|" + METADATA_KIND + ")");

  /** What the header {@code Accept} asks for. */
  enum Form {
    WHOLE,
    METADATA,
    TABLE;

    static Form of(String accept) {
      Matcher accepted = ACCEPTED_KIND.matcher(accept.replace(" ", ""));
      if (!accepted.find()) {
        return WHOLE;
      }
      return accepted.group(1).equals(TABLE_KIND) ? TABLE : METADATA;
    }
  }

  /** What the parameter {@code includeObject} asks for. */
  enum RowObject {
    NONE,
    METADATA,
    WHOLE;

    static RowObject of(String includeObject) {
      return switch (includeObject) {
        case "None" -> NONE;
        case "Object" -> WHOLE;
        default -> METADATA;
      };
    }
  }

  static Formats of(Request request, Target target) {
    return new Formats(
        target.kind(),
        target.conversion(),
        Form.of(request.headers().getOrDefault("accept", "")),
        RowObject.of(request.parameter("includeObject")));
  }

  static Response json(int status, Object document) {
    return new Response(status, JSON, Documents.inline(document) + "\n");
  }

  Map<String, Object> list(List<Resource> objects, long version) {
    if (form == Form.TABLE) {
      return table(objects, Long.toString(version), columns());
    }
    return Document.of(apiVersion(), title() + "List")
        .put("metadata", map("resourceVersion", Long.toString(version)))
        .put("items", objects.stream().map(this::single).toList())
        .toMap();
  }

  Map<String, Object> single(Resource object) {
    return switch (form) {
      case WHOLE -> conversion.served(object.body());
      case METADATA -> metadata(object);
      case TABLE -> table(List.of(object), ObjectCache.versionOf(object), columns());
    };
  }

  /** An object after the first of a watch, whose table does not repeat the columns. */
  Map<String, Object> subsequent(Resource object) {
    return form == Form.TABLE
        ? table(List.of(object), ObjectCache.versionOf(object), List.of())
        : single(object);
  }

  /** An object that carries only the position of a watch. */
  Map<String, Object> bookmark(Map<String, Object> metadata) {
    return Document.of(apiVersion(), title()).put("metadata", metadata).toMap();
  }

  private String apiVersion() {
    return form == Form.WHOLE ? conversion.apiVersion(kind) : META_VERSION;
  }

  private String title() {
    return switch (form) {
      case WHOLE -> kind.title();
      case METADATA -> METADATA_KIND;
      case TABLE -> TABLE_KIND;
    };
  }

  private static Map<String, Object> metadata(Resource object) {
    return Document.of(META_VERSION, METADATA_KIND)
        .put("metadata", Trees.copy(object.body().get("metadata")))
        .toMap();
  }

  private Map<String, Object> table(List<Resource> objects, String version, List<?> columns) {
    return Document.of(META_VERSION, TABLE_KIND)
        .put("metadata", map("resourceVersion", version))
        .put("columnDefinitions", columns)
        .put("rows", objects.stream().map(this::row).toList())
        .toMap();
  }

  private List<Map<String, Object>> columns() {
    return kind.wideColumns().stream().map(this::column).toList();
  }

  /** kubectl shows a column with a priority above 0 only with {@code -o wide}. */
  private Map<String, Object> column(String title) {
    return new Document()
        .put("name", title.charAt(0) + title.substring(1).toLowerCase(Locale.ROOT))
        .put("type", "string")
        .put("format", title.equals("NAME") ? "name" : "")
        .put("description", "")
        .put("priority", kind.columns().contains(title) ? 0 : 1)
        .toMap();
  }

  private Map<String, Object> row(Resource object) {
    return switch (rowObject) {
      case NONE -> map("cells", object.cells());
      case METADATA -> map("cells", object.cells(), "object", metadata(object));
      case WHOLE -> map("cells", object.cells(), "object", conversion.served(object.body()));
    };
  }
}
