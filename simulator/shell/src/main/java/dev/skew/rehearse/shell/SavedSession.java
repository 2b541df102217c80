package dev.skew.rehearse.shell;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The state of a shell session as text. Each entry has the key {@code KIND NAME} and at least one
 * field, and can be restored without the others. Text that grows is the first field.
 *
 * <p>Journals store the entries, so kinds and the order of fields are permanent.
 */
public final class SavedSession {

  /** Keys are stored as CBOR field names, and Jackson does not read one of over 50,000 bytes. */
  public static final int MAX_KEY_SIZE = 10_000;

  /** What the key and each field count toward the size, besides their characters. */
  private static final int OVERHEAD = 8;

  private final NavigableMap<String, List<String>> entries;

  public SavedSession(Map<String, List<String>> entries) {
    this.entries = new TreeMap<>(entries);
  }

  public void put(String kind, String name, List<String> fields) {
    entries.put(kind + " " + name, List.copyOf(fields));
  }

  public void put(String kind, String name, String value) {
    put(kind, name, List.of(value));
  }

  /** The fields of an entry; none if it is missing. */
  public List<String> fields(String kind, String name) {
    return entries.getOrDefault(kind + " " + name, List.of());
  }

  public String value(String kind, String name, String fallback) {
    return fields(kind, name).stream().findFirst().orElse(fallback);
  }

  /** The entries of a kind, by name. */
  public Map<String, List<String>> all(String kind) {
    Map<String, List<String>> named = new TreeMap<>();
    entries
        .subMap(kind + " ", kind + "!")
        .forEach((key, fields) -> named.put(key.substring(kind.length() + 1), fields));
    return named;
  }

  /**
   * Removes the entries with too long a key, and then the largest ones until the rest fits.
   *
   * @return the removed keys
   */
  public List<String> shrinkTo(long maxSize) {
    List<String> removed =
        new ArrayList<>(
            entries.keySet().stream().filter(key -> sizeOf(key) > MAX_KEY_SIZE).toList());
    removed.forEach(entries::remove);
    List<Map.Entry<String, Long>> largestFirst =
        entries.entrySet().stream()
            .map(each -> Map.entry(each.getKey(), sizeOf(each)))
            .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
            .toList();
    long size = largestFirst.stream().mapToLong(Map.Entry::getValue).sum();
    for (int i = 0; size > maxSize; i++) {
      Map.Entry<String, Long> largest = largestFirst.get(i);
      entries.remove(largest.getKey());
      removed.add(largest.getKey());
      size -= largest.getValue();
    }
    return removed;
  }

  /** An upper bound of the size in bytes, both in the journal and as JSON in an export. */
  public static long sizeOf(Map<String, List<String>> entries) {
    return entries.entrySet().stream().mapToLong(SavedSession::sizeOf).sum();
  }

  private static long sizeOf(Map.Entry<String, List<String>> entry) {
    return sizeOf(entry.getKey()) + entry.getValue().stream().mapToLong(SavedSession::sizeOf).sum();
  }

  private static long sizeOf(String text) {
    long size = OVERHEAD;
    for (int i = 0; i < text.length(); i++) {
      size += jsonBytes(text.charAt(i));
    }
    return size;
  }

  private static int jsonBytes(char character) {
    return switch (character) {
      case '"', '\\', '\n', '\r', '\t' -> 2;
      default -> maxEncodedBytes(character);
    };
  }

  private static int maxEncodedBytes(char character) {
    if (character < ' ') {
      return 6;
    }
    return character < 0x80 ? 1 : 3;
  }

  /** The entries by key. Half of a surrogate pair, which UTF-8 cannot encode, becomes {@code ?}. */
  public Map<String, List<String>> entries() {
    Map<String, List<String>> all = new TreeMap<>();
    entries.forEach(
        (key, fields) ->
            all.put(encodable(key), fields.stream().map(SavedSession::encodable).toList()));
    return all;
  }

  private static String encodable(String text) {
    return new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8);
  }
}
