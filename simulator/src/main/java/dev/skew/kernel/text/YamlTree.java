package dev.skew.kernel.text;

import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.api.lowlevel.Parse;
import org.snakeyaml.engine.v2.events.CollectionEndEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

/** A YAML text as a tree with places, if it is one that can safely be walked. */
public final class YamlTree {

  public static final int MAX_CHARACTERS = 1 << 20;

  /** Rendered Helm charts are long, and the schemas of their custom resources are deep. */
  public static final int MAX_STREAM_CHARACTERS = 8 << 20;

  private static final int MAX_STREAM_DEPTH = 100;
  private static final Pattern JSON = Pattern.compile("\\uFEFF?\\s*[{\\[]\\s*[\"{]");
  private static final int MAX_DEPTH = 32;
  private static final int MAX_NODES = 200_000;

  private final Kind kind;
  private final Problems problems;
  private final Set<Node> path = Collections.newSetFromMap(new IdentityHashMap<>());
  private final boolean isStream;
  private final int maxNodes;
  private final Size size;

  /** What a file expands to, together with the texts embedded in it. */
  static final class Size {
    private int nodes;
    private long characters;
  }

  /**
   * What a text is meant to be, for messages.
   *
   * @param name with its article: {@code a scenario}
   * @param needs what it must have at least
   */
  public record Kind(String name, String needs) {}

  private YamlTree(Kind kind, Problems problems, boolean isStream, Size size) {
    this.size = size;
    this.isStream = isStream;
    this.maxNodes = isStream ? 2 * MAX_NODES : MAX_NODES;
    this.kind = kind;
    this.problems = problems;
  }

  /** The root, or null when there is none or none that can be walked, which has been reported. */
  public static @Nullable Node read(String text, Kind kind, Problems problems) {
    List<Node> roots = new YamlTree(kind, problems, false, new Size()).roots(text);
    return roots.isEmpty() ? null : roots.get(0);
  }

  /** The roots of all documents; none if the text is empty or a problem was reported. */
  static List<Node> readAll(String text, Kind kind, Problems problems, Size size) {
    return new YamlTree(kind, problems, true, size).roots(text);
  }

  private List<Node> roots(String text) {
    int limit = isStream ? MAX_STREAM_CHARACTERS : MAX_CHARACTERS;
    if (text.length() > limit) {
      problems.add(
          1,
          1,
          "",
          "%s is limited to %d characters, got %d".formatted(kind.name(), limit, text.length()));
      return List.of();
    }
    try {
      // JSON may be indented with tabs, and has none inside strings.
      return compose(JSON.matcher(text).lookingAt() ? text.replace('\t', ' ') : text);
    } catch (MarkedYamlEngineException wrong) {
      Mark mark = wrong.getProblemMark().or(wrong::getContextMark).orElse(null);
      problems.add(
          mark == null ? 1 : mark.getLine() + 1,
          mark == null ? 1 : mark.getColumn() + 1,
          "",
          "invalid YAML: " + wrong.getProblem() + remedy(wrong.getProblem()));
      return List.of();
    } catch (YamlEngineException wrong) {
      problems.add(1, 1, "", "invalid YAML: " + wrong.getMessage());
      return List.of();
    }
  }

  private static String remedy(@Nullable String problem) {
    if (problem == null) {
      return "";
    }
    if (problem.contains("TAB")) {
      return "; indent with spaces";
    }
    return problem.contains("chomping") || problem.contains("cannot start any token")
        ? "; quote values that start with a special character"
        : "";
  }

  private List<Node> compose(String text) {
    LoadSettings settings =
        LoadSettings.builder()
            .setUseMarks(true)
            .setCodePointLimit(MAX_STREAM_CHARACTERS)
            .setBufferSize(text.length() + 1) // no surrogate pair is split between two reads
            .setAllowDuplicateKeys(true) // they are reported by name, all of them
            .setMaxAliasesForCollections(MAX_NODES) // counted below, with what they stand for
            .build();
    // The parser is a loop, the composer a recursion: depth is measured before it can overflow.
    if (!isShallow(new Parse(settings).parseString(text))) {
      return List.of();
    }
    if (isStream) {
      List<Node> roots = new ArrayList<>();
      new Compose(settings).composeAllFromString(text).forEach(roots::add);
      return roots.stream().allMatch(this::isWalkable) ? roots : List.of();
    }
    Optional<Node> root = new Compose(settings).composeString(text);
    if (root.isEmpty()) {
      problems.add(
          1, 1, "", "empty document; %s requires at least %s".formatted(kind.name(), kind.needs()));
      return List.of();
    }
    return isWalkable(root.get()) ? List.of(root.get()) : List.of();
  }

  private boolean isShallow(Iterable<Event> events) {
    int maxDepth = isStream ? MAX_STREAM_DEPTH : MAX_DEPTH;
    int depth = 0;
    int nodes = 0;
    for (Event event : events) {
      if (isStream && event instanceof NodeEvent && ++nodes > maxNodes) {
        report(event.getStartMark(), "more than %d values; split the file".formatted(maxNodes));
        return false;
      }
      if (event instanceof CollectionStartEvent && ++depth > maxDepth) {
        report(event.getStartMark(), "nesting exceeds %d levels".formatted(maxDepth));
        return false;
      }
      if (event instanceof CollectionEndEvent) {
        depth--;
      }
    }
    return true;
  }

  /** Counts what an alias stands for each time, so that a bomb shows before it goes off. */
  private boolean isWalkable(Node node) {
    if (++size.nodes > maxNodes) {
      report(node.getStartMark(), "aliases expand to more than %d values".formatted(maxNodes));
      return false;
    }
    size.characters += node instanceof ScalarNode scalar ? scalar.getValue().length() : 0;
    if (isStream
        && (size.characters > 2L * MAX_STREAM_CHARACTERS || path.size() > MAX_STREAM_DEPTH)) {
      report(
          node.getStartMark(),
          "aliases expand to more than %d characters or %d levels"
              .formatted(2 * MAX_STREAM_CHARACTERS, MAX_STREAM_DEPTH));
      return false;
    }
    if (!path.add(node)) {
      report(node.getStartMark(), "recursive alias: the value contains itself");
      return false;
    }
    boolean walkable = areChildrenWalkable(node);
    path.remove(node);
    return walkable;
  }

  private boolean areChildrenWalkable(Node node) {
    if (node instanceof SequenceNode sequence) {
      for (Node item : sequence.getValue()) {
        if (!isWalkable(item)) {
          return false;
        }
      }
    } else if (node instanceof MappingNode mapping) {
      for (NodeTuple tuple : mapping.getValue()) {
        if (!isWalkable(tuple.getKeyNode()) || !isWalkable(tuple.getValueNode())) {
          return false;
        }
      }
    }
    return true;
  }

  private void report(Optional<Mark> mark, String message) {
    problems.add(
        mark.map(Mark::getLine).orElse(0) + 1,
        mark.map(Mark::getColumn).orElse(0) + 1,
        "",
        message);
  }
}
