package dev.skew.monitoring.repository;

import dev.skew.kernel.text.Problems;
import dev.skew.kernel.text.YamlTree;
import dev.skew.kernel.text.YamlValue;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.runs.input.BadInputException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Writes a tree as YAML with one value on each line, so that a line identifies an origin. */
final class ConfigTreeWriter {
  private static final YamlTree.Kind KIND =
      new YamlTree.Kind("a generated configuration", "one document");
  private static final Pattern PLAIN = Pattern.compile("(-?\\w[\\w.+-]*)?");

  private final StringBuilder text = new StringBuilder();
  private final List<Origin> lines = new ArrayList<>();

  ConfigTreeWriter(ConfigTree root) {
    write("", root, "");
  }

  String text() {
    return text.toString();
  }

  List<Origin> origins() {
    return List.copyOf(lines);
  }

  ConfigFile toFile(String id, Set<Subject> subjects, boolean isTemplate) {
    Problems problems = new Problems(id);
    List<YamlValue> roots = YamlValue.readAll(text(), KIND, problems);
    if (problems.count() > 0) {
      throw new BadInputException(
          "%s: cannot generate its configuration: %s"
              .formatted(lines.get(0), problems.inOrder().get(0).message()));
    }
    List<Origin> origins = origins();
    return new ConfigFile(
        id,
        roots.get(0),
        problems,
        line -> origins.get(Math.min(line, origins.size()) - 1),
        subjects,
        isTemplate);
  }

  private void write(String start, ConfigTree value, String end) {
    if (value instanceof ConfigTree.Mapping map) {
      addLine(start + "{", value);
      map.entries().forEach((key, each) -> write(quote(key) + ": ", each, ","));
      addLine("}" + end, value);
    } else if (value instanceof ConfigTree.Sequence list) {
      addLine(start + "[", value);
      list.items().forEach(each -> write("", each, ","));
      addLine("]" + end, value);
    } else {
      addLine(start + sourceOf((ConfigTree.Scalar) value) + end, value);
    }
  }

  private static String sourceOf(ConfigTree.Scalar scalar) {
    if (scalar.isQuoted() || !PLAIN.matcher(scalar.text()).matches()) {
      return quote(scalar.text());
    }
    return scalar.isNull() ? "null" : scalar.text();
  }

  private static String quote(String value) {
    StringBuilder quoted = new StringBuilder("\"");
    for (int c : value.codePoints().toArray()) {
      if (c == '"' || c == '\\') {
        quoted.append('\\').appendCodePoint(c);
      } else if (c < ' ' || c > '~') {
        quoted.append("\\U").append(HexFormat.of().toHexDigits(c));
      } else {
        quoted.appendCodePoint(c);
      }
    }
    return quoted.append('"').toString();
  }

  private void addLine(String line, ConfigTree value) {
    text.append(line).append('\n');
    lines.add(value.origin());
  }
}
