package dev.skew.rehearse.incident.sheet;

import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.Problem;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The text of a file of an incident, in whichever encoding it was saved.
 *
 * @param isEncodingGuessed whether the file is not Unicode
 */
public record DecodedText(String text, boolean isEncodingGuessed) {

  /** The number of bytes by which a format is recognized. */
  private static final int HEAD_BYTES = 8;

  private static final List<String> UTF_16_MARKS = List.of("\u00ff\u00fe", "\u00fe\u00ff");

  /** Latin text in UTF-16 has a zero in every other byte. */
  private static final Pattern UNMARKED_UTF_16 = Pattern.compile("([^\0]\0){4}|(\0[^\0]){4}");

  /** The first bytes of ZIP archives, which include office documents, and of PDF files. */
  private static final List<String> BINARY_SIGNATURES = List.of("PK\3\4", "%PDF");

  /** Decodes UTF-8, UTF-16 or, as spreadsheets on Windows write it, Windows-1252. */
  public static DecodedText of(String name, byte[] bytes) throws BadFileException {
    String head = head(bytes);
    DecodedText file =
        utf16Of(bytes)
            .map(charset -> new DecodedText(new String(bytes, charset), false))
            .orElseGet(() -> decodeBytes(bytes));
    if (BINARY_SIGNATURES.stream().anyMatch(head::startsWith) || file.text().indexOf(0) >= 0) {
      throw refusal(
          name,
          "is neither text nor a Slack export; save a spreadsheet as CSV or a document as HTML or text, and unpack any other archive");
    }
    return file;
  }

  /** The form of UTF-16 that the first bytes of a file show, if any. */
  public static Optional<Charset> utf16Of(byte[] bytes) {
    String head = head(bytes);
    if (UTF_16_MARKS.stream().anyMatch(head::startsWith)) {
      return Optional.of(StandardCharsets.UTF_16);
    }
    if (UNMARKED_UTF_16.matcher(head).matches()) {
      return Optional.of(bytes[0] == 0 ? StandardCharsets.UTF_16BE : StandardCharsets.UTF_16LE);
    }
    return Optional.empty();
  }

  private static String head(byte[] bytes) {
    return new String(bytes, 0, Math.min(bytes.length, HEAD_BYTES), StandardCharsets.ISO_8859_1);
  }

  /** An error in a file as a whole. */
  public static BadFileException refusal(String name, String message) {
    return new BadFileException(List.of(new Problem(name, 1, 1, "", message)));
  }

  private static DecodedText decodeBytes(byte[] bytes) {
    try {
      return new DecodedText(
          StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString(), false);
    } catch (CharacterCodingException notUtf8) {
      return new DecodedText(new String(bytes, Charset.forName("windows-1252")), true);
    }
  }
}
