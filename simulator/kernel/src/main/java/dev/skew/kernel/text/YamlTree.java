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
import org.snakeyaml.engine.v2.exceptions.ReaderException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

/** Parses YAML into a tree with source positions, within limits on size and depth. */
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

  /** The expanded size of a file, including embedded documents. */
  static final class Size {
    private int nodes;
    private long characters;
  }

  /**
   * The expected kind of document, for error messages.
   *
   * @param name the name, with its article: {@code a scenario}
   * @param needs its minimum content
   */
  public record Kind(String name, String needs) {}

  private YamlTree(Kind kind, Problems problems, boolean isStream, Size size) {
    this.size = size;
    this.isStream = isStream;
    this.maxNodes = isStream ? 2 * MAX_NODES : MAX_NODES;
    this.kind = kind;
    this.problems = problems;
  }

  /** Returns the root, or reports a problem and returns null if the text is empty or invalid. */
  public static @Nullable Node read(String text, Kind kind, Problems problems) {
    problems.setText(text);
    List<Node> roots = new YamlTree(kind, problems, /* isStream= */ false, new Size()).roots(text);
    return roots.isEmpty() ? null : roots.get(0);
  }

  /** The roots of all documents; none if the text is empty or a problem was reported. */
  static List<Node> readAll(String text, Kind kind, Problems problems, Size size) {
    return new YamlTree(kind, problems, /* isStream= */ true, size).roots(text);
  }

  private List<Node> roots(String text) {
    int limit = isStream ? MAX_STREAM_CHARACTERS : MAX_CHARACTERS;
    if (text.length() > limit) {
      report(
          Optional.empty(),
          "%s is limited to %d characters, got %d".formatted(kind.name(), limit, text.length()));
      return List.of();
    }
    // JSON may be indented with tabs, and has none inside strings.
    String yaml = JSON.matcher(text).lookingAt() ? text.replace('\t', ' ') : text;
    try {
      return compose(yaml);
    } catch (MarkedYamlEngineException e) {
      reportSyntax(yaml, e);
      return List.of();
    } catch (ReaderException e) {
      reportForbidden(yaml, e.getCodePoint());
      return List.of();
    } catch (YamlEngineException e) {
      problems.add(1, 1, "", "invalid YAML: " + e.getMessage());
      return List.of();
    }
  }

  /** Blames an invisible character only if the parser gets further without such characters. */
  private void reportSyntax(String text, MarkedYamlEngineException error) {
    int line = lineOf(markOf(error));
    InvisibleCharacter suspect = InvisibleCharacter.suspectFor(text, line).orElse(null);
    if (suspect != null && parsesBeyond(InvisibleCharacter.asDisplayed(text), line)) {
      problems.add(suspect.line(), suspect.column(), "", "invalid YAML");
    } else {
      report(markOf(error), "invalid YAML: " + error.getProblem() + hint(error.getProblem()));
    }
  }

  private boolean parsesBeyond(String text, int line) {
    try {
      return !new YamlTree(kind, new Problems(""), isStream, new Size()).compose(text).isEmpty();
    } catch (YamlEngineException e) {
      return e instanceof MarkedYamlEngineException marked && lineOf(markOf(marked)) > line;
    }
  }

  /** The parser rejects a control character without a position. */
  private void reportForbidden(String text, int codePoint) {
    List<String> lines =
        text.substring(0, Math.max(0, text.indexOf(codePoint)) + 1).lines().toList();
    String last = lines.get(lines.size() - 1);
    problems.add(
        lines.size(),
        last.codePointCount(0, last.length()),
        "",
        "invalid YAML: special characters are not allowed, got U+%04X".formatted(codePoint));
  }

  private static Optional<Mark> markOf(MarkedYamlEngineException error) {
    return error.getProblemMark().or(error::getContextMark);
  }

  private static int lineOf(Optional<Mark> mark) {
    return mark.map(Mark::getLine).orElse(0) + 1;
  }

  private static String hint(@Nullable String problem) {
    if (problem == null) {
      return "";
    }
    if (problem.contains("TAB")) {
      return "; indent with spaces";
    }
    if (problem.contains("but got {")) {
      return "; inside braces or brackets, quote a value such as \"${name}\"";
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
            .setAllowDuplicateKeys(true) // duplicates are all reported later, by name
            .setMaxAliasesForCollections(MAX_NODES) // the expanded size is checked below
            .build();
    // The parser is iterative and the composer recursive, so check the depth before composing.
    if (!isWithinDepthLimit(new Parse(settings).parseString(text))) {
      return List.of();
    }
    if (isStream) {
      List<Node> roots = new ArrayList<>();
      new Compose(settings).composeAllFromString(text).forEach(roots::add);
      return roots.stream().allMatch(this::isWithinLimits) ? roots : List.of();
    }
    Optional<Node> root = new Compose(settings).composeString(text);
    if (root.isEmpty()) {
      problems.add(
          1, 1, "", "empty document; %s requires at least %s".formatted(kind.name(), kind.needs()));
      return List.of();
    }
    return isWithinLimits(root.get()) ? List.of(root.get()) : List.of();
  }

  private boolean isWithinDepthLimit(Iterable<Event> events) {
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

  /** Counts every expansion of an alias, to detect a billion laughs attack. */
  private boolean isWithinLimits(Node node) {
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
    boolean withinLimits = areChildrenWithinLimits(node);
    path.remove(node);
    return withinLimits;
  }

  private boolean areChildrenWithinLimits(Node node) {
    if (node instanceof SequenceNode sequence) {
      for (Node item : sequence.getValue()) {
        if (!isWithinLimits(item)) {
          return false;
        }
      }
    } else if (node instanceof MappingNode mapping) {
      for (NodeTuple tuple : mapping.getValue()) {
        if (!isWithinLimits(tuple.getKeyNode()) || !isWithinLimits(tuple.getValueNode())) {
          return false;
        }
      }
    }
    return true;
  }

  private void report(Optional<Mark> mark, String message) {
    problems.add(lineOf(mark), mark.map(Mark::getColumn).orElse(0) + 1, "", message);
  }
}
