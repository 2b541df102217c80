package dev.skew.map.trial;

import dev.skew.kernel.text.Sha256;
import dev.skew.rehearse.scenario.MonitoringProfile;
import dev.skew.rehearse.scenario.RequiredCode;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.SourceText;
import dev.skew.rehearse.scenario.Topology;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.math.BigDecimal;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalAmount;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Spells out the inputs of a run. It reads every field, because {@code toString} may omit some, and
 * so that new settings and those of extensions are covered without further code.
 */
final class RunKey {
  /** Inputs that are nested more deeply must contain a cycle. */
  private static final int MAX_DEPTH = 100;

  /** The classes whose text has their whole value. */
  private static final List<Class<?>> VALUES =
      List.of(
          String.class,
          Boolean.class,
          Character.class,
          Integer.class,
          Long.class,
          Double.class,
          Byte.class,
          BigDecimal.class,
          OptionalInt.class,
          OptionalLong.class,
          OptionalDouble.class,
          TemporalAccessor.class,
          TemporalAmount.class);

  private static final ClassValue<Boolean> IS_VALUE =
      new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
          return type.getModule().isNamed()
              && VALUES.stream().anyMatch(each -> each.isAssignableFrom(type));
        }
      };

  private final StringBuilder text = new StringBuilder();
  private final Map<Class<?>, List<Field>> fields = new HashMap<>(); // never iterated

  /** Whether some part could not be spelled out, so that the text does not identify the run. */
  private boolean isOpaque;

  private final Function<Object, Optional<String>> digests;

  private RunKey(Function<Object, Optional<String>> digests) {
    this.digests = digests;
  }

  /** Returns empty if a part, such as a function, cannot be spelled out. */
  static Optional<String> of(Object... inputs) {
    return withDigests(RunKey::digestOf, inputs);
  }

  /**
   * Computes a key for a caller that keeps the digests of the large parts, which many runs share.
   *
   * @param digests gives the result of {@link #digestOf}
   */
  static Optional<String> withDigests(
      Function<Object, Optional<String>> digests, Object... inputs) {
    RunKey key = new RunKey(digests);
    key.add(inputs, 0);
    return key.result();
  }

  /** What stands for a large part of a scenario in a key. */
  static Optional<String> digestOf(Object part) {
    RunKey key = new RunKey(RunKey::digestOf);
    key.addAll(key.partsOf(part), /* sorts= */ false, 0);
    if (part instanceof Scenario.Machinery machinery) {
      RequiredCode.of(machinery).forEach(code -> key.add(code, 0));
    }
    return key.result().map(RunKey::digest);
  }

  private Optional<String> result() {
    return isOpaque ? Optional.empty() : Optional.of(text.toString());
  }

  /** A short text that stands for a key. */
  static String digest(String key) {
    return Base64.getEncoder().encodeToString(Sha256.bytes(key));
  }

  private void add(@Nullable Object value, int depth) {
    isOpaque |= depth > MAX_DEPTH;
    if (value == null || isOpaque) {
      text.append('-');
    } else if (value instanceof Enum<?> constant) {
      addText(constant.getDeclaringClass(), constant.name());
    } else if (value instanceof Pattern pattern) {
      addText(Pattern.class, pattern.flags() + " " + pattern.pattern());
    } else if (value instanceof com.google.re2j.Pattern pattern) {
      addText(pattern.getClass(), pattern.flags() + " " + pattern.pattern());
    } else if (value instanceof SourceText file) {
      // Commands name the same file by different paths.
      addText(SourceText.class, file.text());
    } else if (isLarge(value)) {
      digests
          .apply(value)
          .ifPresentOrElse(each -> addText(value.getClass(), each), () -> isOpaque = true);
    } else if (IS_VALUE.get(value.getClass())) {
      addText(value.getClass(), value.toString());
    } else if (value instanceof Optional<?> optional) {
      addAll(optional.stream().toList(), /* sorts= */ false, depth);
    } else if (value instanceof Map<?, ?> map) {
      addAll(map.entrySet(), isUnordered(map), depth);
    } else if (value instanceof Map.Entry<?, ?> entry) {
      add(entry.getKey(), depth + 1);
      add(entry.getValue(), depth + 1);
    } else if (value instanceof Collection<?> items) {
      addAll(items, items instanceof Set && isUnordered(items), depth);
    } else {
      text.append(value.getClass().getName());
      addAll(partsOf(value), /* sorts= */ false, depth);
    }
  }

  private static boolean isLarge(Object value) {
    return value instanceof MonitoringProfile
        || value instanceof Topology
        || value instanceof Scenario.Machinery;
  }

  /**
   * Whether the order of a collection differs between processes. No run depends on such an order,
   * so the key sorts its items.
   */
  private static boolean isUnordered(Object items) {
    return items.getClass() == HashMap.class
        || items.getClass() == HashSet.class
        || items.getClass().getName().startsWith("java.util.ImmutableCollections");
  }

  private void addText(Class<?> type, String value) {
    text.append(type.getName()).append(' ').append(value.length()).append(':').append(value);
  }

  private void addAll(Collection<?> items, boolean sorts, int depth) {
    List<String> sorted = new ArrayList<>();
    int start = text.append('(').length();
    for (Object each : items) {
      add(each, depth + 1);
      if (sorts) {
        sorted.add(text.substring(start));
        text.setLength(start);
      }
    }
    Collections.sort(sorted);
    sorted.forEach(text::append);
    text.append(')');
  }

  private List<@Nullable Object> partsOf(Object value) {
    List<@Nullable Object> parts = new ArrayList<>();
    for (int i = 0; value.getClass().isArray() && i < Array.getLength(value); i++) {
      parts.add(Array.get(value, i));
    }
    try {
      for (Field each : fields.computeIfAbsent(value.getClass(), this::fieldsOf)) {
        parts.add(each.get(value));
      }
    } catch (IllegalAccessException e) {
      isOpaque = true;
    }
    return parts;
  }

  private List<Field> fieldsOf(Class<?> type) {
    List<Field> all = new ArrayList<>();
    isOpaque |= type.isHidden() || type == Object.class;
    for (Class<?> each = type; each != null; each = each.getSuperclass()) {
      for (Field field : each.getDeclaredFields()) {
        if (!Modifier.isStatic(field.getModifiers())) {
          isOpaque |= !field.trySetAccessible();
          all.add(field);
        }
      }
    }
    return all;
  }
}
