package dev.skew.rehearse.runbook;

import static dev.skew.kernel.text.YamlFields.texts;

import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.Suggestions;
import dev.skew.kernel.text.YamlFields;
import dev.skew.kernel.text.YamlTree;
import dev.skew.kernel.text.YamlValue;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Parses a runbook file and reports all its errors at once. */
final class RunbookReader {

  private static final YamlTree.Kind KIND =
      new YamlTree.Kind("a runbook", "runbook, symptom and steps");

  private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9-]{0,62}");

  private final String fileName;
  private final boolean isStrict;
  private final Function<String, Optional<String>> commandValidator;
  private final ConditionReader conditions = new ConditionReader();
  private final Set<String> answers = new LinkedHashSet<>();

  RunbookReader(
      String file, Function<String, Optional<String>> commandValidator, boolean isStrict) {
    this.isStrict = isStrict;
    this.fileName = file;
    this.commandValidator = commandValidator;
  }

  Runbook read(String text) throws BadFileException {
    return YamlValue.parse(fileName, text, KIND, this::runbook);
  }

  private Runbook runbook(YamlValue file) {
    Map<String, YamlValue> fields =
        file.fields("runbook", "symptom", "alerts", "contact", "escalation", "steps");
    String name = required(file, fields, "runbook", "a name such as split-brain");
    YamlValue named = fields.get("runbook");
    if (named != null && !NAME.matcher(name).matches()) {
      named.reject(
          "must consist of lowercase letters, digits and hyphens, such as split-brain,"
              + " got "
              + name);
    }
    return new Runbook(
        name,
        required(file, fields, "symptom", "a short description of the problem"),
        texts(fields, "alerts"),
        text(fields, "contact"),
        text(fields, "escalation"),
        steps(file, fields.get("steps")),
        "");
  }

  private static String required(
      YamlValue map, Map<String, YamlValue> fields, String key, String meaning) {
    String text = text(fields, key);
    if (text.isEmpty()) {
      map.reject("requires " + key + ": " + meaning);
    }
    return text;
  }

  private static String text(Map<String, YamlValue> fields, String key) {
    return YamlFields.text(fields, key).strip();
  }

  private List<Step> steps(YamlValue file, @Nullable YamlValue list) {
    List<Step> steps = new ArrayList<>();
    boolean hasCondition = false;
    for (YamlValue each : list == null ? List.<YamlValue>of() : list.items()) {
      Step step = step(each);
      if (!hasCondition
          && step.isBlocking()
          && step.done().stream().noneMatch(Condition::isAction)) {
        each.reject(
            "is the first step with a done condition and requires did or typed; otherwise a"
                + " healthy cluster would complete it before the incident");
      }
      hasCondition |= !step.done().isEmpty();
      steps.add(step);
    }
    if (steps.isEmpty()) {
      file.reject("requires steps: a list in which each item has a do key");
    }
    return steps;
  }

  private Step step(YamlValue step) {
    Map<String, YamlValue> fields = step.fields("do", "why", "run", "done", "choose", "if");
    List<String> choices = texts(fields, "choose");
    YamlValue choose = fields.get("choose");
    boolean isNew = choices.stream().filter(answers::add).count() == choices.size();
    if (choose != null && (choices.size() < 2 || !isNew)) {
      choose.reject(
          "must list at least two choices that no other step uses, such as [clear," + " unclear]");
    }
    YamlValue condition = fields.get("if");
    if (condition != null && !answers.contains(condition.text())) {
      condition.reject(
          "must be a choice from an earlier step, got "
              + condition.text()
              + (answers.isEmpty() ? "" : Suggestions.hint(condition.text(), answers)));
    } else if (isStrict && condition != null && choices.contains(condition.text())) {
      condition.reject(
          "must be a choice from an earlier step, but "
              + condition.text()
              + " is a choice of this one");
    }
    return new Step(
        required(step, fields, "do", "a short instruction"),
        text(fields, "why"),
        command(fields.get("run")),
        conditions.all(fields.get("done")),
        choices,
        text(fields, "if"));
  }

  private String command(@Nullable YamlValue run) {
    String line = run == null ? "" : run.text().strip();
    if (run != null) {
      commandValidator
          .apply(line)
          .ifPresent(error -> run.reject("is not a valid shell command: " + error));
    }
    return line;
  }
}
