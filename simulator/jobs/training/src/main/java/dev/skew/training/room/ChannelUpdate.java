package dev.skew.training.room;

import dev.skew.kernel.text.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The entries of the channel that a reader does not have yet.
 *
 * <p>A cursor counts the reader's entries by kind, because entries of one time are grouped by kind,
 * so a new one is not always the last. It ends with a digest of those entries. If that no longer
 * matches, as after the erasure of a person, the reader gets the whole channel again.
 *
 * @param isPartial whether the entries are added to those of the reader, instead of replacing them
 * @param cursor stands for the whole channel in the next reading
 */
public record ChannelUpdate(List<Indexed> entries, boolean isPartial, String cursor) {

  private static final List<ChannelEntry.Kind> KINDS = List.of(ChannelEntry.Kind.values());
  private static final Pattern CURSOR =
      Pattern.compile("(\\d{1,9}\\.){" + KINDS.size() + "}[\\w-]+");

  /** An entry and its position in the whole channel. */
  public record Indexed(int index, ChannelEntry entry) {

    private void writeTo(JsonObject json) {
      entry.writeTo(json);
      json.put("index", index);
    }
  }

  public static boolean isCursor(String text) {
    return CURSOR.matcher(text).matches();
  }

  public static ChannelUpdate whole(List<ChannelEntry> channel) {
    List<Indexed> all =
        IntStream.range(0, channel.size()).mapToObj(i -> new Indexed(i, channel.get(i))).toList();
    return new ChannelUpdate(all, /* isPartial= */ false, cursorOf(channel));
  }

  /** What has changed since the reading that returned a cursor. */
  public static ChannelUpdate after(String cursor, List<ChannelEntry> channel) {
    int[] remaining =
        Stream.of(cursor.split("\\.", -1))
            .limit(KINDS.size())
            .mapToInt(Integer::parseInt)
            .toArray();
    List<ChannelEntry> known = new ArrayList<>();
    List<Indexed> added = new ArrayList<>();
    for (int i = 0; i < channel.size(); i++) {
      ChannelEntry entry = channel.get(i);
      int kind = KINDS.indexOf(entry.kind());
      if (remaining[kind] > 0) {
        remaining[kind]--;
        known.add(entry);
      } else {
        added.add(new Indexed(i, entry));
      }
    }

    if (!cursorOf(known).equals(cursor)) {
      return whole(channel);
    }
    return new ChannelUpdate(added, true, added.isEmpty() ? cursor : cursorOf(channel));
  }

  public void writeTo(JsonObject json) {
    json.putObjects("messages", entries, (out, each) -> each.writeTo(out))
        .put("partial", isPartial)
        .put("cursor", cursor);
  }

  private static String cursorOf(List<ChannelEntry> entries) {
    String counts =
        KINDS.stream()
            .map(kind -> entries.stream().filter(each -> each.kind() == kind).count() + ".")
            .collect(Collectors.joining());
    return counts + UUID.nameUUIDFromBytes(entries.toString().getBytes(StandardCharsets.UTF_8));
  }
}
