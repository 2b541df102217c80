package dev.skew.serve.agent.author;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.kernel.text.BundledText;
import dev.skew.runs.input.BadInputException;
import dev.skew.serve.agent.Tool;
import dev.skew.serve.agent.author.Topic.Kind;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The tools {@code guide}, {@code find} and {@code example}. */
final class ReferenceTools {
  private static final int MAX_COMMANDS_OR_KEYS = 6;
  private static final int MAX_OTHERS = 3;
  private static final int MAX_OF_ONE_KIND = 20;
  private static final Pattern ONE_WORD = Pattern.compile("[a-z]+");

  /** Built by the first search. */
  private @Nullable TopicIndex index;

  List<Tool> tools() {
    return List.of(
        Tool.of(ReferenceTools.class, "guide", arguments -> guide()),
        Tool.of(ReferenceTools.class, "find", this::find),
        Tool.of(ReferenceTools.class, "example", ReferenceTools::example));
  }

  private static String guide() {
    return BundledText.read(ReferenceTools.class, "/incidents/steps.md");
  }

  private static String example(JsonNode arguments) {
    return arguments.path("name").isTextual()
        ? Examples.read(arguments.get("name").asText())
        : Examples.list(arguments.path("containing").asText(""));
  }

  private static Optional<Kind> kind(JsonNode arguments) {
    String label = arguments.path("kind").asText("");
    return Stream.of(Kind.values()).filter(each -> each.label().equals(label)).findFirst();
  }

  private TopicIndex index() {
    if (index == null) {
      index = new TopicIndex(Topics.all());
    }
    return index;
  }

  private String find(JsonNode arguments) {
    String query = arguments.path("query").asText("").strip();
    Optional<Kind> kind = kind(arguments);
    if (query.isEmpty()) {
      return names(kind.orElseThrow(() -> new BadInputException("give a query, a kind or both")));
    }
    Optional<String> group = Topics.commandGroup(query);
    if (group.isPresent()) {
      return group.get();
    }
    Predicate<Topic> isOfKind = topic -> kind.map(each -> each == topic.kind()).orElse(true);
    List<Topic> exact = index().named(query).stream().filter(isOfKind).toList();
    List<String> parts = new ArrayList<>(help(exact));
    // A plain word, such as dns, may be a name only by chance.
    if (exact.isEmpty() || ONE_WORD.matcher(query).matches()) {
      List<Topic> ranked =
          index().ranked(query).stream()
              .filter(isOfKind)
              .filter(each -> !exact.contains(each))
              .toList();
      parts.addAll(matches(ranked, kind.isPresent()));
    }
    return parts.isEmpty()
        ? "Nothing matches. Try other words, or give only a kind to list its names."
        : String.join("\n\n", parts);
  }

  /** Keys that share a table would each repeat it. */
  private static List<String> help(List<Topic> exact) {
    Set<String> seen = new HashSet<>();
    return exact.stream()
        .map(
            topic ->
                topic.kind() == Kind.KEY
                    ? topic.help().lines().filter(seen::add).collect(Collectors.joining("\n"))
                    : topic.help())
        .toList();
  }

  /** The best few of each kind, from the kind with the best match. */
  private static List<String> matches(List<Topic> ranked, boolean isOneKind) {
    List<String> parts = new ArrayList<>();
    for (Kind kind : ranked.stream().map(Topic::kind).distinct().toList()) {
      int max = kind == Kind.COMMAND || kind == Kind.KEY ? MAX_COMMANDS_OR_KEYS : MAX_OTHERS;
      List<Topic> best =
          ranked.stream()
              .filter(each -> each.kind() == kind)
              .limit(isOneKind ? MAX_OF_ONE_KIND : max)
              .toList();
      parts.add(
          best.stream()
              .map(each -> "\n  " + each.summary())
              .distinct()
              .collect(Collectors.joining("", kind.label() + "s:", "")));
      if (kind == Kind.COMMAND) {
        parts.add(best.get(0).help());
      }
    }
    return parts;
  }

  /** Keys and metrics are too many, so only the first part of their names is listed. */
  private String names(Kind kind) {
    Stream<String> names =
        index().all().stream().filter(each -> each.kind() == kind).map(Topic::name);
    Stream<String> listed =
        switch (kind) {
          case KEY -> names.filter(name -> !name.contains("."));
          case METRIC -> names.map(name -> name.replaceFirst("_.*", "_*"));
          default -> names;
        };
    return listed.distinct().collect(Collectors.joining(", "));
  }
}
