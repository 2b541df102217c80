package dev.skew.rehearse.scenario;

import dev.skew.world.topology.Region;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.nodes.Node;

/** The shapes of node and region references, which are checked after the whole file is read. */
final class NodeNames {

  static final Shape<String> NODE =
      new Reference<>("a node name", NodeNames::checkLater, name -> name, name -> name);
  static final Shape<Region> REGION =
      new Reference<>("a region name", regionOrOneOf(List.of()), Region::new, Region::name);

  private static final Shape<String> WORD = Scalars.name("a name");

  private NodeNames() {}

  /** The name of a region, or one other word. */
  static Shape<String> regionOr(String word) {
    Lookup check = regionOrOneOf(List.of(word));
    return new Reference<>("a region name or " + word, check, name -> name, name -> name);
  }

  static void checkLater(Node node, Place place, String name) {
    place.later(
        names -> {
          if (!names.mayHaveNode(name)) {
            place.unknown(node, "node", name, names.nodes());
          }
        });
  }

  /** Accepts the regions of the topology, and these words. */
  private static Lookup regionOrOneOf(List<String> words) {
    return (node, place, name) ->
        place.later(
            names -> {
              if (!words.contains(name) && !names.mayHaveRegion(name)) {
                List<String> known =
                    Stream.concat(names.regions().stream(), words.stream()).toList();
                place.unknown(node, "region", name, known);
              }
            });
  }

  /** A name that {@code parse} converts, and that {@code check} looks up later. */
  private record Reference<T>(
      String description, Lookup check, Function<String, T> parse, Function<T, String> name)
      implements Shape<T> {

    @Override
    public @Nullable T read(Node node, Place place, @Nullable T base) {
      String text = WORD.read(node, place, null);
      if (text == null) {
        return null;
      }
      check.later(node, place, text);
      return parse.apply(text);
    }

    @Override
    public Map<String, Object> schema(Map<String, Object> definitions) {
      return WORD.schema(definitions);
    }

    @Override
    public String write(T value) {
      return name.apply(value);
    }
  }

  private interface Lookup {
    void later(Node node, Place place, String name);
  }
}
