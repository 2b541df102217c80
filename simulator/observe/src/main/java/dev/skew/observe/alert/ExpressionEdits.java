package dev.skew.observe.alert;

import dev.skew.kernel.text.YamlEdit;
import dev.skew.kernel.text.YamlValue;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.Numbers;
import dev.skew.observe.promql.PromqlEngine;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Proposes file edits that change a rule's expression, smallest first. */
final class ExpressionEdits {
  private static final int MAX_CANDIDATES = 32;
  private static final String NUMBER = "-?\\d*+\\.?\\d*+(?<=\\d)(?:[eE][+-]?\\d++)?";
  private static final String ARITHMETIC = NUMBER + "(?: *+[*/+-] *+" + NUMBER + ")*+";
  private static final List<Pattern> CONSTANTS =
      List.of(
          Pattern.compile("(?<![\\w.])" + NUMBER),
          Pattern.compile("(?<![\\w.])" + ARITHMETIC),
          Pattern.compile("\\( *+" + ARITHMETIC + " *+\\)"));

  private ExpressionEdits() {}

  record Difference(Expr before, Expr after) {}

  /** The smallest subexpressions that differ, in the order of the text. */
  static List<Difference> differences(Expr before, Expr after) {
    if (PromqlEngine.format(before).equals(PromqlEngine.format(after))) {
      return List.of();
    }
    List<Difference> inner = new ArrayList<>();
    if (isSameNode(before, after)) {
      for (int i = 0; i < before.children().size(); i++) {
        inner.addAll(differences(before.children().get(i), after.children().get(i)));
      }
    }
    return inner.isEmpty() ? List.of(new Difference(before, after)) : inner;
  }

  private static boolean isSameNode(Expr one, Expr other) {
    return one.getClass() == other.getClass()
        && one.children().size() == other.children().size()
        && !(one instanceof Expr.Binary left
            && other instanceof Expr.Binary right
            && left.operator() != right.operator())
        && !wraps(other, one);
  }

  private static boolean wraps(Expr outer, Expr inner) {
    return outer.children().stream()
        .map(PromqlEngine::format)
        .anyMatch(PromqlEngine.format(inner)::equals);
  }

  /** Returns edited versions of the whole file that may remove a difference. */
  static List<String> candidates(YamlValue rule, Difference difference, Expr wanted) {
    String replacement = PromqlEngine.format(difference.after());
    List<String> edits = new ArrayList<>();
    YamlValue query = rule.at("expr");
    if (query != null && rule.at("data") == null) {
      int from = difference.before().span().start();
      int to = difference.before().span().end();
      String text = query.text();
      String kept = PromqlEngine.format(difference.before());
      if (replacement.startsWith(
          kept + " ")) { // a guard leaves the layout of the condition as it is
        edits.add(
            YamlEdit.set(
                query,
                text.substring(0, to) + replacement.substring(kept.length()) + text.substring(to)));
      }
      edits.add(YamlEdit.replace(query, from, to, replacement));
      edits.add(YamlEdit.set(query, text.substring(0, from) + replacement + text.substring(to)));
      edits.add(YamlEdit.set(query, PromqlEngine.format(wanted)));
      return edits;
    }
    String old = normalized(PromqlEngine.format(difference.before()));
    for (YamlValue scalar : grafanaScalars(rule)) {
      for (MatchResult match :
          CONSTANTS.stream().flatMap(each -> each.matcher(scalar.textAt()).results()).toList()) {
        if (normalized(match.group()).equals(old) && edits.size() < MAX_CANDIDATES) {
          edits.add(YamlEdit.replace(scalar, match.start(), match.end(), replacement));
        }
      }
    }
    return edits.stream().distinct().toList();
  }

  private static String normalized(String constant) {
    return Numbers.parseSigned(constant).stream()
        .mapToObj(Numbers::format)
        .findFirst()
        .orElse(constant.replace(" ", ""));
  }

  /** Returns the scalars of a Grafana rule that can hold a threshold. */
  private static List<YamlValue> grafanaScalars(YamlValue rule) {
    List<YamlValue> scalars = new ArrayList<>();
    for (YamlValue node : rule.itemsAt("data")) {
      for (YamlValue condition : node.itemsAt("model", "conditions")) {
        scalars.addAll(condition.itemsAt("evaluator", "params"));
        scalars.addAll(condition.itemsAt("unloadEvaluator", "params"));
      }
      for (String key : List.of("expression", "expr")) {
        YamlValue text = node.at("model", key);
        if (text != null) {
          scalars.add(text);
        }
      }
    }
    return scalars;
  }
}
