package dev.skew.alerts.change;

import dev.skew.kernel.text.YamlValue;
import dev.skew.observe.alert.Rule;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Recognizes the rules that a program has written, and whose next run would undo an edit. */
public final class GeneratedRules {

  private static final Pattern DOCUMENT_START = Pattern.compile("(?m)^---.*$");

  private static final Pattern NOTICE =
      Pattern.compile(
          String.join(
              "|",
              "(do not|don't) (edit|modify|change)(\\W*$|[.!,;:]| -| (this file|manually|by hand|directly|in.place))",
              "@generated",
              "(auto-?|automatically |machine.)generated",
              "^(code |file |this (\\w+ )?file (is|was|has been) )?generated (by|from|with|using|automatically)",
              "ansible managed",
              "^source: \\S+/templates/"), // helm template
          Pattern.CASE_INSENSITIVE);

  /** A further line of such a header that says where the rules come from. */
  private static final Pattern SOURCE = Pattern.compile("(?i)\\b(source|instead|regenerate)\\b");

  private static final int MAX_QUOTED_LINES = 3;

  private GeneratedRules() {}

  /** Says what a rule is generated from; empty if nothing shows that it is. */
  public static Optional<String> obstacleTo(Rule.Alerting rule) {
    return Optional.ofNullable(rule.source().get("alert"))
        .flatMap(name -> owner(name).or(() -> notice(name)))
        .map(origin -> "the file is generated (" + origin + "); make the change at its source");
  }

  /** An operator marks the resources that it creates with the one from which it creates them. */
  private static Optional<String> owner(YamlValue value) {
    return value.isDocument()
        ? value.itemsAt("metadata", "ownerReferences").stream()
            .map(each -> "from the " + each.textAt("kind") + " " + each.textAt("name"))
            .findFirst()
        : owner(value.parent());
  }

  private static Optional<String> notice(YamlValue value) {
    return value.textsBefore().stream()
        .flatMap(GeneratedRules::headers)
        .filter(header -> header.stream().anyMatch(NOTICE.asPredicate()))
        .findFirst()
        .map(
            header ->
                header.stream()
                    .filter(NOTICE.asPredicate().or(SOURCE.asPredicate()))
                    .limit(MAX_QUOTED_LINES)
                    .collect(Collectors.joining(" ", "\"", "\"")));
  }

  /** The comments that begin the last document of a text, and those that begin the text. */
  private static Stream<List<String>> headers(String text) {
    String[] documents = DOCUMENT_START.split(text, -1);
    return Stream.of(documents[documents.length - 1], String.join("", documents))
        .map(GeneratedRules::leadingComments);
  }

  private static List<String> leadingComments(String text) {
    return text.lines()
        .map(String::strip)
        .takeWhile(line -> line.isEmpty() || line.startsWith("#"))
        .map(line -> line.replaceFirst("^#+", "").strip())
        .toList();
  }
}
