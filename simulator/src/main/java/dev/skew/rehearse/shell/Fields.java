package dev.skew.rehearse.shell;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import dev.skew.rehearse.shell.Flags.UnknownFlagException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Parts of lines: {@code cut -d, -f1}, and of {@code awk} what people type into a pipe. */
final class Fields {

  private static final Pattern RANGE = Pattern.compile("(\\d{1,4})(-(\\d{1,4})?)?");

  private static final String FIELD = "\\$(?:NF|\\d{1,4})";

  private static final Pattern PROGRAM =
      Pattern.compile(
          "(?:/(.*)/\\s*)?\\{\\s*print\\s*(" + FIELD + "(?:\\s*,\\s*" + FIELD + ")*)?\\s*;?\\s*}");

  private Fields() {}

  static Turn cut(Call call) {
    try {
      Flags flags = Flags.read(call.words(), Set.of("d", "f"), Set.of());
      String delimiter = flags.get("\t", "d");
      List<Matcher> ranges =
          Arrays.stream(flags.get("", "f").split(",", -1)).map(RANGE::matcher).toList();
      if (delimiter.length() == 1 && ranges.stream().allMatch(Matcher::matches)) {
        return each(call, line -> kept(line, delimiter, ranges));
      }
    } catch (UnknownFlagException e) {
      return Turn.fail(1, "cut: " + e.getMessage());
    }
    return Turn.fail(1, "cut: only -d CHARACTER and -f FIELDS are supported, as in cut -d, -f1,3-");
  }

  /** A line without the delimiter is kept whole. */
  private static String kept(String line, String delimiter, List<Matcher> ranges) {
    String[] fields = line.split(Pattern.quote(delimiter), -1);
    if (fields.length == 1) {
      return line;
    }
    List<String> kept = new ArrayList<>();
    for (int i = 0; i < fields.length; i++) {
      int number = i + 1;
      if (ranges.stream().anyMatch(range -> isWithin(number, range))) {
        kept.add(fields[i]);
      }
    }
    return String.join(delimiter, kept);
  }

  private static boolean isWithin(int number, Matcher range) {
    int first = Integer.parseInt(range.group(1));
    if (range.group(2) == null) {
      return number == first;
    }
    return number >= first
        && (range.group(3) == null || number <= Integer.parseInt(range.group(3)));
  }

  static Turn awk(Call call) {
    try {
      Flags flags = Flags.read(call.words(), Set.of("F"), Set.of());
      Matcher program = PROGRAM.matcher(flags.word(0).strip());
      if (program.matches()) {
        return printed(call, program, flags.get("\\s+", "F"));
      }
    } catch (UnknownFlagException | PatternSyntaxException e) {
      return Turn.fail(2, "awk: " + e.getMessage());
    }
    return Turn.fail(
        2,
        "awk: only this form is supported: awk [-F SEPARATOR] '[/PATTERN/] {print $1," + " $NF}'");
  }

  private static Turn printed(Call call, Matcher program, String separator) {
    @Nullable String pattern = program.group(1);
    var wanted = Pattern.compile(pattern == null ? "" : pattern);
    var between = Pattern.compile(separator.length() == 1 ? Pattern.quote(separator) : separator);
    String fields = Objects.requireNonNullElse(program.group(2), "$0");
    return each(
        call,
        line ->
            wanted.matcher(line).find()
                ? Arrays.stream(fields.split("\\s*,\\s*"))
                    .map(field -> field(line, field.substring(1), between))
                    .collect(Collectors.joining(" "))
                : null);
  }

  private static String field(String line, String name, Pattern between) {
    String[] fields = between.split(line.strip(), -1);
    int number = name.equals("NF") ? fields.length : Integer.parseInt(name);
    if (number == 0) {
      return line;
    }
    return number <= fields.length ? fields[number - 1] : "";
  }

  /** Every line changed, without those that come to null. */
  private static Turn each(Call call, Function<String, @Nullable String> change) {
    return Turn.print(
        call.input()
            .lines()
            .map(change)
            .filter(Objects::nonNull)
            .collect(Collectors.joining("\n")));
  }
}
