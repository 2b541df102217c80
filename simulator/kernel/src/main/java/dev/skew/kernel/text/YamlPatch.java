package dev.skew.kernel.text;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Makes a document hold changed data, and keeps the comments and the layout of all the rest. */
public final class YamlPatch {
  private static final YamlTree.Kind KIND = new YamlTree.Kind("a document", "a map");

  private record Splice(int from, int to, String replacement) {}

  private final String text;
  private final List<Splice> splices = new ArrayList<>();

  private YamlPatch(String text) {
    this.text = text;
  }

  /**
   * The text of a document with other data. Empty if that would need more than local edits, as when
   * a changed value is shared through an alias.
   *
   * @param wanted maps, lists, scalars, and values of the document for what has not changed
   */
  public static Optional<String> apply(YamlValue root, Object wanted) {
    YamlPatch patch = new YamlPatch(root.origin.text);
    patch.compare(root, wanted);
    return patch.spliced().filter(result -> readsAs(result, wanted));
  }

  private static boolean readsAs(String text, Object wanted) {
    YamlValue read = YamlValue.read(text, KIND, new Problems(""));
    return read != null && plain(read).equals(plain(wanted));
  }

  /** The same data with each scalar as its text, so that equal data is equal. */
  private static Object plain(Object data) {
    if (data instanceof YamlValue value) {
      return value.isScalar()
          ? value.text()
          : plain(value.isMap() ? value.peekEntries() : value.items());
    }
    if (data instanceof Map<?, ?> map) {
      Map<String, Object> entries = new TreeMap<>();
      map.forEach((key, each) -> entries.put(key.toString(), plain(each)));
      return entries;
    }
    return data instanceof List<?> list
        ? list.stream().map(YamlPatch::plain).toList()
        : data.toString();
  }

  private void compare(YamlValue value, Object wanted) {
    if (plain(value).equals(plain(wanted))) {
      return;
    }
    Map<String, YamlValue> entries = value.peekEntries();
    List<YamlValue> items = value.itemsAt();
    if (wanted instanceof Map<?, ?> map
        && !entries.isEmpty()
        && map.keySet().containsAll(entries.keySet())) {
      map.forEach(
          (key, each) -> {
            YamlValue old = entries.get(key.toString());
            if (old == null) {
              append(value, key + ": " + YamlText.flow(each));
            } else {
              compare(old, each);
            }
          });
    } else if (wanted instanceof List<?> list && !items.isEmpty() && list.size() >= items.size()) {
      for (int i = 0; i < items.size(); i++) {
        compare(items.get(i), list.get(i));
      }
      String dash = YamlEdit.isFlow(value) ? "" : "- ";
      list.subList(items.size(), list.size())
          .forEach(each -> append(value, dash + YamlText.flow(each)));
    } else if (wanted instanceof List<?> list && !list.isEmpty() && hasOwnLines(items)) {
      shorten(items, list);
    } else {
      splices.add(new Splice(value.start(), endOf(value), YamlText.flow(wanted)));
    }
  }

  /** Whether these are the items of a block list, with only a dash before each on its line. */
  private boolean hasOwnLines(List<YamlValue> items) {
    return !items.isEmpty()
        && items.stream()
            .map(each -> text.substring(YamlEdit.lineStart(text, each.start()), each.start()))
            .allMatch(before -> before.strip().equals("-"));
  }

  /** Deletes the items that differ from the next wanted one, until few enough are left. */
  private void shorten(List<YamlValue> items, List<?> wanted) {
    int surplus = items.size() - wanted.size();
    int next = 0;
    for (YamlValue item : items) {
      boolean isWanted = next < wanted.size() && plain(item).equals(plain(wanted.get(next)));
      if (isWanted || surplus == 0) {
        compare(item, wanted.get(next++));
      } else {
        deleteLines(item);
        surplus--;
      }
    }
  }

  /** A block scalar ends after its line break, so the last character finds the last line. */
  private void deleteLines(YamlValue item) {
    int lineFeed = text.indexOf('\n', endOf(item) - 1);
    splices.add(
        new Splice(
            YamlEdit.lineStart(text, item.start()),
            lineFeed < 0 ? text.length() : lineFeed + 1,
            ""));
  }

  /** Adds an entry or an item after the last one of a collection. */
  private void append(YamlValue collection, String source) {
    int end = endOfLastChild(collection);
    if (YamlEdit.isFlow(collection)) {
      splices.add(new Splice(end, end, ", " + source));
      return;
    }
    int column = collection.start() - YamlEdit.lineStart(text, collection.start());
    int lineEnd = YamlEdit.lineEnd(text, end);
    splices.add(
        new Splice(lineEnd, lineEnd, YamlEdit.lineBreak(collection) + " ".repeat(column) + source));
  }

  /** The end mark of a block collection is at the next token, after the comments before that. */
  private static int endOf(YamlValue value) {
    return value.isScalar() || YamlEdit.isFlow(value) ? value.end() : endOfLastChild(value);
  }

  private static int endOfLastChild(YamlValue collection) {
    return Stream.concat(collection.peekEntries().values().stream(), collection.itemsAt().stream())
        .mapToInt(YamlPatch::endOf)
        .max()
        .orElse(collection.end());
  }

  /**
   * Returns empty if two edits overlap. Those at the same place keep their order, the innermost
   * first.
   */
  private Optional<String> spliced() {
    splices.sort(Comparator.comparingInt(Splice::from));
    StringBuilder result = new StringBuilder();
    int copied = 0;
    for (Splice each : splices) {
      if (each.from < copied) {
        return Optional.empty();
      }
      result.append(text, copied, each.from).append(each.replacement);
      copied = each.to;
    }
    return Optional.of(result.append(text, copied, text.length()).toString());
  }
}
