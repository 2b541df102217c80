package dev.skew.observe.alert;

import dev.skew.kernel.text.YamlValue;
import dev.skew.observe.template.AlertTemplate;
import dev.skew.observe.template.TemplateException;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the labels and annotations of one alert. A template that depends on the state of another
 * ruler is harmless in an annotation, but in a label it decides the alert's identity and route.
 *
 * @param isLenient true for Grafana, which accepts any text when it loads a rule
 * @param translation is applied to each template before it is parsed
 */
record RuleTemplates(
    String alert, RuleNotes notes, boolean isLenient, UnaryOperator<String> translation) {

  private static final Pattern VMALERT_STATE =
      Pattern.compile("\"(\\$(expr|for|type|alertID|groupID|activeAt|isPartial)|formatTime)\"");
  private static final Pattern VMALERT_FUNCTION =
      Pattern.compile("\\b((path|query|crlf|quotes|json|html)Escape|parseDurationTime)\\b");

  Map<String, AlertTemplate> labels(Map<String, YamlValue> values) {
    return read(values, /* isLabel= */ true);
  }

  Map<String, AlertTemplate> annotations(Map<String, YamlValue> values) {
    return read(values, /* isLabel= */ false);
  }

  private Map<String, AlertTemplate> read(Map<String, YamlValue> values, boolean isLabel) {
    Map<String, AlertTemplate> templates = new TreeMap<>();
    values.forEach(
        (name, value) -> {
          String text = value.text();
          try {
            templates.put(name, parse(translation.apply(text)));
          } catch (TemplateException e) {
            if (!isLenient && !VMALERT_STATE.matcher(String.valueOf(e.getMessage())).find()) {
              value.reject(e.offset(), "invalid template: " + e.getMessage());
            } else if (isLabel) {
              throw new UnsupportedRuleException(
                  "the template of label %s is not supported (%s)".formatted(name, e.getMessage()));
            } else {
              notes.add("annotations that Prometheus cannot expand are kept as text", alert);
              templates.put(name, AlertTemplate.literal(alert, text));
            }
          }
        });
    return templates;
  }

  private AlertTemplate parse(String text) {
    AlertTemplate template = AlertTemplate.parse(alert, text);
    Matcher function = VMALERT_FUNCTION.matcher(text);
    while (!template.isConstant() && function.find()) {
      notes.add("template functions that only vmalert accepts", function.group());
    }
    return template;
  }
}
