package dev.skew.system.pekko.process;

import java.util.List;

/**
 * The value of one of Pekko's settings. It is never parsed, so it can include no file.
 *
 * @param texts exactly one, unless it is a list
 */
public record SettingValue(List<String> texts, boolean isList) {

  public SettingValue {
    texts = List.copyOf(texts);
    if (!isList && texts.size() != 1) {
      throw new IllegalArgumentException("a single value cannot be " + texts);
    }
  }

  public static SettingValue of(String text) {
    return new SettingValue(List.of(text), /* isList= */ false);
  }

  public static SettingValue listOf(List<String> texts) {
    return new SettingValue(texts, /* isList= */ true);
  }
}
