package dev.skew.runs.document;

import dev.skew.kernel.text.ControlCharacters;
import dev.skew.kernel.text.LineWrap;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A line of a document. It holds no markup: writers escape all of its characters. */
public record Text(List<Span> spans) {
  public static final Text EMPTY = new Text(List.of());

  /**
   * Characters of one style.
   *
   * @param target the ID of the section or row that they link to; empty for no link
   */
  public record Span(String text, Tone tone, boolean isCode, String target) {}

  public Text {
    spans = spans.stream().filter(each -> !each.text().isEmpty()).toList();
  }

  public static Text of(String text) {
    return of(Tone.PLAIN, text);
  }

  public static Text of(Tone tone, String text) {
    return new Text(List.of(new Span(text, tone, /* isCode= */ false, "")));
  }

  public static Text code(String text) {
    return new Text(List.of(new Span(text, Tone.PLAIN, /* isCode= */ true, "")));
  }

  /** Links to the section or row with this ID. Only HTML shows links. */
  public static Text link(String text, String target) {
    return new Text(List.of(new Span(text, Tone.PLAIN, /* isCode= */ false, target)));
  }

  /** Prose whose author has put code between backticks. An unmatched backtick is plain text. */
  public static Text withCodeSpans(String prose) {
    Text text = EMPTY;
    String[] parts = prose.split("`", -1);
    for (int i = 0; i < parts.length; i++) {
      boolean isOpened = i % 2 == 1;
      boolean isClosed = i < parts.length - 1;
      Text plain = of(isOpened ? "`" + parts[i] : parts[i]);
      text = text.then(isOpened && isClosed ? code(parts[i]) : plain);
    }
    return text;
  }

  public static List<Text> all(List<String> texts) {
    return texts.stream().map(Text::of).toList();
  }

  public static Text join(String separator, List<Text> parts) {
    return parts.stream().reduce((left, right) -> left.then(separator).then(right)).orElse(EMPTY);
  }

  public Text then(String next) {
    return then(of(next));
  }

  public Text then(Text next) {
    return new Text(Stream.concat(spans.stream(), next.spans.stream()).toList());
  }

  public boolean isEmpty() {
    return spans.isEmpty();
  }

  /** The characters without their styles. */
  public String plain() {
    return spans.stream().map(Span::text).collect(Collectors.joining());
  }

  /** Control characters become spaces. */
  Text printable() {
    return new Text(
        spans.stream()
            .map(each -> withText(each, ControlCharacters.toSpaces(each.text())))
            .toList());
  }

  Text stripTrailing() {
    return slice(0, plain().stripTrailing().length());
  }

  int length() {
    return plain().length();
  }

  Text indented(int spaces) {
    return of(" ".repeat(spaces)).then(this);
  }

  /**
   * Wraps the text into at least one line. Control characters become spaces, and no line ends with
   * a space.
   */
  List<Text> wrapped(int width, int hangingIndent) {
    Text shown = printable();
    String plain = shown.plain();
    List<Text> lines = new ArrayList<>();
    int end = 0;
    for (String line : LineWrap.lines(plain, width, hangingIndent)) {
      int indent = lines.isEmpty() ? 0 : hangingIndent;
      int start = plain.indexOf(line.substring(indent), end);
      end = start + line.length() - indent;
      lines.add(shown.slice(start, end).indented(indent));
    }
    return lines;
  }

  /** The part between two indexes of {@link #plain()}. */
  private Text slice(int from, int to) {
    List<Span> slice = new ArrayList<>();
    int offset = 0;
    for (Span each : spans) {
      int start = Math.max(0, from - offset);
      int end = Math.min(each.text().length(), to - offset);
      if (start < end) {
        slice.add(withText(each, each.text().substring(start, end)));
      }
      offset += each.text().length();
    }
    return new Text(slice);
  }

  private static Span withText(Span span, String text) {
    return new Span(text, span.tone(), span.isCode(), span.target());
  }
}
