package dev.skew.kernel.text;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A mapping or a list in block style, which can be merged before a {@link YamlWriter} writes it.
 */
public final class YamlBlock extends YamlEntries<YamlBlock> {

  /**
   * An entry of a mapping, or an item of a list.
   *
   * @param key null for an item
   * @param nested null if the value is the source, on one line
   */
  private record Entry(
      String comment,
      @Nullable String key,
      String source,
      @Nullable YamlBlock nested,
      String remark) {}

  private final List<Entry> entries = new ArrayList<>();
  private String nextComment = "";

  @Override
  YamlBlock add(String key, String source) {
    return append(key, source, null);
  }

  /** A nested mapping or list. An empty one is omitted. */
  public YamlBlock put(String key, YamlBlock nested) {
    return nested.isEmpty() ? this : append(key, "", nested);
  }

  public YamlBlock item(YamlFlow mapping) {
    return append(null, mapping.toString(), null);
  }

  /** An item that is already YAML, on one line. */
  public YamlBlock item(String source) {
    return append(null, source, null);
  }

  /** A value of another document, with its aliases resolved and without its comments. */
  public YamlBlock copy(String key, YamlValue value) {
    YamlBlock nested = new YamlBlock();
    if (value.isMap()) {
      value.entries().forEach(nested::copy);
    } else if (value.isList()) {
      value.items().forEach(each -> nested.item(YamlText.flow(each)));
    }
    return nested.isEmpty() ? add(key, YamlText.flow(value)) : put(key, nested);
  }

  /** The block as a document. */
  @Override
  public String toString() {
    YamlWriter yaml = new YamlWriter();
    writeTo(yaml);
    return yaml.toString();
  }

  /** A comment on the line above the next entry or item. */
  public YamlBlock comment(String text) {
    nextComment = text;
    return this;
  }

  /** A comment at the end of the last entry or item. */
  public YamlBlock remark(String text) {
    Entry last = entries.remove(entries.size() - 1);
    entries.add(new Entry(last.comment, last.key, last.source, last.nested, text));
    return this;
  }

  public boolean isEmpty() {
    return entries.isEmpty();
  }

  private boolean isList() {
    return !isEmpty() && entries.get(0).key == null;
  }

  private YamlBlock append(@Nullable String key, String source, @Nullable YamlBlock nested) {
    if (!isEmpty() && (isList() != (key == null) || indexOf(key) >= 0)) {
      throw new IllegalStateException(
          "a block has either distinct keys or items; cannot add " + key);
    }
    entries.add(new Entry(nextComment, key, source, nested, ""));
    nextComment = "";
    return this;
  }

  private int indexOf(@Nullable String key) {
    return key == null ? -1 : entries.stream().map(Entry::key).toList().indexOf(key);
  }

  /**
   * The entries or items of both blocks. Blocks under the same key are merged too.
   *
   * @param path the key of both blocks
   * @param onConflict receives the path of each value that differs; this block's is kept
   */
  public YamlBlock merged(YamlBlock other, String path, Consumer<String> onConflict) {
    if (!isEmpty() && !other.isEmpty() && isList() != other.isList()) {
      onConflict.accept(path);
      return this;
    }
    YamlBlock result = new YamlBlock();
    result.entries.addAll(entries);
    for (Entry added : other.entries) {
      int index = indexOf(added.key);
      Entry own = index < 0 ? null : entries.get(index);
      if (own == null) {
        result.entries.add(added);
      } else if (own.nested != null && added.nested != null) {
        YamlBlock both = own.nested.merged(added.nested, path + "." + own.key, onConflict);
        result.entries.set(index, new Entry(own.comment, own.key, "", both, own.remark));
      } else if (!own.source.equals(added.source)) {
        onConflict.accept(path + "." + own.key);
      }
    }
    return result;
  }

  void writeTo(YamlWriter yaml) {
    for (Entry each : entries) {
      if (!each.comment.isEmpty()) {
        yaml.source(YamlText.comment(each.comment));
      }
      if (each.key == null) {
        yaml.line("- " + each.source);
      } else if (each.nested == null) {
        yaml.add(each.key, each.source);
      } else {
        yaml.put(each.key, each.nested);
      }
      if (!each.remark.isEmpty()) {
        yaml.remark(each.remark);
      }
    }
  }
}
