package dev.skew.system.kubernetes.kubectl;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import dev.skew.kernel.text.BundledText;
import dev.skew.system.kubernetes.api.ProtobufTypes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A kind or a field of the real Kubernetes API, as {@code kubectl explain} describes it.
 *
 * @param type the name of a structure or of a JSON type; that of the items in a list or a map
 * @param description empty for a field that has none in {@code explanations.txt}
 * @param structure null unless the type has fields
 */
public record FieldDoc(
    String name, Shape shape, String type, String description, @Nullable Descriptor structure) {

  /** How many values a field holds. */
  public enum Shape {
    SINGLE,
    LIST,
    MAP
  }

  /** Structures in protobuf that are plain values in JSON. */
  private static final Map<String, String> PLAIN =
      Map.of(
          "Time",
          "string",
          "MicroTime",
          "string",
          "Quantity",
          "Quantity",
          "IntOrString",
          "IntOrString",
          "FieldsV1",
          "object",
          "RawExtension",
          "object");

  static final Map<String, String> EXPLANATIONS =
      BundledText.read(FieldDoc.class, "explanations.txt")
          .lines()
          .filter(line -> !line.startsWith("#"))
          .map(line -> line.split(" ", 2))
          .collect(Collectors.toUnmodifiableMap(parts -> parts[0], parts -> parts[1]));

  public static FieldDoc of(Kind kind) {
    return of(kind, kind.apiVersion());
  }

  public static FieldDoc of(Kind kind, String apiVersion) {
    Descriptor structure = ProtobufTypes.find(apiVersion, kind.title()).orElseThrow();
    return new FieldDoc(
        kind.title(), Shape.SINGLE, kind.title(), explanation(kind.title()), structure);
  }

  /** The fields, in alphabetical order. */
  public List<FieldDoc> fields() {
    if (structure == null) {
      return List.of();
    }
    List<FieldDoc> fields = new ArrayList<>();
    ProtobufTypes.fields(structure).values().forEach(field -> fields.add(child(field)));
    if (Stream.of(Kind.values()).map(Kind::title).anyMatch(type::equals)) {
      // Protobuf has these two in an envelope.
      for (String key : List.of("apiVersion", "kind")) {
        fields.add(new FieldDoc(key, Shape.SINGLE, "string", explanation("." + key), null));
      }
    }
    fields.sort(Comparator.comparing(FieldDoc::name));
    return fields;
  }

  private FieldDoc child(FieldDescriptor field) {
    String key = field.getName();
    FieldDescriptor item =
        field.isMapField() ? field.getMessageType().findFieldByName("value") : field;
    String itemType = typeOf(item);
    boolean hasFields = ProtobufTypes.isStructure(item) && !PLAIN.containsKey(itemType);
    return new FieldDoc(
        key,
        shapeOf(field),
        PLAIN.getOrDefault(itemType, itemType),
        explanation(type + "." + key, "." + key, itemType),
        hasFields ? item.getMessageType() : null);
  }

  private static Shape shapeOf(FieldDescriptor field) {
    if (field.isMapField()) {
      return Shape.MAP;
    }
    return field.isRepeated() ? Shape.LIST : Shape.SINGLE;
  }

  private static String typeOf(FieldDescriptor field) {
    return switch (field.getJavaType()) {
      case MESSAGE -> field.getMessageType().getName();
      case INT, LONG -> "integer";
      case FLOAT, DOUBLE -> "number";
      case BOOLEAN -> "boolean";
      case STRING, BYTE_STRING, ENUM -> "string";
    };
  }

  private static String explanation(String... keys) {
    return Stream.of(keys).map(EXPLANATIONS::get).filter(Objects::nonNull).findFirst().orElse("");
  }
}
