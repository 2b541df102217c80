package dev.skew.serve.http.scenario;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.skew.monitoring.input.FoundRules;
import dev.skew.observe.alert.RuleRedaction;
import dev.skew.rehearse.catalog.Catalog;
import dev.skew.rehearse.catalog.EntryKind;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.SourceText;
import dev.skew.serve.http.routing.HttpProblem;
import dev.skew.serve.sandbox.SandboxDefinition;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads a request field that holds rules. A name is never used as a path or URL. */
public final class RuleField {

  private static final int MAX_FILES = 1000;
  private static final Pattern FILE_NAME = Pattern.compile("\\P{Cc}{1,500}");

  /** A single word, which cannot be the text of a rule file. */
  private static final Pattern NAME = Pattern.compile("(?![-#{\\[])\\S{0,200}(?<!:)");

  private RuleField() {}

  public static boolean isAbsent(@Nullable JsonNode value) {
    return value == null || value.isNull();
  }

  /** The files of a text, a built-in name, or a list of named files and built-in names. */
  public static List<SandboxDefinition.RuleText> files(
      String field, @Nullable JsonNode value, Model model) {
    if (value == null || value.isNull()) {
      return List.of();
    }
    if (value.isTextual()) {
      return List.of(
          isName(value)
              ? builtIn(field, value.asText(), model)
              : new SandboxDefinition.RuleText(field, rulesIn(value.asText())));
    }
    if (!value.isArray() || value.isEmpty() || value.size() > MAX_FILES) {
      throw invalid(
          "%s must be the contents of a rule file, a built-in name, or a list of 1 to %d files"
              .formatted(field, MAX_FILES));
    }
    Map<String, SandboxDefinition.RuleText> files = new LinkedHashMap<>();
    for (int i = 0; i < value.size(); i++) {
      String location = field + "[" + i + "]";
      SandboxDefinition.RuleText file = item(location, value.get(i), model);
      if (files.put(file.file(), file) != null) {
        throw invalid(location + ": duplicate name '" + file.file() + "'; names must be unique");
      }
    }
    return List.copyOf(files.values());
  }

  /** The value to store with a job. Built-in files are included, as they can change. */
  public static @Nullable JsonNode resolved(String field, @Nullable JsonNode value, Model model) {
    if (value == null || value.isNull()) {
      return null;
    }
    if (value.isTextual() && !isName(value)) {
      return JsonNodeFactory.instance.textNode(rulesIn(value.asText()));
    }
    return of(
        files(field, value, model).stream()
            .map(each -> new SourceText(each.file(), each.text()))
            .toList());
  }

  /** The value that lists these files; null if there are none. */
  static @Nullable JsonNode of(List<SourceText> files) {
    ArrayNode list = JsonNodeFactory.instance.arrayNode();
    files.forEach(each -> list.addObject().put("name", each.name()).put("text", each.text()));
    return list.isEmpty() ? null : list;
  }

  /** Whether both name and text are those of a built-in file. */
  static boolean isBuiltIn(SandboxDefinition.RuleText file) {
    return Catalog.bundled().list(EntryKind.RULES).stream()
        .filter(entry -> entry.fileName().equals(file.file()))
        .anyMatch(
            entry ->
                Stream.of(Model.values())
                    .anyMatch(model -> file.text().equals(text(entry, model))));
  }

  /** The rules of a file in any form, without whatever else it holds. */
  private static String rulesIn(String text) {
    FoundRules found = FoundRules.named("rules", text);
    if (!found.problems().isEmpty()) {
      throw HttpProblem.invalid("rules", found.problems());
    }
    return RuleRedaction.apply(found.text());
  }

  private static boolean isName(JsonNode value) {
    return value.isTextual() && NAME.matcher(value.asText()).matches();
  }

  private static SandboxDefinition.RuleText item(String location, JsonNode item, Model model) {
    if (isName(item)) {
      return builtIn(location, item.asText(), model);
    }
    if (item.size() != 2 || !item.path("name").isTextual() || !item.path("text").isTextual()) {
      throw invalid(
          location + " must be a built-in name or an object with the strings name and text");
    }
    String name = item.get("name").asText();
    if (!FILE_NAME.matcher(name).matches()) {
      throw invalid(location + ".name must have 1 to 500 printable characters");
    }
    return new SandboxDefinition.RuleText(name, rulesIn(item.get("text").asText()));
  }

  private static SandboxDefinition.RuleText builtIn(String location, String name, Model model) {
    if (name.isEmpty()) {
      throw invalid(location + " is empty; send the contents of a rule file or a built-in name");
    }
    Optional<Catalog.Entry> entry =
        Catalog.bundled().find(EntryKind.RULES, name.replaceFirst("\\.yml$", ""));
    if (entry.isPresent()) {
      return new SandboxDefinition.RuleText(entry.get().fileName(), text(entry.get(), model));
    }
    throw invalid(
        "%s: unknown built-in rules '%s'; send the contents of a file, or one of %s"
            .formatted(
                location, name, String.join(", ", Catalog.bundled().names(EntryKind.RULES))));
  }

  /** The model's version of a file, or the current one if the model lacks it. */
  private static String text(Catalog.Entry entry, Model model) {
    return model.ruleFile(entry.name()).orElseGet(entry::text);
  }

  private static HttpProblem invalid(String problem) {
    return HttpProblem.invalid("rules", List.of(problem));
  }
}
