package dev.skew.rehearse.shell.syntax;

import dev.skew.rehearse.shell.syntax.Word.Literal;
import dev.skew.rehearse.shell.syntax.Word.Part;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Brace expansion: <code>{a,b}</code>, <code>{1..5}</code> and <code>{a..e..2}</code>. */
public final class Braces {

  private static final int MAX_WORDS = 20_000;
  private static final int MAX_CHARACTERS = 1_000_000;
  private static final Pattern RANGE =
      Pattern.compile(
          "(?:(-?\\d{1,17})\\.\\.(-?\\d{1,17})|([a-zA-Z])\\.\\.([a-zA-Z]))(?:\\.\\.-?(\\d{1,17}))?");

  private Braces() {}

  public static List<Word> expand(Word word) throws SyntaxException {
    if (word.parts().stream().noneMatch(part -> plain(part).contains("{"))) {
      return List.of(word);
    }
    List<Word> words = new ArrayList<>();
    Deque<List<Part>> open = new ArrayDeque<>(List.of(characters(word)));
    long size = 0;
    while (!open.isEmpty()) {
      List<Part> parts = open.pop();
      List<List<Part>> expanded = expandFirst(parts);
      if (expanded.isEmpty()) {
        words.add(new Word(parts, word.source()));
      }
      for (int i = expanded.size() - 1; i >= 0; i--) {
        open.push(expanded.get(i));
        size += expanded.get(i).size();
      }
      check(words.size() + open.size(), size);
    }
    return words;
  }

  private static List<Part> characters(Word word) {
    List<Part> characters = new ArrayList<>();
    for (Part part : word.parts()) {
      if (plain(part).isEmpty()) {
        characters.add(part);
      }
      plain(part)
          .chars()
          .forEach(c -> characters.add(new Literal(String.valueOf((char) c), false)));
    }
    return characters;
  }

  /** Expands the first valid pair of braces; empty if there is none. */
  private static List<List<Part>> expandFirst(List<Part> parts) throws SyntaxException {
    int[] closings = closings(parts);
    for (int open = 0; open < parts.size(); open++) {
      List<List<Part>> words = new ArrayList<>();
      if (closings[open] > 0) {
        for (List<Part> choice : choices(parts, open, closings)) {
          check(words.size(), (long) words.size() * (parts.size() - closings[open] + open));
          List<Part> word = new ArrayList<>(parts.subList(0, open));
          word.addAll(choice);
          word.addAll(parts.subList(closings[open] + 1, parts.size()));
          words.add(word);
        }
      }
      if (!words.isEmpty()) {
        return words;
      }
    }
    return List.of();
  }

  /** The index of the closing brace for each opening one; 0 elsewhere. */
  private static int[] closings(List<Part> parts) {
    int[] closings = new int[parts.size()];
    Deque<Integer> open = new ArrayDeque<>();
    for (int i = 0; i < parts.size(); i++) {
      if (plain(parts.get(i)).equals("{")) {
        open.push(i);
      } else if (plain(parts.get(i)).equals("}") && !open.isEmpty()) {
        closings[open.pop()] = i;
      }
    }
    return closings;
  }

  private static List<List<Part>> choices(List<Part> parts, int open, int[] closings)
      throws SyntaxException {
    List<List<Part>> choices = new ArrayList<>();
    StringBuilder text = new StringBuilder();
    int start = open + 1;
    for (int i = start; i < closings[open]; i = Math.max(i, closings[i]) + 1) {
      String character = plain(parts.get(i));
      text.append(character.isEmpty() ? "$" : character);
      if (character.equals(",")) {
        choices.add(parts.subList(start, i));
        start = i + 1;
      }
    }
    if (choices.isEmpty()) {
      return range(text.toString());
    }
    choices.add(parts.subList(start, closings[open]));
    return choices;
  }

  private static List<List<Part>> range(String text) throws SyntaxException {
    Matcher range = RANGE.matcher(text);
    if (!range.matches()) {
      return List.of();
    }
    boolean isNumeric = range.group(1) != null;
    long first = isNumeric ? Long.parseLong(range.group(1)) : range.group(3).charAt(0);
    long last = isNumeric ? Long.parseLong(range.group(2)) : range.group(4).charAt(0);
    long step = range.group(5) == null ? 1 : Math.max(1, Long.parseLong(range.group(5)));
    boolean isPadded =
        isNumeric && (range.group(1).matches("-?0\\d+") || range.group(2).matches("-?0\\d+"));
    String format =
        isPadded ? "%0" + Math.max(range.group(1).length(), range.group(2).length()) + "d" : "%d";
    long count = Math.abs(last - first) / step + 1;
    check(count, 0);
    List<List<Part>> choices = new ArrayList<>();
    for (long i = 0; i < count; i++) {
      long value = first + i * (first <= last ? step : -step);
      String item =
          isNumeric ? String.format(Locale.ROOT, format, value) : String.valueOf((char) value);
      choices.add(List.of(new Literal(item, /* isQuoted= */ false)));
    }
    return choices;
  }

  private static void check(long words, long characters) throws SyntaxException {
    if (words > MAX_WORDS || characters > MAX_CHARACTERS) {
      throw SyntaxException.refused(
          "brace expansion is limited to " + MAX_WORDS + " words and 1 MB");
    }
  }

  private static String plain(Part part) {
    return part instanceof Literal literal && !literal.isQuoted() ? literal.text() : "";
  }
}
