package dev.skew.observe.alert;

import dev.skew.kernel.text.Problems;
import dev.skew.kernel.text.YamlEdit;
import dev.skew.kernel.text.YamlValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Removes what is bundled with rules and may hold credentials, such as Secrets in Helm output. */
public final class RuleRedaction {
  private static final Pattern DOCUMENT_START = Pattern.compile("(?m)^(?=---\\s)");

  private static final String LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration";

  private RuleRedaction() {}

  /** Returns a text with the same rules on the same lines, for storing or sending. */
  public static String apply(String text) {
    List<String> documents = DOCUMENT_START.splitAsStream(text).toList();
    return documents.stream()
        .map(each -> redact(each, documents.size() == 1))
        .collect(Collectors.joining());
  }

  private static String redact(String document, boolean isWholeFile) {
    Problems problems = new Problems("");
    List<YamlValue> roots = YamlValue.readAll(document, RuleDocument.FILE, problems);
    boolean hasRules = roots.stream().anyMatch(root -> !RuleDocument.in(root).isEmpty());
    if (problems.count() > 0) {
      return document; // The reader rejects it and reports the position.
    }
    if (!hasRules && !isWholeFile && !roots.isEmpty()) {
      return document.replaceAll("[^\n]", "");
    }
    List<YamlValue> unrelated = new ArrayList<>();
    roots.forEach(root -> collectUnrelated(root, unrelated));
    return YamlEdit.blank(document, unrelated);
  }

  private static void collectUnrelated(YamlValue resource, List<YamlValue> unrelated) {
    String kind = resource.textAt("kind");
    if (kind.endsWith("List")) {
      resource.itemsAt("items").forEach(item -> collectUnrelated(item, unrelated));
    } else if (!kind.isEmpty()) {
      boolean hasRules = !RuleDocument.in(resource).isEmpty();
      // kubectl keeps a copy of the whole resource in an annotation.
      Optional.ofNullable(resource.at("metadata", "annotations", LAST_APPLIED))
          .ifPresent(unrelated::add);
      resource
          .peekEntries()
          .forEach(
              (key, value) -> {
                if (hasRules && key.equals("data")) {
                  value.peekEntries().values().stream()
                      .filter(file -> !RuleDocument.resemblesRules(file.textAt()))
                      .forEach(unrelated::add);
                } else if (hasRules ? key.equals("binaryData") : !key.equals("kind")) {
                  unrelated.add(value);
                }
              });
    }
  }
}
