package dev.skew.monitoring.repository;

import dev.skew.kernel.text.Problem;
import dev.skew.kernel.text.Problems;
import dev.skew.kernel.text.YamlTree;
import dev.skew.kernel.text.YamlValue;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.Placeholders;
import dev.skew.monitoring.template.MaskedText;
import dev.skew.monitoring.template.TemplateLanguage;
import dev.skew.observe.alert.HelmTemplate;
import dev.skew.observe.pager.Redaction;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.regex.Pattern;

/**
 * The documents of a text, which can be a template.
 *
 * @param failure present if the text could not be parsed
 */
record ParsedText(List<ConfigFile> documents, Optional<UnreadFile> failure) {
  private static final YamlTree.Kind KIND =
      new YamlTree.Kind("a configuration file", "one document");

  /** Unquoted double braces that hold no variable of an alert or a notification. */
  private static final Pattern BARE_EXPRESSION =
      Pattern.compile(
          "(?m)^ *+(- )?([\\w.-]++: ++)?\\[?\\{\\{-? *+(\\.Env\\.|(?!end\\b|else\\b|template\\b)\\.?[a-z_](?![^}\\n]*(\\$| \\.[A-Z])))");

  /** A text that is valid as it stands is masked only if its name or its statements call for it. */
  static ParsedText of(String id, String text, Set<Subject> subjects, IntFunction<Origin> lines) {
    TemplateLanguage language = TemplateLanguage.of(id, text);
    boolean isEvident =
        language != TemplateLanguage.SUBSTITUTION
            && (hasTemplateName(id)
                || (language == TemplateLanguage.JINJA && !text.contains("apiVersion:")));
    if (!isEvident) {
      ParsedText plain = parse(id, MaskedText.unchanged(text), subjects, lines);
      boolean needsMask = text.contains("{{") && hasTemplateName(id);
      if (plain.failure.isEmpty() && !needsMask) {
        return plain;
      }
    }
    ParsedText masked = parse(id, MaskedText.of(text, language), subjects, lines);
    return language.isEvidentIn(text) ? masked.unrendered() : masked;
  }

  /** Parses a file whose expressions stand inside its values, as those of tasks do. */
  static List<ConfigFile> verbatim(RepositoryFile file) {
    String name = file.name();
    MaskedText text = MaskedText.unchanged(file.text().orElse(""));
    return parse(name, text, Set.of(), line -> Origin.stated(name, line)).documents;
  }

  /** Only the rendered text could show that a template is invalid. */
  private ParsedText unrendered() {
    return new ParsedText(
        documents,
        failure.map(
            each ->
                new UnreadFile(
                    each.id(),
                    each.origin(),
                    each.subjects(),
                    UnreadFile.Cause.TEMPLATE,
                    each.detail())));
  }

  private static ParsedText parse(
      String id, MaskedText masked, Set<Subject> subjects, IntFunction<Origin> lines) {
    String text = masked.text();
    Problems problems = new Problems(id);
    List<YamlValue> roots = YamlValue.readAll(text, KIND, problems);
    if (problems.count() > 0) {
      Problem first = Redaction.of(problems.inOrder().get(0));
      boolean mayBeRendered =
          hasTemplateName(id)
              || masked.hasOptionalBlocks()
              || HelmTemplate.isIn(text)
              || BARE_EXPRESSION.matcher(text).find()
              || text.lines()
                  .limit(first.line())
                  .skip(Math.max(0, first.line() - 2))
                  .anyMatch(Placeholders::hasVariables);
      UnreadFile.Cause cause = mayBeRendered ? UnreadFile.Cause.TEMPLATE : UnreadFile.Cause.INVALID;
      return new ParsedText(
          List.of(),
          Optional.of(
              new UnreadFile(id, lines.apply(first.line()), subjects, cause, first.message())));
    }
    boolean isTemplate = masked.hasOptionalBlocks() || isTemplate(id, text);
    return new ParsedText(
        roots.stream()
            .map(
                root ->
                    new ConfigFile(
                        id,
                        root,
                        problems,
                        lines,
                        subjects,
                        isTemplate,
                        masked.hasOptionalBlocks()))
            .toList(),
        Optional.empty());
  }

  private static boolean hasTemplateName(String id) {
    return !FileNames.rendered(id).equals(id) || id.contains("templates/");
  }

  private static boolean isTemplate(String id, String text) {
    return hasTemplateName(id)
        || text.contains("ENC[")
        || (text.contains("{{") && HelmTemplate.isIn(text))
        || text.lines()
            .anyMatch(
                line -> Placeholders.hasVariables(line) && !line.stripLeading().startsWith("#"));
  }
}
