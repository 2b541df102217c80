package dev.skew.rehearse.incident.read;

import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.Problem;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The text of a timeline file.
 *
 * @param name for messages
 * @param isEncodingGuessed whether it was not Unicode, and was read as Windows-1252
 * @param channel that of a day in a Slack export; otherwise empty
 */
public record TimelineFile(String name, String text, boolean isEncodingGuessed, String channel) {

  private static final Pattern COLOR = Pattern.compile("\\x1b\\[[0-9;]{0,32}m");

  public TimelineFile(String name, String text) {
    this(name, text, false, "");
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

  /** Decodes UTF-8, UTF-16 or, as spreadsheets on Windows write it, Windows-1252. */
  public static TimelineFile decode(String name, byte[] bytes) throws BadFileException {
    String head = new String(bytes, 0, Math.min(bytes.length, 8), StandardCharsets.ISO_8859_1);
    TimelineFile file;
    if (head.startsWith("\u00ff\u00fe") || head.startsWith("\u00fe\u00ff")) {
      file = new TimelineFile(name, new String(bytes, StandardCharsets.UTF_16));
    } else if (head.matches("(?s)([^\0]\0){4}|(\0[^\0]){4}")) {
      Charset order = bytes[0] == 0 ? StandardCharsets.UTF_16BE : StandardCharsets.UTF_16LE;
      file = new TimelineFile(name, new String(bytes, order));
    } else {
      file = decodeBytes(name, bytes);
    }
    if (head.startsWith("PK\3\4") || head.startsWith("%PDF") || file.text().indexOf(0) >= 0) {
      String message =
          "is neither text nor a Slack export; save a spreadsheet as CSV or a document as HTML or text, and unpack any other archive";
      throw new BadFileException(List.of(new Problem(name, 1, 1, "", message)));
    }
    return file;
  }

  private static TimelineFile decodeBytes(String name, byte[] bytes) {
    try {
      return new TimelineFile(
          name, StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString());
    } catch (CharacterCodingException notUtf8) {
      return new TimelineFile(name, new String(bytes, Charset.forName("windows-1252")), true, "");
    }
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
