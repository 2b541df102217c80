package dev.skew.system.kubernetes.kubectl;

import dev.skew.system.kubernetes.api.Selector;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Label selectors and field selectors. */
public final class Selectors {

  private static final Pattern LABEL =
      Pattern.compile(
          "(!?)\\s*([\\w./-]+)(?:\\s*(==?|!=)\\s*([\\w.-]*)|\\s+(in|notin)\\s*\\(([\\w.,\\s-]*)\\))?");
  private static final Pattern FIELD = Pattern.compile("([\\w.]+)(==?|!=)(.*)");

  private Selectors() {}

  public static Predicate<Resource> labels(String selector) {
    List<Predicate<Resource>> terms = terms(selector).map(Selectors::label).toList();
    return resource -> terms.stream().allMatch(each -> each.test(resource));
  }

  public static Predicate<Resource> fields(String selector, Kind kind) {
    List<Predicate<Resource>> terms = terms(selector).map(each -> field(each, kind)).toList();
    return resource -> terms.stream().allMatch(each -> each.test(resource));
  }

  private static Stream<String> terms(String selector) {
    return selector.isBlank()
        ? Stream.empty()
        : Stream.of(selector.split(",(?![^(]*\\))", -1)).map(String::strip);
  }

  private static Predicate<Resource> label(String text) {
    Matcher term = LABEL.matcher(text);
    if (!term.matches()
        || (!term.group(1).isEmpty() && (term.group(3) != null || term.group(5) != null))) {
      throw KubectlException.error(
          "unable to parse requirement: "
              + text
              + "; expected KEY=VALUE, KEY!=VALUE, KEY in (A,B), KEY notin (A,B), KEY or !KEY");
    }
    String key = term.group(2);
    boolean isNegated =
        !term.group(1).isEmpty() || "!=".equals(term.group(3)) || "notin".equals(term.group(5));
    String listed = term.group(4) == null ? term.group(6) : term.group(4);
    List<String> values =
        listed == null ? List.of() : Stream.of(listed.split(",", -1)).map(String::strip).toList();
    Selector.Requirement requirement = new Selector.Requirement(key, isNegated, values);
    return resource -> requirement.matches(resource.labels());
  }

  private static Predicate<Resource> field(String text, Kind kind) {
    Matcher term = FIELD.matcher(text);
    if (!term.matches()) {
      throw KubectlException.error(
          "invalid selector: '" + text + "'; expected FIELD=VALUE or FIELD!=VALUE");
    }
    String own =
        switch (kind) {
          case POD -> "|spec.(nodeName|restartPolicy|serviceAccountName)|status.(phase|podIP)";
          case NODE -> "|spec.unschedulable";
          case EVENT -> "|involvedObject.(kind|name|namespace|uid|apiVersion)|reason|type";
          case GROUPED_EVENT -> "|regarding.(kind|name|namespace|uid|apiVersion)|reason|type";
          case SECRET -> "|type";
          case NAMESPACE -> "|status.phase";
          default -> "";
        };
    if (!term.group(1).matches("metadata.(name|namespace)" + own)) {
      throw KubectlException.badRequest("field label not supported: " + term.group(1));
    }
    return resource -> {
      String value = resource.text(term.group(1));
      return term.group(2).equals("!=")
          != term.group(3)
              .equals(value.isEmpty() && term.group(1).endsWith("unschedulable") ? "false" : value);
    };
  }
}
