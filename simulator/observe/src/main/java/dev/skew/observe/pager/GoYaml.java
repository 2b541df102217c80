package dev.skew.observe.pager;

import dev.skew.kernel.text.Suggestions;
import dev.skew.kernel.text.YamlValue;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads values as go-yaml v2 does for Alertmanager: YAML 1.1, with null as the zero value. */
final class GoYaml {

  private static final Pattern TRUE = Pattern.compile("[yY]|[yY]es|YES|[tT]rue|TRUE|[oO]n|ON");
  private static final Pattern FALSE = Pattern.compile("[nN]|[nN]o|NO|[fF]alse|FALSE|[oO]ff|OFF");

  private GoYaml() {}

  static String text(@Nullable YamlValue value) {
    return value == null ? "" : value.text();
  }

  static boolean bool(@Nullable YamlValue value, boolean absent) {
    if (value == null) {
      return absent;
    }
    String word = value.isScalar() && value.isPlain() ? value.text() : "";
    boolean isTrue = TRUE.matcher(word).matches();
    if (!isTrue && !value.isEmpty() && !FALSE.matcher(word).matches()) {
      value.reject("must be true or false, without quotes");
    }
    return isTrue;
  }

  static Map<String, YamlValue> entries(@Nullable YamlValue value) {
    return value == null || value.isEmpty() ? Map.of() : value.entriesInMergeOrder();
  }

  /** The entries that are not null. Other keys than the known ones are reported. */
  static Map<String, YamlValue> fields(YamlValue value, String... known) {
    List<String> keys = List.of(known);
    Map<String, YamlValue> fields = new LinkedHashMap<>();
    entries(value)
        .forEach(
            (key, field) -> {
              if (!keys.contains(key)) {
                field.rejectKey("unknown key" + Suggestions.hint(key, keys));
              } else if (!field.isEmpty()) {
                fields.put(key, field);
              }
            });
    return fields;
  }
}
