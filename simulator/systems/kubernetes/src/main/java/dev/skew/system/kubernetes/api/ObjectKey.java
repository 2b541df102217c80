package dev.skew.system.kubernetes.api;

import java.util.Comparator;

/**
 * The identity of an object.
 *
 * @param namespace empty for a kind that has none
 */
public record ObjectKey(ObjectKind kind, String namespace, String name)
    implements Comparable<ObjectKey> {
  private static final Comparator<ObjectKey> ORDER =
      Comparator.comparing(ObjectKey::kind)
          .thenComparing(ObjectKey::namespace)
          .thenComparing(ObjectKey::name);

  public ObjectKey {
    namespace = kind.isNamespaced() ? namespace : "";
  }

  public static ObjectKey ofNode(String name) {
    return new ObjectKey(ObjectKind.NODE, "", name);
  }

  /** Another object of the same namespace. */
  public ObjectKey sibling(ObjectKind other, String otherName) {
    return new ObjectKey(other, namespace, otherName);
  }

  @Override
  public int compareTo(ObjectKey other) {
    return ORDER.compare(this, other);
  }

  /** The kind and name, as in {@code deployment/web}. */
  @Override
  public String toString() {
    return kind.singular() + "/" + name;
  }
}
