package dev.skew.incidents.read;

import dev.skew.kernel.text.BadFileException;
import dev.skew.rehearse.incident.sheet.DecodedText;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The text of a timeline file.
 *
 * @param name the file's name, for messages
 * @param isEncodingGuessed whether it was not Unicode, and was read as Windows-1252
 * @param channel the channel of a day in a Slack export; otherwise empty
 */
public record TimelineFile(String name, String text, boolean isEncodingGuessed, String channel) {

  private static final Pattern SLACK_TIME = Pattern.compile("\"ts\"\\s*:\\s*\"\\d+\\.\\d{6}\"");
  private static final Pattern COLOR = Pattern.compile("\\x1b\\[[0-9;]{0,32}m");

  public TimelineFile(String name, String text) {
    this(name, text, /* isEncodingGuessed= */ false, "");
  }

  /**
   * Decodes a text file, or the files in the ZIP archive of a Slack export.
   *
   * @param channel the only one to take from an export; null for all
   */
  public static List<TimelineFile> decodeAll(String name, byte[] bytes, @Nullable String channel)
      throws BadFileException {
    boolean isZip =
        new String(bytes, 0, Math.min(bytes.length, 4), StandardCharsets.ISO_8859_1)
            .equals("PK\3\4");
    List<TimelineFile> files = isZip ? SlackExport.unzip(name, bytes, channel) : List.of();
    return files.isEmpty() ? List.of(decode(name, bytes)) : files;
  }

  /** Whether it must be read together with the other files of a Slack export. */
  public boolean isFromSlackExport() {
    return !channel.isEmpty() || SlackExport.isNameList(name);
  }

  /**
   * Recognizes a day of a Slack channel whose directory was given without the rest of the export.
   */
  public TimelineFile withChannelOfPath() {
    return channel.isEmpty() && SLACK_TIME.matcher(text).find()
        ? new TimelineFile(name, text, isEncodingGuessed, SlackExport.channelOf(name))
        : this;
  }

  /** Decodes one text file. */
  public static TimelineFile decode(String name, byte[] bytes) throws BadFileException {
    DecodedText decoded = DecodedText.of(name, bytes);
    return new TimelineFile(name, decoded.text(), decoded.isEncodingGuessed(), "");
  }

  /**
   * The text without copy-and-paste artifacts: a byte order mark, terminal colors, no-break spaces
   * and an enclosing code fence. A file with only carriage returns gets line feeds instead.
   */
  String content() {
    String content = (text.startsWith("\ufeff") ? text.substring(1) : text).stripTrailing();
    String lines = content.indexOf('\n') < 0 ? content.replace('\r', '\n') : content;
    String plain = lines.indexOf(0x1b) < 0 ? lines : COLOR.matcher(lines).replaceAll("");
    return unfenced(plain.replace('\u00a0', ' ').replace('\u202f', ' '));
  }

  /** The first line stays, empty, so that line numbers do not change. */
  private static String unfenced(String text) {
    int end = text.length() - "\n```".length();
    return text.startsWith("```") && end > 0 && text.indexOf("\n```") == end
        ? text.substring(text.indexOf('\n'), end)
        : text;
  }
}
