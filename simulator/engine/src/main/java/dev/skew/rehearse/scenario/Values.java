package dev.skew.rehearse.scenario;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.nodes.Node;

/** The fields of one record while it is read. */
public final class Values {

  private final Node node;
  private final Place place;
  private final Map<String, Object> values = new HashMap<>();
  private final Map<String, Node> nodes = new HashMap<>();
  private final Set<String> invalid = new HashSet<>();
  private final Set<String> alreadyReported = new HashSet<>();

  Values(Node node, Place place) {
    this.node = node;
    this.place = place;
  }

  void putNode(String key, Node value) {
    nodes.put(key, value);
  }

  void put(String key, Object value) {
    values.put(key, value);
  }

  @Nullable Node nodeOf(String key) {
    return nodes.get(key);
  }

  /** Marks a field that the file misspells or replaces, which has already been reported. */
  void markReported(String key) {
    alreadyReported.add(key);
  }

  boolean isReported(String key) {
    return alreadyReported.contains(key);
  }

  /** Marks a field that is present but invalid. */
  void markInvalid(String key) {
    invalid.add(key);
  }

  /** Whether every field has a value, so that the record can be created. */
  boolean isComplete(List<? extends Field<?, ?>> fields) {
    return fields.stream().allMatch(field -> values.containsKey(field.key()));
  }

  /** Whether a field is valid, or optional and absent. */
  boolean isValid(Field<?, ?> field) {
    return values.containsKey(field.key()) && !invalid.contains(field.key());
  }

  /** Whether the file has the field, valid or not. */
  public boolean isGiven(Field<?, ?> field) {
    return nodes.containsKey(field.key());
  }

  public <V> V get(Field<?, V> field) {
    return Objects.requireNonNull(find(field), field.key());
  }

  @SuppressWarnings("unchecked") // only a field's own shape produces its value
  private <V> @Nullable V find(Field<?, V> field) {
    return (V) values.get(field.key());
  }

  /** The value of a field that may be empty. */
  <V> @Nullable V orNull(Field<?, Optional<V>> field) {
    return get(field).orElse(null);
  }

  /** Reports that a field is inconsistent with the others. */
  public void reject(Field<?, ?> field, String message) {
    reject(field, 0, message);
  }

  void reject(Field<?, ?> field, int offset, String message) {
    Node own = nodes.get(field.key());
    Place at = place.child(field.key());
    if (own == null) {
      place.problem(node, field.key() + " " + message);
    } else {
      at.problem(own, offset, message);
    }
  }

  /** Reports a problem with the record as a whole. */
  void reject(String message) {
    place.problem(node, message);
  }

  public Place place() {
    return place;
  }

  /** The node of a field, or of the record where the field is absent. */
  Node nodeOrRecord(Field<?, ?> field) {
    return nodes.getOrDefault(field.key(), node);
  }
}
