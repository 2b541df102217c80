package dev.skew.system.kubernetes.rest;

import java.util.Map;
import java.util.TreeMap;

/** Builds a JSON object of a reply. Its keys are sorted, and empty values are kept. */
final class Document {

  private final Map<String, Object> fields = new TreeMap<>();

  /** Starts an object that names its type. */
  static Document of(String apiVersion, String kind) {
    return new Document().put("apiVersion", apiVersion).put("kind", kind);
  }

  Document put(String key, Object value) {
    fields.put(key, value);
    return this;
  }

  Map<String, Object> toMap() {
    return new TreeMap<>(fields);
  }
}
