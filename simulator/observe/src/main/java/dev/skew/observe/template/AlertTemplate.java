package dev.skew.observe.template;

import dev.skew.observe.promql.Quotes;
import dev.skew.observe.template.Execution.Failure;
import dev.skew.observe.template.Parser.Parsed;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The template of a label or annotation of an alerting rule. As in Prometheus, it can use {@code
 * $labels}, {@code $value}, {@code $externalLabels} and {@code $externalURL} in addition to the
 * fields of the dot.
 */
public final class AlertTemplate {

  /** The prefix that Prometheus adds to every template; error positions include it. */
  private static final String VARIABLES =
      "{{$labels := .Labels}}{{$externalLabels := .ExternalLabels}}"
          + "{{$externalURL := .ExternalURL}}{{$value := .Value}}";

  private static final Pattern QUERY = Pattern.compile("\\bquery\\b");

  private final String alert;
  private final String text;
  private final Parsed parsed;

  private AlertTemplate(String alert, String text, Parsed parsed) {
    this.alert = alert;
    this.text = text;
    this.parsed = parsed;
  }

  /**
   * Parses a template.
   *
   * @param alert the name of its alert, for messages
   * @throws TemplateException with the first error and its offset
   */
  public static AlertTemplate parse(String alert, String text) {
    try {
      return new AlertTemplate(alert, text, Parser.parse(VARIABLES + text, Functions::isKnown));
    } catch (TemplateException e) {
      int offset = Math.max(0, e.offset() - VARIABLES.length());
      throw new TemplateException(offset, String.valueOf(e.getMessage()));
    }
  }

  /** A template that expands to the given text, even if that contains actions. */
  public static AlertTemplate literal(String alert, String text) {
    return parse(alert, text.contains("{{") ? "{{ " + Quotes.quote(text) + " }}" : text);
  }

  public String text() {
    return text;
  }

  /** The source text of each template, sorted by name. */
  public static Map<String, String> texts(Map<String, AlertTemplate> templates) {
    Map<String, String> texts = new TreeMap<>();
    templates.forEach((name, template) -> texts.put(name, template.text()));
    return texts;
  }

  /** Whether it has no actions, and so expands to the same text for every alert. */
  public boolean isConstant() {
    return !text.contains("{{");
  }

  /** Whether it may call the {@code query} function. */
  public boolean asksForSeries() {
    return !isConstant() && QUERY.matcher(text).find();
  }

  /** Expands the template for one alert; on failure, the result is the error message. */
  public String expand(TemplateFacts facts, TemplateQuery query) {
    if (isConstant()) {
      return text;
    }
    Functions.Context context = new Functions.Context(facts, query);
    try {
      return new Execution(parsed.definitions(), context).expand(parsed.nodes(), facts);
    } catch (Failure e) {
      return failure(e);
    }
  }

  private String failure(Failure e) {
    String name = "__alert_" + alert;
    String before = (VARIABLES + text).substring(0, e.location().offset());
    int lineStart = before.lastIndexOf('\n') + 1;
    long line = before.chars().filter(c -> c == '\n').count() + 1;
    return "<error expanding template: error executing template %s: template: %s:%d:%d: executing \"%s\" at <%s>: %s>"
        .formatted(
            name,
            name,
            line,
            before.length() - lineStart,
            name,
            e.location().text(),
            e.getMessage());
  }
}
