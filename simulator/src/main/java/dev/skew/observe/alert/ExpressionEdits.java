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
import java.util.stream.IntStream;

/** Proposes edits of a file that may give a rule another expression, the smallest edit first. */
final class ExpressionEdits {
  private static final int MAX_CANDIDATES = 16;
  private static final String NUMBER = "-?\\d*+\\.?\\d*+(?<=\\d)(?:[eE][+-]?\\d++)?";
  private static final Pattern CONSTANT =
      Pattern.compile("(?<![\\w.])" + NUMBER + "(?: *+[*/] *+" + NUMBER + ")*+");

  private ExpressionEdits() {}

  private record Difference(Expr before, Expr after) {
    /** The smallest subexpression that contains every change. */
    Difference narrowed() {
      List<Expr> old = before.children();
      List<Expr> changed = after.children();
      int[] different =
          IntStream.range(0, old.size() == changed.size() ? old.size() : 0)
              .filter(i -> !old.get(i).equals(changed.get(i)))
              .toArray();
      return different.length == 1
          ? new Difference(old.get(different[0]), changed.get(different[0])).narrowed()
          : this;
    }
  }

  /** Texts of the whole file. */
  static List<String> candidates(YamlValue rule, Expr present, Expr wanted) {
    Difference difference = new Difference(present, wanted).narrowed();
    String replacement = PromqlEngine.format(difference.after());
    List<String> edits = new ArrayList<>();
    YamlValue query = rule.at("expr");
    if (query != null && rule.at("data") == null) {
      int from = difference.before().span().start();
      int to = difference.before().span().end();
      String text = query.text();
      edits.add(YamlEdit.replace(query, from, to, replacement));
      edits.add(YamlEdit.set(query, text.substring(0, from) + replacement + text.substring(to)));
      edits.add(YamlEdit.set(query, PromqlEngine.format(wanted)));
      return edits;
    }
    String old = normalized(PromqlEngine.format(difference.before()));
    for (YamlValue scalar : grafanaScalars(rule)) {
      for (MatchResult match : CONSTANT.matcher(scalar.textAt()).results().toList()) {
        if (normalized(match.group()).equals(old) && edits.size() < MAX_CANDIDATES) {
          edits.add(YamlEdit.replace(scalar, match.start(), match.end(), replacement));
        }
      }
    }
    return edits;
  }

  private static String normalized(String constant) {
    return Numbers.parseSigned(constant).stream()
        .mapToObj(Numbers::format)
        .findFirst()
        .orElse(constant.replace(" ", ""));
  }

  /** Where a Grafana rule can have a threshold. */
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
