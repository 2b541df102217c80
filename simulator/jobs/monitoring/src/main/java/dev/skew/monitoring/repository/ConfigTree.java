package dev.skew.monitoring.repository;

import dev.skew.monitoring.evidence.Origin;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A YAML value that is merged or generated, as Helm and the operators do it. Each of its values
 * keeps the place in the team's files from which it comes.
 */
public sealed interface ConfigTree {
  Origin origin();

  /** The value at a path of keys. */
  default Optional<ConfigTree> at(String... keys) {
    ConfigTree value = this;
    for (String key : keys) {
      value = value instanceof Mapping map ? map.entries().get(key) : null;
    }
    return Optional.ofNullable(value);
  }

  /** Returns an empty string unless there is a single value at the path. */
  default String textAt(String... keys) {
    return at(keys).map(value -> value instanceof Scalar scalar ? scalar.text() : "").orElse("");
  }

  /**
   * A single value. One that is not quoted can be a number, a truth value, or null if it is empty.
   */
  record Scalar(String text, boolean isQuoted, Origin origin) implements ConfigTree {
    public boolean isNull() {
      return !isQuoted && text.isEmpty();
    }
  }

  /** A list. */
  record Sequence(List<ConfigTree> items, Origin origin) implements ConfigTree {
    public Sequence {
      items = List.copyOf(items);
    }
  }

  /** A map, in the order of its entries. */
  record Mapping(Map<String, ConfigTree> entries, Origin origin) implements ConfigTree {
    public Mapping {
      entries = Collections.unmodifiableMap(new LinkedHashMap<>(entries));
    }

    public Mapping with(String key, ConfigTree value) {
      Map<String, ConfigTree> changed = new LinkedHashMap<>(entries);
      changed.put(key, value);
      return new Mapping(changed, origin);
    }

    public Mapping with(String key, String text) {
      return with(key, ConfigTree.text(text, origin));
    }

    public Mapping with(String key, boolean isTrue) {
      return with(key, new Scalar(String.valueOf(isTrue), /* isQuoted= */ false, origin));
    }

    public Mapping with(String key, List<? extends ConfigTree> items) {
      return with(key, new Sequence(List.copyOf(items), origin));
    }

    public Mapping withTexts(String key, List<String> texts) {
      return with(key, texts.stream().map(each -> ConfigTree.text(each, origin)).toList());
    }

    /** Unchanged if the value is absent. */
    public Mapping withCopy(String key, Optional<ConfigFile> value) {
      return value.map(each -> with(key, ConfigTree.of(each))).orElse(this);
    }

    public Mapping without(String key) {
      Map<String, ConfigTree> changed = new LinkedHashMap<>(entries);
      changed.remove(key);
      return new Mapping(changed, origin);
    }

    /** Merges maps and replaces all else, as Helm combines files of values. Keeps nulls. */
    public Mapping mergedWith(Mapping other) {
      Map<String, ConfigTree> merged = new LinkedHashMap<>(entries);
      other.entries.forEach(
          (key, value) ->
              merged.put(
                  key,
                  value instanceof Mapping inner && entries.get(key) instanceof Mapping own
                      ? own.mergedWith(inner)
                      : value));
      return new Mapping(merged, other.origin);
    }

    /** Merges as in RFC 7386: maps are merged, null removes a key, and all else is replaced. */
    public Mapping overriddenBy(Mapping other) {
      Map<String, ConfigTree> merged = new LinkedHashMap<>(entries);
      other.entries.forEach(
          (key, value) -> {
            if (value instanceof Scalar scalar && scalar.isNull()) {
              merged.remove(key);
            } else if (value instanceof Mapping inner && merged.get(key) instanceof Mapping own) {
              merged.put(key, own.overriddenBy(inner));
            } else {
              merged.put(key, value);
            }
          });
      return new Mapping(merged, other.origin);
    }
  }

  static Scalar text(String text, Origin origin) {
    return new Scalar(text, /* isQuoted= */ true, origin);
  }

  static Mapping emptyMap(Origin origin) {
    return new Mapping(Map.of(), origin);
  }

  static ConfigTree of(ConfigFile value) {
    if (value.root().isMap()) {
      return mapOf(value);
    }
    if (value.root().isList()) {
      return new Sequence(value.items().stream().map(ConfigTree::of).toList(), value.origin());
    }
    return new Scalar(value.text(), !value.root().isPlain(), value.origin());
  }

  /** Empty if the value is no map. */
  static Mapping mapOf(ConfigFile value) {
    Map<String, ConfigTree> entries = new LinkedHashMap<>();
    value.entries().forEach((key, each) -> entries.put(key, of(each)));
    return new Mapping(entries, value.origin());
  }

  /**
   * Converts the tree to a document, which every reader of a team's files accepts.
   *
   * @param source gives the document its ID and its subjects, and tells whether it is a template
   */
  default ConfigFile toFile(ConfigFile source) {
    return toFile(source.id(), source.subjects(), source.isTemplate())
        .withOptionalBlocks(source.hasOptionalBlocks());
  }

  default ConfigFile toFile(String id, Set<Subject> subjects, boolean isTemplate) {
    return new ConfigTreeWriter(this).toFile(id, subjects, isTemplate);
  }

  /** The origin of each line of {@link #toYaml}. */
  default List<Origin> lineOrigins() {
    return new ConfigTreeWriter(this).origins();
  }

  default String toYaml() {
    return new ConfigTreeWriter(this).text();
  }
}
