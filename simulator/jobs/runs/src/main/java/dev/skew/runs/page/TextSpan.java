package dev.skew.runs.page;

import java.util.ArrayList;
import java.util.List;

/** A part of a paragraph: plain text, or code between backticks. */
public record TextSpan(String text, boolean isCode) {

  /** An unmatched backtick is plain text. */
  public static List<TextSpan> of(String paragraph) {
    List<TextSpan> spans = new ArrayList<>();
    String[] parts = paragraph.split("`", -1);
    for (int i = 0; i < parts.length; i++) {
      boolean isOpened = i % 2 == 1;
      boolean isClosed = i < parts.length - 1;
      spans.add(
          new TextSpan(isOpened && !isClosed ? "`" + parts[i] : parts[i], isOpened && isClosed));
    }
    return spans.stream().filter(each -> !each.text().isEmpty()).toList();
  }
}
