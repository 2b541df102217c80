package dev.skew.setup.read;

import dev.skew.kernel.text.YamlValue;
import dev.skew.rehearse.init.SourceLine;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds the place in the user's files from which a line of a rendered text comes. */
final class RenderedLines {
  /** What Helm writes above each document: the name of the chart, and the path in it. */
  private static final Pattern TEMPLATE = Pattern.compile("# Source: [^/]+/(.+)");

  private record Found(SourceLine line, int nameLength) {}

  private final SourceFile.Rendered rendered;
  private final List<YamlValue> objects;
  private final List<String> lines;

  /** The problems of the originals are of no interest, so they are parsed apart. */
  private final Documents originals = new Documents();

  /** Takes the documents of the text. */
  RenderedLines(SourceFile.Rendered rendered, List<YamlValue> objects) {
    this.rendered = rendered;
    this.objects = objects;
    this.lines = rendered.text().lines().toList();
  }

  /** If no file has the text of the line, only the template or the kustomization is named. */
  SourceLine locate(int line) {
    Optional<SourceFile> template = templateAt(line);
    List<SourceFile> files = Stream.concat(template.stream(), rendered.origins().stream()).toList();
    SourceLine unknown = new SourceLine(files.isEmpty() ? rendered.name() : files.get(0).path(), 0);
    Optional<YamlValue> object =
        objects.stream().filter(each -> each.line() <= line).reduce((earlier, later) -> later);
    if (object.isEmpty() || line > lines.size()) {
      return unknown;
    }
    Optional<YamlValue> value = valueAt(object.get(), line);
    Stream<String> asVariable =
        value.stream()
            .filter(each -> !each.textAt("value").isEmpty())
            .map(each -> each.textAt("name") + ":" + each.textAt("value"));
    return value
        .flatMap(each -> copyOf(each, object.get()))
        .or(
            () ->
                Stream.concat(asVariable, Stream.of(lines.get(line - 1)))
                    .flatMap(text -> onlyLineWith(text, files).stream())
                    .findFirst())
        .orElse(unknown);
  }

  private Optional<SourceFile> templateAt(int line) {
    return lines.stream()
        .limit(line)
        .map(TEMPLATE::matcher)
        .filter(Matcher::matches)
        .reduce((earlier, later) -> later)
        .flatMap(
            comment ->
                rendered.origins().stream()
                    .findFirst()
                    .map(chart -> chart.filesAt(comment.group(1)).get("")));
  }

  /** The outermost value that starts on a line. */
  private static Optional<YamlValue> valueAt(YamlValue parent, int line) {
    return childrenOf(parent)
        .filter(each -> each.line() <= line)
        .max(Comparator.comparingInt(YamlValue::line))
        .flatMap(each -> each.line() == line ? Optional.of(each) : valueAt(each, line));
  }

  private static Stream<YamlValue> childrenOf(YamlValue value) {
    return Stream.concat(value.peekEntries().values().stream(), value.itemsAt().stream());
  }

  /**
   * The same value at the same place of the same object, whose name may have got a prefix or a
   * suffix. A later file, such as a patch, outranks an earlier one.
   */
  private Optional<SourceLine> copyOf(YamlValue value, YamlValue object) {
    List<Found> found = new ArrayList<>();
    for (SourceFile file : rendered.origins()) {
      for (YamlValue original : originals.objects(List.of(file))) {
        String name = original.textAt("metadata", "name");
        if (original.textAt("kind").equals(object.textAt("kind"))
            && object.textAt("metadata", "name").contains(name)) {
          valuesAt(original, placeOf(value))
              .filter(each -> isSame(value, each, /* isOutermost= */ true))
              .findFirst()
              .ifPresent(
                  each ->
                      found.add(
                          0, new Found(new SourceLine(file.path(), each.line()), name.length())));
        }
      }
    }
    return found.stream().max(Comparator.comparingInt(Found::nameLength)).map(Found::line);
  }

  /** Its path without the positions in lists, which patches change. */
  private static String placeOf(YamlValue value) {
    return value.path().replaceAll("\\[\\d+]", "[]");
  }

  private static Stream<YamlValue> valuesAt(YamlValue parent, String place) {
    return childrenOf(parent)
        .filter(each -> place.startsWith(placeOf(each)))
        .flatMap(each -> placeOf(each).equals(place) ? Stream.of(each) : valuesAt(each, place));
  }

  /** Names below the outermost value refer to other objects, and change with them. */
  private static boolean isSame(YamlValue value, YamlValue original, boolean isOutermost) {
    if (value.isScalar() || original.isScalar()) {
      return value.isScalar() && original.isScalar() && value.textAt().equals(original.textAt());
    }
    Map<String, YamlValue> entries = value.peekEntries();
    List<YamlValue> items = value.itemsAt();
    return entries.keySet().equals(original.peekEntries().keySet())
        && items.size() == original.itemsAt().size()
        && IntStream.range(0, items.size())
            .allMatch(i -> isSame(items.get(i), original.itemsAt().get(i), false))
        && original.peekEntries().entrySet().stream()
            .allMatch(
                each ->
                    (!isOutermost && each.getKey().equals("name"))
                        ? value.textAt("name").contains(each.getValue().textAt())
                        : isSame(
                            Objects.requireNonNull(entries.get(each.getKey())),
                            each.getValue(),
                            /* isOutermost= */ false));
  }

  /** A text that several lines have, or that is only a key, shows no place. */
  private static Optional<SourceLine> onlyLineWith(String text, List<SourceFile> files) {
    String wanted = plain(text);
    List<SourceLine> found = new ArrayList<>();
    for (SourceFile file : files) {
      List<String> all = file.text().lines().toList();
      IntStream.range(0, all.size())
          .filter(i -> plain(all.get(i)).equals(wanted))
          .forEach(i -> found.add(new SourceLine(file.path(), i + 1)));
    }
    boolean isUnique = found.stream().distinct().count() == 1 && !wanted.endsWith(":");
    return isUnique ? Optional.of(found.get(0)) : Optional.empty();
  }

  /** Normalizes a line, so that {@code KEY: "value"} and {@code - KEY=value} are equal. */
  private static String plain(String line) {
    return line.replaceAll("[\\s\"']", "").replaceFirst("^-", "").replace('=', ':');
  }
}
