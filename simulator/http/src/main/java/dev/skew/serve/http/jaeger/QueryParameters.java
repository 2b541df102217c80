package dev.skew.serve.http.jaeger;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.kernel.text.JsonText;
import dev.skew.serve.http.routing.Call;
import dev.skew.serve.http.routing.HttpProblem;
import java.time.DateTimeException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/** Reads the parameters of a request as Jaeger does: an empty value counts as absent. */
record QueryParameters(Call call) {

  Optional<String> text(String name) {
    return call.parameter(name).filter(text -> !text.isEmpty());
  }

  String required(String name) {
    return text(name)
        .orElseThrow(() -> HttpProblem.badRequest("parameter '" + name + "' is required"));
  }

  /** All values of a parameter that can be repeated. */
  List<String> all(String name) {
    return call.parameters().getOrDefault(name, List.of());
  }

  <T> Optional<T> parsed(String name, Function<String, T> parser) {
    try {
      return text(name).map(parser);
    } catch (IllegalArgumentException | DateTimeException | ArithmeticException e) {
      String reason = e instanceof NumberFormatException ? "must be an integer" : e.getMessage();
      throw HttpProblem.badRequest("unable to parse param '" + name + "': " + reason);
    }
  }

  /** A parameter of version 3, by its name or else by the deprecated name in snake case. */
  <T> Optional<T> version3(String name, Function<String, T> parser) {
    String deprecated = name.replaceAll("[A-Z]", "_$0").toLowerCase(Locale.ROOT);
    return parsed(name, parser).or(() -> parsed(deprecated, parser));
  }

  Optional<String> version3(String name) {
    return version3(name, Function.identity());
  }

  /** The tags in a repeated parameter of the form {@code key:value}. */
  Map<String, String> tagPairs(String name) {
    Map<String, String> tags = new TreeMap<>();
    for (String pair : all(name)) {
      int colon = pair.indexOf(':');
      if (colon < 0) {
        throw malformed(name, "key:value, received: " + pair);
      }
      tags.put(pair.substring(0, colon), pair.substring(colon + 1));
    }
    return tags;
  }

  /** The tags in a repeated parameter whose values are JSON objects. */
  Map<String, String> tagObjects(String name) {
    Map<String, String> tags = new TreeMap<>();
    for (String text : all(name)) {
      if (!text.isEmpty()) {
        JsonNode object =
            objectOfStrings(text).orElseThrow(() -> malformed(name, "a JSON object of strings"));
        object.properties().forEach(tag -> tags.put(tag.getKey(), tag.getValue().asText()));
      }
    }
    return tags;
  }

  private static Optional<JsonNode> objectOfStrings(String text) {
    try {
      JsonNode json = JsonText.mapper().readTree(text);
      boolean hasOnlyStrings =
          json.properties().stream().allMatch(field -> field.getValue().isTextual());
      return json.isObject() && hasOnlyStrings ? Optional.of(json) : Optional.empty();
    } catch (JsonProcessingException e) {
      return Optional.empty();
    }
  }

  private static HttpProblem malformed(String name, String expected) {
    return HttpProblem.badRequest("malformed '" + name + "' parameter, expecting " + expected);
  }
}
