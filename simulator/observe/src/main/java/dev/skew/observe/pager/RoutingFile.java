package dev.skew.observe.pager;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.Problem;
import dev.skew.kernel.text.Problems;
import dev.skew.kernel.text.YamlTree;
import dev.skew.kernel.text.YamlValue;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;

/** Finds the one Alertmanager configuration among the documents of a file. */
final class RoutingFile {

  private static final YamlTree.Kind KIND =
      new YamlTree.Kind("an Alertmanager configuration", "route and receivers");
  private static final Pattern FILE_NAME = Pattern.compile("alertmanager\\.ya?ml(\\.gz)?");
  private static final Pattern ROUTE = topLevelKey("route");
  private static final Pattern RECEIVERS = topLevelKey("receivers");

  private enum Form {
    PLAIN,
    HELM_VALUES,
    TEXT,
    BASE64
  }

  private record Candidate(Form form, YamlValue value) {}

  private final String name;
  private final Problems problems;
  private final List<YamlValue> documents;
  private final List<Candidate> candidates = new ArrayList<>();
  private final List<YamlValue> operatorResources = new ArrayList<>();

  private RoutingFile(String name, String text) {
    this.name = name;
    this.problems = new Problems(name);
    this.documents = YamlValue.readAll(text, KIND, problems);
  }

  private static Pattern topLevelKey(String key) {
    return Pattern.compile("(?m)^\\x{FEFF}?[\"']?" + key + "[\"']? *:");
  }

  static boolean isConfiguration(String text) {
    if (RECEIVERS.matcher(text).find()) {
      return true;
    }
    if (!text.contains("route") && !text.contains("Secret")) {
      return false;
    }
    RoutingFile file = new RoutingFile("", text);
    file.documents.forEach(file::search);
    return !file.candidates.isEmpty() || !file.operatorResources.isEmpty();
  }

  static Routing read(String name, String text) throws BadFileException {
    RoutingFile file = new RoutingFile(name, text);
    file.documents.forEach(file::search);
    return PagerComments.apply(file.readCandidate(), name, text.lines().toList())
        .withUnsent(UnsentComments.in(name, text));
  }

  private void search(YamlValue document) {
    Map<String, YamlValue> fields = entries(document);
    switch (document.textAt("kind")) {
      case "Secret" -> {
        Map<String, YamlValue> strings = entries(fields.get("stringData"));
        Map<String, YamlValue> data = new LinkedHashMap<>(entries(fields.get("data")));
        data.keySet().removeAll(strings.keySet());
        searchFiles(strings, Form.TEXT);
        searchFiles(data, Form.BASE64);
      }
      case "ConfigMap" -> searchFiles(entries(fields.get("data")), Form.TEXT);
      case "List", "SecretList" -> document.itemsAt("items").forEach(this::search);
      case "AlertmanagerConfig", "VMAlertmanagerConfig" -> operatorResources.add(document);
      case "" -> {
        YamlValue values = entries(fields.getOrDefault("alertmanager", document)).get("config");
        if (values != null && entries(values).containsKey("route")) {
          candidates.add(new Candidate(Form.HELM_VALUES, values));
        } else if (fields.containsKey("alertmanager_config")) {
          candidates.add(new Candidate(Form.TEXT, fields.get("alertmanager_config")));
        } else if (fields.containsKey("route") || fields.containsKey("receivers")) {
          candidates.add(new Candidate(Form.PLAIN, document));
        }
      }
      default -> {}
    }
  }

  private void searchFiles(Map<String, YamlValue> files, Form form) {
    files.forEach(
        (key, value) -> {
          String text = form == Form.BASE64 ? decode(value.textAt()).orElse("") : value.textAt();
          if (FILE_NAME.matcher(key).matches()
              || (ROUTE.matcher(text).find() && RECEIVERS.matcher(text).find())) {
            candidates.add(new Candidate(form, value));
          }
        });
  }

  private Routing readCandidate() throws BadFileException {
    if (candidates.isEmpty()
        && !operatorResources.isEmpty()
        && operatorResources.stream()
            .allMatch(each -> each.textAt("kind").equals("AlertmanagerConfig"))) {
      Routing routing = new RoutingResourceReader().readAll(operatorResources);
      throwIfInvalid();
      return routing;
    }
    if (candidates.isEmpty() && problems.count() == 0) {
      problems.add(
          1,
          1,
          "",
          operatorResources.isEmpty()
              ? "no Alertmanager configuration found; expected route and receivers, or a Secret or ConfigMap with alertmanager.yaml"
              : "VMAlertmanagerConfig resources are not supported; use the Secret that the operator generates from them");
    }
    candidates.stream()
        .skip(1)
        .forEach(
            each ->
                each.value().reject("more than one Alertmanager configuration; keep one per file"));
    if (candidates.size() != 1) {
      throwIfInvalid();
    }
    List<Problem> notes = new ArrayList<>();
    operatorResources.forEach(
        each ->
            notes.add(
                each.problem(
                    0,
                    "the routes of this resource are ignored; use the Secret that the operator generates")));
    YamlValue value = candidates.get(0).value();
    return switch (candidates.get(0).form()) {
      case PLAIN -> readValue(value, notes);
      case HELM_VALUES -> {
        notes.add(
            value.problem(
                0,
                "the chart's defaults are not applied; use the output of helm template to include them"));
        yield readValue(value, notes);
      }
      case TEXT -> readFirst(value.embedded(KIND), notes);
      case BASE64 -> {
        Optional<String> text = decode(value.text());
        if (text.isEmpty()) {
          value.reject(
              "must be base64, optionally gzipped, of at most 1 MiB; put plain text under stringData, and decrypt an encrypted Secret first");
        }
        throwIfInvalid();
        RoutingFile decoded = new RoutingFile(name + " (decoded)", text.orElseThrow());
        yield decoded.readFirst(decoded.documents, notes);
      }
    };
  }

  /** Alertmanager reads only the first document of its file. */
  private Routing readFirst(List<YamlValue> contents, List<Problem> notes) throws BadFileException {
    if (contents.isEmpty() && problems.count() == 0) {
      problems.add(1, 1, "", "empty configuration; route and receivers are required");
    }
    throwIfInvalid();
    return readValue(contents.get(0), notes);
  }

  private Routing readValue(YamlValue configuration, List<Problem> notes) throws BadFileException {
    Optional<Routing> routing = new RoutingReader(notes).read(configuration);
    throwIfInvalid();
    return routing.orElseThrow();
  }

  private void throwIfInvalid() throws BadFileException {
    Problems redacted = new Problems(name);
    problems.inOrder().stream()
        .map(Redaction::of)
        .distinct()
        .forEach(each -> redacted.add(each.line(), each.column(), each.path(), each.message()));
    redacted.throwIfAny();
  }

  /** Returns empty if the data is invalid or expands beyond the limit. */
  static Optional<String> decode(String base64) {
    try {
      byte[] bytes = Base64.getDecoder().decode(base64.replaceAll("\\s", ""));
      if (bytes.length > 1 && bytes[0] == 0x1f && bytes[1] == (byte) 0x8b) {
        try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(bytes))) {
          bytes = in.readNBytes(YamlTree.MAX_CHARACTERS);
          if (in.read() >= 0) {
            return Optional.empty();
          }
        }
      }
      return Optional.of(new String(bytes, UTF_8));
    } catch (IllegalArgumentException | IOException e) {
      return Optional.empty();
    }
  }

  private static Map<String, YamlValue> entries(@Nullable YamlValue value) {
    return value == null ? Map.of() : value.peekEntries();
  }
}
