package dev.skew.observe.relabel;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import dev.skew.observe.promql.GoTemplate;
import dev.skew.observe.promql.Mode;
import dev.skew.observe.telemetry.AnchoredRegex;
import dev.skew.observe.telemetry.Labels;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * One entry of {@code relabel_configs} or {@code metric_relabel_configs}.
 *
 * @param regex anchored at both ends
 * @param modulus 0 unless the action is {@code hashmod}
 */
public record RelabelConfig(
    Action action,
    List<String> sourceLabels,
    String separator,
    Pattern regex,
    int modulus,
    String targetLabel,
    String replacement) {

  /** The values of omitted keys. */
  public static final RelabelConfig DEFAULT =
      new RelabelConfig(
          Action.REPLACE, List.of(), ";", AnchoredRegex.compile("(.*)", true), 0, "", "$1");

  /** Each step can multiply the length or the number of labels, so both are limited. */
  private static final int MAX_LENGTH = 4_096;

  private static final int MAX_LABELS = 256;

  /** The actions of Prometheus, which spells them in lowercase. */
  public enum Action {
    REPLACE,
    KEEP,
    DROP,
    KEEPEQUAL,
    DROPEQUAL,
    HASHMOD,
    LABELMAP,
    LABELDROP,
    LABELKEEP,
    LOWERCASE,
    UPPERCASE
  }

  public RelabelConfig {
    sourceLabels = List.copyOf(sourceLabels);
  }

  /**
   * Applies the steps in order. The result is empty if one of them drops the label set.
   *
   * @throws IllegalArgumentException if the labels grow beyond the limits
   */
  public static Labels process(Labels labels, List<RelabelConfig> steps, Mode mode) {
    Map<String, String> result = labels.toMap();
    for (RelabelConfig step : steps) {
      if (!step.apply(result, mode)) {
        return Labels.EMPTY;
      }
    }
    return Labels.of(result);
  }

  /** Prometheus 3 allows any nonempty label name. */
  public static boolean isLabelName(String name, Mode mode) {
    return mode == Mode.V2 ? Labels.isLegacyName(name) : !name.isEmpty();
  }

  /** Returns whether the label set is kept. */
  private boolean apply(Map<String, String> labels, Mode mode) {
    String source =
        limited(
            sourceLabels.stream()
                .map(name -> labels.getOrDefault(name, ""))
                .collect(Collectors.joining(separator)));
    switch (action) {
      case KEEP, DROP -> {
        return regex.matches(source) == (action == Action.KEEP);
      }
      case KEEPEQUAL, DROPEQUAL -> {
        return source.equals(labels.getOrDefault(targetLabel, "")) == (action == Action.KEEPEQUAL);
      }
      case REPLACE -> replace(labels, source, mode);
      case LOWERCASE -> set(labels, targetLabel, source.toLowerCase(Locale.ROOT));
      case UPPERCASE -> set(labels, targetLabel, source.toUpperCase(Locale.ROOT));
      case HASHMOD ->
          set(labels, targetLabel, Long.toString(Long.remainderUnsigned(hash(source), modulus)));
      case LABELMAP -> new TreeMap<>(labels).forEach((name, value) -> copy(labels, name, value));
      case LABELDROP -> labels.keySet().removeIf(name -> regex.matches(name));
      case LABELKEEP -> labels.keySet().removeIf(name -> !regex.matches(name));
    }
    return true;
  }

  private void replace(Map<String, String> labels, String source, Mode mode) {
    Matcher match = regex.matcher(source);
    if (match.matches()) {
      String name = GoTemplate.expand(targetLabel, match);
      if (isLabelName(name, mode)) {
        set(labels, name, GoTemplate.expand(replacement, match));
      }
    }
  }

  private void copy(Map<String, String> labels, String name, String value) {
    Matcher match = regex.matcher(name);
    if (match.matches()) {
      set(labels, GoTemplate.expand(replacement, match), value);
    }
  }

  private static void set(Map<String, String> labels, String name, String value) {
    if (value.isEmpty()) {
      labels.remove(name);
    } else if (!name.isEmpty()) {
      labels.put(limited(name), limited(value));
    }
    if (labels.size() > MAX_LABELS) {
      throw new IllegalArgumentException(
          "relabeling exceeds the limit of " + MAX_LABELS + " labels");
    }
  }

  private static String limited(String text) {
    if (text.length() > MAX_LENGTH) {
      throw new IllegalArgumentException(
          "relabeling exceeds the limit of " + MAX_LENGTH + " characters per label");
    }
    return text;
  }

  /** The last eight bytes of the MD5 sum, as in Prometheus. */
  private static long hash(String text) {
    try {
      byte[] sum = MessageDigest.getInstance("MD5").digest(text.getBytes(StandardCharsets.UTF_8));
      return ByteBuffer.wrap(sum).getLong(Long.BYTES);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("hashmod requires MD5", e);
    }
  }
}
