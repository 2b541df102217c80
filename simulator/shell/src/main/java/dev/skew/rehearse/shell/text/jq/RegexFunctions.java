package dev.skew.rehearse.shell.text.jq;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import dev.skew.rehearse.shell.text.Budget;
import dev.skew.rehearse.shell.text.Regex;
import dev.skew.rehearse.shell.text.ToolException;
import java.util.ArrayList;
import java.util.List;
import net.thisptr.jackson.jq.Expression;
import net.thisptr.jackson.jq.Scope;
import net.thisptr.jackson.jq.exception.JsonQueryException;

/**
 * The primitives behind test, match, capture and sub, on RE2/J instead of a backtracking engine.
 */
final class RegexFunctions {

  private RegexFunctions() {}

  static void addTo(Scope root) {
    root.addFunction(
        "_match_impl",
        3,
        (scope, args, in, path, output, version) -> {
          boolean isTest = first(args.get(2), scope, in).asBoolean();
          String flags = first(args.get(1), scope, in).asText("");
          args.get(0).apply(scope, in, re -> output.emit(match(in, re, flags, isTest), null));
        });
    root.addFunction(
        "_sub_impl",
        3,
        (scope, args, in, path, output, version) -> {
          String flags = first(args.get(2), scope, in).asText("");
          JsonNode matches = match(in, first(args.get(0), scope, in), flags, /* isTest= */ false);
          output.emit(substitute(in.asText(), matches, args.get(1), scope), null);
        });
  }

  private static JsonNode first(Expression expression, Scope scope, JsonNode in)
      throws JsonQueryException {
    List<JsonNode> values = new ArrayList<>();
    expression.apply(scope, in, values::add);
    if (values.size() != 1) {
      throw ToolException.unsupported("a regex argument that yields several values or none");
    }
    return values.get(0);
  }

  private static Regex compile(String source, String flags) throws JsonQueryException {
    if (!flags.matches("[gixnspl]*")) {
      throw new JsonQueryException(flags + " is not a valid modifier string");
    }
    if (flags.contains("x")) {
      throw ToolException.unsupported("the regex flag x");
    }
    return new Regex(
        source.replaceAll("(?<!\\\\)\\(\\?<(?=\\w)", "(?P<"),
        (flags.contains("i") ? Pattern.CASE_INSENSITIVE : 0)
            | (flags.contains("p") ? Pattern.DOTALL : 0)
            | (flags.contains("l") ? Pattern.LONGEST_MATCH : 0),
        Meter.current().budget());
  }

  private static JsonNode match(JsonNode in, JsonNode source, String flags, boolean isTest)
      throws JsonQueryException {
    if (!in.isTextual() || !source.isTextual()) {
      throw new JsonQueryException(
          "%s cannot be matched, as it is not a string", in.isTextual() ? source : in);
    }
    Regex regex = compile(source.asText(), flags);
    String text = in.asText();
    ArrayNode matches = JsonNodeFactory.instance.arrayNode();
    Matcher matcher = regex.matcher(text);
    int from = 0;
    while ((matches.isEmpty() || (!isTest && flags.contains("g")))
        && regex.find(matcher, text, from)) {
      boolean isEmpty = matcher.start() == matcher.end();
      if (!isEmpty || !flags.contains("n")) {
        Meter.current().budget().spend(50L * (1 + regex.groupCount()));
        ArrayNode captures = describe(matches.addObject(), text, matcher, 0).putArray("captures");
        for (int group = 1; group <= regex.groupCount(); group++) {
          describe(captures.addObject(), text, matcher, group).putNull("name");
        }
        regex
            .namedGroups()
            .forEach((name, group) -> ((ObjectNode) captures.get(group - 1)).put("name", name));
      }
      from = isEmpty ? Regex.after(text, matcher.end()) : matcher.end();
    }
    return isTest ? BooleanNode.valueOf(!matches.isEmpty()) : matches;
  }

  private static ObjectNode describe(ObjectNode node, String text, Matcher matcher, int group) {
    int start = matcher.start(group);
    return node.put("offset", start < 0 ? -1 : text.codePointCount(0, start))
        .put("length", start < 0 ? 0 : text.codePointCount(start, matcher.end(group)))
        .put("string", matcher.group(group));
  }

  private static JsonNode substitute(
      String text, JsonNode matches, Expression replacement, Scope scope)
      throws JsonQueryException {
    StringBuilder out = new StringBuilder();
    int[] codePoints = text.codePoints().toArray();
    int copied = 0;
    for (JsonNode match : matches) {
      ObjectNode named = JsonNodeFactory.instance.objectNode();
      for (JsonNode capture : match.path("captures")) {
        if (capture.path("name").isTextual()) {
          named.set(capture.path("name").asText(), capture.path("string"));
        }
      }
      int offset = match.path("offset").asInt();
      out.append(new String(codePoints, copied, offset - copied));
      Budget.requireLength(out.append(first(replacement, scope, named).asText("")).length());
      copied = offset + match.path("length").asInt();
    }
    return TextNode.valueOf(out + new String(codePoints, copied, codePoints.length - copied));
  }
}
