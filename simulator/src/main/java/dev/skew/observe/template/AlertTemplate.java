package dev.skew.observe.template;

import dev.skew.observe.promql.Quotes;
import dev.skew.observe.template.Execution.Failure;
import dev.skew.observe.template.Parser.Parsed;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The text of a label or an annotation of an alerting rule. As in Prometheus, {@code $labels},
 * {@code $value}, {@code $externalLabels} and {@code $externalURL} stand beside the fields of the
 * dot.
 */
public final class AlertTemplate {

  /** What Prometheus puts before every text; messages count from its beginning. */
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
   * Reads a template.
   *
   * @param alert the name of its alert, for messages
   * @throws TemplateException with the first mistake and its place in the text
   */
  public static AlertTemplate parse(String alert, String text) {
    try {
      return new AlertTemplate(alert, text, Parser.parse(VARIABLES + text));
    } catch (TemplateException e) {
      int offset = Math.max(0, e.offset() - VARIABLES.length());
      throw new TemplateException(offset, String.valueOf(e.getMessage()));
    }
  }

  /** A template that expands to the given text, even if that contains actions. */
  public static AlertTemplate literal(String alert, String text) {
    return parse(alert, text.contains("{{") ? "{{ " + Quotes.quote(text) + " }}" : text);
  }

  /** As it was written. */
  public String text() {
    return text;
  }

  /** The source text of each template, sorted by name. */
  public static Map<String, String> texts(Map<String, AlertTemplate> templates) {
    Map<String, String> texts = new TreeMap<>();
    templates.forEach((name, template) -> texts.put(name, template.text()));
    return texts;
  }

  /** Whether it says the same of every alert. */
  public boolean isConstant() {
    return !text.contains("{{");
  }

  /** Whether its text depends on series that only its expansion can name. */
  public boolean asksForSeries() {
    return !isConstant() && QUERY.matcher(text).find();
  }

  /** The text for one alert; what fails is said in it, and fails nothing else. */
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
    String before = (VARIABLES + text).substring(0, e.place().offset());
    int lineStart = before.lastIndexOf('\n') + 1;
    long line = before.chars().filter(c -> c == '\n').count() + 1;
    return "<error expanding template: error executing template %s: template: %s:%d:%d: executing \"%s\" at <%s>: %s>"
        .formatted(
            name, name, line, before.length() - lineStart, name, e.place().words(), e.getMessage());
  }
}
