package dev.skew.rehearse.shell.text;

import dev.skew.rehearse.shell.Arguments;
import dev.skew.rehearse.shell.OptionException;
import dev.skew.rehearse.shell.Options;
import dev.skew.rehearse.shell.ToolSpec;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** {@code tr}. */
final class Tr {

  static final ToolSpec TOOL =
      Invocation.tool(
          "tr",
          "translate, squeeze or delete characters",
          "tr [-cdst] SET1 [SET2]\n",
          Options.gnu("tr")
              .flags("-c -C --complement", "-d --delete", "-s --squeeze-repeats")
              .flags("-t --truncate-set1")
              .stopAtOperand(),
          Tr::run);

  private static final Pattern ITEM =
      Pattern.compile(
          "\\[:(?<class>\\w+):]|(?<repeat>\\[(?:\\\\?.\\*\\d*|=.=)])"
              + "|(?<from>\\\\[0-7]{1,3}|\\\\?.)(?:-(?<to>\\\\[0-7]{1,3}|\\\\?.))?",
          Pattern.DOTALL);

  private static final List<String> CLASSES =
      List.of(
          "alnum alpha blank cntrl digit graph lower print punct space upper xdigit".split(" "));

  private Tr() {}

  private static void run(Invocation io, Arguments args) throws OptionException {
    boolean deletes = args.has("-d");
    boolean squeezes = args.has("-s");
    int count = args.operands().size();
    if (count < (deletes == squeezes ? 2 : 1)) {
      throw args.error("missing operand");
    }
    int maxOperands = deletes && !squeezes ? 1 : 2;
    if (count > maxOperands) {
      throw args.error("extra operand '" + args.operand(maxOperands) + "'");
    }
    String listed = expand(args.operand(0), args);
    String first = args.has("-c") ? ascii(c -> listed.indexOf(c) < 0) : listed;
    String second = expand(args.operand(1), args);
    boolean translates = !deletes && count == 2;
    if (translates && args.has("-t")) {
      first = first.substring(0, Math.min(first.length(), second.length()));
    } else if (translates && second.isEmpty()) {
      throw args.error("when not truncating set1, string2 must be non-empty");
    }
    boolean isComplement = args.has("-c");
    String lastSet = count == 2 ? second : first;
    String squeezed = squeezes ? lastSet : "";
    String input = io.read("-");
    io.budget().scan((long) input.length() * (first.length() + squeezed.length()) / 64);
    StringBuilder out = new StringBuilder();
    for (int i = 0; i < input.length(); i++) {
      char c = input.charAt(i);
      boolean isBeyond = isComplement && c > 127 && listed.indexOf(c) < 0 && !first.isEmpty();
      int index = isBeyond ? first.length() : first.lastIndexOf(c);
      if (index >= 0 && translates) {
        c = second.charAt(Math.min(index, second.length() - 1));
      }
      boolean isRepeat = !out.isEmpty() && out.charAt(out.length() - 1) == c;
      if (!(deletes && index >= 0) && !(isRepeat && squeezed.indexOf(c) >= 0)) {
        out.append(c);
      }
    }
    io.print(out.toString());
  }

  private static String expand(String set, Arguments args) throws OptionException {
    StringBuilder all = new StringBuilder();
    Matcher item = ITEM.matcher(set);
    while (item.find()) {
      if (item.group("repeat") != null) {
        throw ToolException.unsupported(item.group());
      }
      if (item.group("class") != null) {
        if (!CLASSES.contains(item.group("class"))) {
          throw args.error("invalid character class '" + item.group("class") + "'");
        }
        var members = com.google.re2j.Pattern.compile("[" + item.group() + "]");
        all.append(ascii(c -> members.matches(Character.toString(c))));
        continue;
      }
      int from = character(item.group("from"));
      int to = item.group("to") == null ? from : character(item.group("to"));
      if (to < from) {
        throw args.error(
            "range-endpoints of '" + item.group() + "' are in reverse collating sequence order");
      }
      IntStream.rangeClosed(from, to).forEach(all::appendCodePoint);
      Budget.requireLength(all.length());
    }
    return all.toString();
  }

  private static int character(String text) {
    String expanded = Escapes.expand(text);
    return expanded.codePointBefore(expanded.length());
  }

  private static String ascii(IntPredicate isMember) {
    return IntStream.range(0, 128)
        .filter(isMember)
        .mapToObj(Character::toString)
        .collect(Collectors.joining());
  }
}
