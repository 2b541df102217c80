package dev.skew.system.kubernetes.api;

/** A namespace. Its specification is its name. */
public final class Namespace extends ApiObject<String> {
  public static final String DEFAULT = "default";

  Namespace(Manifest manifest) {
    super(manifest, fields -> fields.at("metadata", "name").name());
  }
}
