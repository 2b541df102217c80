package dev.skew.rehearse.jepsen;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A value in Extensible Data Notation (github.com/edn-format/edn), as one line of text. */
record Edn(String text) {

  static final Edn NIL = new Edn("nil");
  static final Edn FALSE = new Edn("false");

  /** An entry of a map, whose key is a keyword. */
  record Field(String keyword, Edn value) {}

  static Edn number(long value) {
    return new Edn(Long.toString(value));
  }

  /** A keyword is not escaped, so its name must not come from a user. */
  static Edn keyword(String name) {
    return new Edn(":" + name);
  }

  /** The result is ASCII, so it does not depend on the encoding that a reader assumes. */
  static Edn string(String value) {
    StringBuilder quoted = new StringBuilder("\"");
    for (int i = 0; i < value.length(); i++) {
      char each = value.charAt(i);
      switch (each) {
        case '"', '\\' -> quoted.append('\\').append(each);
        case '\n' -> quoted.append("\\n");
        case '\r' -> quoted.append("\\r");
        case '\t' -> quoted.append("\\t");
        default -> appendAsAscii(quoted, each);
      }
    }
    return new Edn(quoted.append('"').toString());
  }

  private static void appendAsAscii(StringBuilder text, char character) {
    if (character >= ' ' && character <= '~') {
      text.append(character);
    } else {
      text.append("\\u%04x".formatted((int) character));
    }
  }

  static Edn vector(Edn... elements) {
    return joined("[", Arrays.stream(elements), "]");
  }

  /** A reader rejects a set with a duplicate, so each string is written once. */
  static Edn setOf(List<String> strings) {
    return joined("#{", strings.stream().distinct().map(Edn::string), "}");
  }

  static Edn map(List<Field> fields) {
    return new Edn(
        fields.stream()
            .map(each -> ":" + each.keyword() + " " + each.value().text())
            .collect(Collectors.joining(", ", "{", "}")));
  }

  private static Edn joined(String open, Stream<Edn> elements, String close) {
    return new Edn(elements.map(Edn::text).collect(Collectors.joining(" ", open, close)));
  }
}
