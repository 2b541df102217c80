package dev.skew.rehearse.scenario;

import dev.skew.kernel.text.BundledText;
import dev.skew.kernel.text.YamlNodes;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.nodes.Node;

/**
 * The kinds of trace events and their fields. Expectations are validated against them, because a
 * misspelled name would always count zero events.
 */
public final class EventKinds {

  /** One line per kind: its name, its system or {@link #SHARED}, and the names of its fields. */
  static final String FILE = "events.txt";

  static final String SHARED = "*";

  private static final List<List<String>> LINES =
      BundledText.read(EventKinds.class, FILE)
          .lines()
          .map(line -> List.of(line.split(" ")))
          .toList();

  private static final Map<String, List<String>> FIELDS = read();

  private EventKinds() {}

  /** The field names by kind, in alphabetical order. */
  public static Map<String, List<String>> fields() {
    return FIELDS;
  }

  /** The name of the only system that has a kind of event; empty if it is not limited to one. */
  public static Optional<String> systemOf(String kind) {
    List<String> owners =
        Stream.concat(
                LINES.stream()
                    .filter(words -> words.get(0).equals(kind))
                    .map(words -> words.get(1)),
                SystemSchema.all().stream()
                    .filter(system -> system.events().containsKey(kind))
                    .map(SystemSchema::name))
            .distinct()
            .toList();
    return owners.stream().findFirst().filter(first -> owners.size() == 1 && !first.equals(SHARED));
  }

  static void check(
      Values values, Field<?, Optional<String>> event, Field<?, Map<String, String>> where) {
    String kind = values.orNull(event);
    if (kind == null) {
      return;
    }
    List<String> known = FIELDS.get(kind);
    if (known == null) {
      Place place = values.place().child(event.key());
      place.unknown(values.nodeOrRecord(event), "event", kind, FIELDS.keySet());
      return;
    }
    Node map = values.nodeOrRecord(where);
    values
        .get(where)
        .forEach(
            (field, value) -> {
              Place place = values.place().child(where.key()).child(YamlNodes.shorten(field));
              if (!known.contains(field)) {
                place.unknown(map, "field", field, known);
              } else {
                place.later(names -> checkValue(kind, field, value, names, map, place));
              }
            });
  }

  private static void checkValue(
      String kind, String field, String value, Names names, Node map, Place place) {
    boolean isNode = EventValues.NODES.contains(field);
    boolean checksAllFields =
        ModelFeature.EVIDENCE_FOR_RESULTS.isIn(names.model()) && names.certain();
    boolean isUnknown =
        checksAllFields
            ? EventValues.isUnknown(kind, field, value, names)
            : isNode && !names.mayHaveNode(value);
    if (isUnknown) {
      place.unknown(
          map,
          isNode ? "node" : "value",
          value,
          isNode ? names.nodes() : EventValues.of(kind, field, names));
    }
  }

  private static Map<String, List<String>> read() {
    Map<String, List<String>> fields = new LinkedHashMap<>();
    LINES.forEach(words -> fields.put(words.get(0), words.subList(2, words.size())));
    SystemSchema.all().forEach(system -> fields.putAll(new TreeMap<>(system.events())));
    return Collections.unmodifiableMap(fields);
  }
}
