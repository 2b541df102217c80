package dev.skew.system.kubernetes.rest;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import dev.skew.system.kubernetes.api.StatusReason;
import io.kubernetes.client.proto.Meta;
import io.kubernetes.client.proto.V1;
import io.kubernetes.client.proto.V1Apps;
import io.kubernetes.client.proto.V1Authorization;
import io.kubernetes.client.proto.V1Autoscaling;
import io.kubernetes.client.proto.V1Batch;
import io.kubernetes.client.proto.V1Policy;
import io.kubernetes.client.proto.V2Autoscaling;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The types of the real Kubernetes API, including the fields that Skew does not simulate. */
final class ProtobufTypes {

  private static final Set<String> INLINE =
      Set.of("handler", "volumeSource", "localObjectReference", "ephemeralContainerCommon");

  private ProtobufTypes() {}

  static Descriptor of(String apiVersion, String kind) {
    FileDescriptor file = kind.equals("DeleteOptions") ? Meta.getDescriptor() : file(apiVersion);
    Descriptor type = file.findMessageTypeByName(kind);
    if (type == null) {
      throw StatusException.of(
          StatusReason.UnsupportedMediaType,
          "the kind %s of %s is not simulated".formatted(kind, apiVersion));
    }
    return type;
  }

  private static FileDescriptor file(String apiVersion) {
    return switch (apiVersion) {
      case "apps/v1" -> V1Apps.getDescriptor();
      case "batch/v1" -> V1Batch.getDescriptor();
      case "policy/v1" -> V1Policy.getDescriptor();
      case "autoscaling/v1" -> V1Autoscaling.getDescriptor();
      case "autoscaling/v2" -> V2Autoscaling.getDescriptor();
      case Reviews.API_VERSION -> V1Authorization.getDescriptor();
      default -> V1.getDescriptor();
    };
  }

  /** Whether JSON writes the fields of this one as a part of its parent. */
  static boolean isInline(FieldDescriptor field) {
    return INLINE.contains(field.getName());
  }

  /** Whether its value, or each of its items, has fixed keys. Labels, for example, do not. */
  static boolean isStructure(FieldDescriptor field) {
    return field.getType() == FieldDescriptor.Type.MESSAGE
        && !field.isMapField()
        && !field.getMessageType().getName().equals("FieldsV1");
  }

  /** The fields of a type, by their keys in JSON. */
  static Map<String, FieldDescriptor> fields(Descriptor type) {
    Map<String, FieldDescriptor> fields = new TreeMap<>();
    for (FieldDescriptor field : type.getFields()) {
      fields.putAll(
          isInline(field) ? fields(field.getMessageType()) : Map.of(field.getName(), field));
    }
    return fields;
  }
}
