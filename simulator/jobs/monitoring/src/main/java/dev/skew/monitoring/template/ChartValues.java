package dev.skew.monitoring.template;

import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.Problem;
import dev.skew.kernel.text.Problems;
import dev.skew.kernel.text.YamlEdit;
import dev.skew.kernel.text.YamlValue;
import dev.skew.observe.alert.RuleDocument;
import dev.skew.observe.promql.Numbers;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The {@code values.yaml} of a Helm chart.
 *
 * @param root empty if the file has no values
 */
public record ChartValues(Path path, String text, Optional<YamlValue> root) {

  public static ChartValues read(Path path, String text) throws BadFileException {
    Problems problems = new Problems(path.toString());
    List<YamlValue> documents = YamlValue.readAll(text, RuleDocument.FILE, problems);
    problems.throwIfAny();
    return new ChartValues(path, text, documents.stream().findFirst());
  }

  /** Its name for messages. */
  public String name() {
    return path.toString();
  }

  /** The value with a name such as {@code alerts.lagSeconds}. */
  public Optional<YamlValue> at(String name) {
    return root.map(each -> each.at(name.split("\\.", -1)));
  }

  /** The lines of the other values to which a YAML anchor gives the same text. */
  public List<Integer> aliasesOf(String name) {
    return at(name).stream()
        .flatMap(
            value ->
                root.stream()
                    .flatMap(ChartValues::scalarsIn)
                    .filter(each -> !each.path().equals(value.path()) && isSameNode(each, value)))
        .map(YamlValue::line)
        .toList();
  }

  private static Stream<YamlValue> scalarsIn(YamlValue value) {
    return value.isScalar()
        ? Stream.of(value)
        : Stream.concat(value.peekEntries().values().stream(), value.itemsAt().stream())
            .flatMap(ChartValues::scalarsIn);
  }

  /** An alias has the position of its anchor. */
  private static boolean isSameNode(YamlValue one, YamlValue other) {
    Problem first = one.problem(0, "");
    Problem second = other.problem(0, "");
    return first.line() == second.line() && first.column() == second.column();
  }

  /** Whether Helm's {@code if} and {@code default} take a value for set. */
  boolean isSet(String name) {
    return at(name).filter(ChartValues::isTrue).isPresent();
  }

  private static boolean isTrue(YamlValue value) {
    if (!value.isScalar()) {
      return !value.peekEntries().isEmpty() || !value.itemsAt().isEmpty();
    }
    return !value.textAt().isEmpty()
        && !(value.isPlain() && value.textAt().matches("(?i)false|no|off|null|~|0+(\\.0*)?"));
  }

  /** The file with other texts for some of its values, and the same comments and style. */
  public ChartValues with(Map<String, String> texts) throws BadFileException {
    ChartValues edited = this;
    for (var each : texts.entrySet()) {
      YamlValue value = edited.at(each.getKey()).orElseThrow();
      // YamlEdit would quote a negative number.
      boolean isNumber = value.isPlain() && Numbers.parseSigned(each.getValue()).isPresent();
      edited =
          read(
              path,
              isNumber && !value.textAt().isEmpty()
                  ? YamlEdit.replace(value, 0, value.textAt().length(), each.getValue())
                  : YamlEdit.set(value, each.getValue()));
    }
    return edited;
  }
}
