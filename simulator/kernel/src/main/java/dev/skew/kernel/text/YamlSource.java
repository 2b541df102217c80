package dev.skew.kernel.text;

import java.util.Arrays;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.exceptions.Mark;

/** A YAML text with an index of its positions. */
final class YamlSource {
  final String text;
  final Problems problems;
  final YamlTree.Size size;

  /** The scalar that contains the text, as in a ConfigMap; null for the text of a file. */
  final @Nullable YamlValue container;

  private final int[] lineBreaks;

  /** The code point indexes of the characters that take two chars. */
  private final int[] supplementary;

  YamlSource(String text, Problems problems, @Nullable YamlValue container) {
    this.text = text;
    this.problems = problems;
    this.container = container;
    size = container == null ? new YamlTree.Size() : container.origin.size;
    lineBreaks = IntStream.range(0, text.length()).filter(i -> text.charAt(i) == '\n').toArray();
    int[] pairs =
        IntStream.range(0, text.length())
            .filter(i -> Character.isSupplementaryCodePoint(text.codePointAt(i)))
            .toArray();
    supplementary = IntStream.range(0, pairs.length).map(i -> pairs[i] - i).toArray();
  }

  /** The parser counts code points. */
  int offset(Optional<Mark> mark) {
    int index = mark.map(Mark::getIndex).orElse(0);
    return index + countBelow(supplementary, index);
  }

  int offset(int line, int column) {
    return lineStart(Math.min(line - 1, lineBreaks.length)) + column - 1;
  }

  Problem problem(int offset, String path, String message) {
    if (container != null) {
      Problem outer = container.problem(offset, message);
      return new Problem(outer.file(), outer.line(), outer.column(), path, message);
    }
    int line = countBelow(lineBreaks, offset);
    int column = text.codePointCount(lineStart(line), offset);
    return new Problem(problems.file(), line + 1, column + 1, path, message);
  }

  private int lineStart(int line) {
    return line == 0 ? 0 : lineBreaks[line - 1] + 1;
  }

  private static int countBelow(int[] sorted, int value) {
    int found = Arrays.binarySearch(sorted, value);
    return found < 0 ? -found - 1 : found;
  }
}
