package dev.skew.system.kubernetes.rest;

import dev.skew.system.kubernetes.kubectl.Kind;
import dev.skew.system.kubernetes.kubectl.ObjectView;
import java.util.List;
import java.util.Map;

/** Converts objects between the version of their kind and the one that a request names. */
enum Conversion {
  NONE,
  AUTOSCALER_V1;

  static Conversion of(ApiVersion api) {
    return api.toString().equals(AutoscalerV1.API_VERSION) ? AUTOSCALER_V1 : NONE;
  }

  static List<Kind> kindsOf(ObjectView view, ApiVersion api) {
    String own = of(api) == NONE ? api.toString() : Kind.AUTOSCALER.apiVersion();
    return view.kinds().stream().filter(kind -> kind.apiVersion().equals(own)).toList();
  }

  String apiVersion(Kind kind) {
    return this == NONE ? kind.apiVersion() : AutoscalerV1.API_VERSION;
  }

  /** An object as the client gets it. A Status stays as it is. */
  Map<String, Object> served(Map<String, Object> object) {
    boolean converts = this != NONE && Kind.AUTOSCALER.title().equals(object.get("kind"));
    return converts ? AutoscalerV1.fromVersion2(object) : object;
  }

  /** The client's object in the version of its kind. */
  Object received(Object object) {
    return this == NONE ? object : AutoscalerV1.toVersion2(object);
  }
}
