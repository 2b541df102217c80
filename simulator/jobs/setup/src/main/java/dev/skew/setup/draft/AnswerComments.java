package dev.skew.setup.draft;

import dev.skew.kernel.text.YamlValue;
import dev.skew.rehearse.assume.Aspect;
import dev.skew.rehearse.assume.SettingEdits;
import dev.skew.rehearse.assume.SettingName;
import dev.skew.rehearse.assume.SettingValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Cites the source of each answer in a comment above the edge or the service that it is about. */
public final class AnswerComments {

  private AnswerComments() {}

  /** Takes a valid text. The comment of an earlier answer to the same question is removed. */
  public static String write(String text, SettingEdits edits, List<Corrections.Stated> answers) {
    String result = text;
    for (Corrections.Stated each : answers) {
      SettingValue answer = SettingValue.parse(each.statement());
      SettingName name = edits.resolve(answer.name());
      String start = "# " + name.text() + "=";
      result = result.replaceAll("(?m)^ *" + Pattern.quote(start) + "\\S+, from .*\\R", "");
      if (!each.citation().isEmpty() && edits.has(name)) {
        result = insert(result, name, start + answer.value() + ", from " + each.citation().text());
      }
    }
    return result;
  }

  private static String insert(String text, SettingName name, String comment) {
    YamlValue root = YamlValue.ofValid("", text);
    Optional<YamlValue> entry =
        name.aspect() == Aspect.PATIENCE
            ? root.itemsAt("workloads").stream().findFirst()
            : root.itemsAt("services", name.callee().isEmpty() ? "graph" : "edges").stream()
                .filter(each -> isEntryOf(name, each))
                .findFirst();
    if (entry.isEmpty()) {
      return text;
    }
    List<String> lines = new ArrayList<>(List.of(text.split("(?<=\n)")));
    int index = entry.get().line() - 1;
    String below = lines.get(index);
    String indent = below.substring(0, below.length() - below.stripLeading().length());
    lines.add(index, indent + comment + (below.endsWith("\r\n") ? "\r\n" : "\n"));
    return String.join("", lines);
  }

  private static boolean isEntryOf(SettingName name, YamlValue entry) {
    return name.callee().isEmpty()
        ? entry.textAt("name").equals(name.component())
        : entry.textAt("from").equals(name.component()) && entry.textAt("to").equals(name.callee());
  }
}
