package dev.skew.rehearse.shell.text;

import dev.skew.rehearse.shell.Arguments;
import dev.skew.rehearse.shell.OptionException;
import dev.skew.rehearse.shell.Options;
import dev.skew.rehearse.shell.ToolSpec;
import java.util.List;
import java.util.stream.IntStream;

/** {@code comm}. */
final class Comm {

  static final ToolSpec TOOL =
      Invocation.tool(
          "comm",
          "compare two sorted files",
          "comm [-1] [-2] [-3] FILE FILE\n",
          Options.gnu("comm").flags("-1", "-2", "-3"),
          Comm::run);

  private static final int ONLY_LEFT = 1;
  private static final int ONLY_RIGHT = 2;
  private static final int BOTH = 3;

  private Comm() {}

  private static void run(Invocation io, Arguments args) throws OptionException {
    if (args.operands().size() != 2) {
      throw args.error("expected two files");
    }
    List<String> left = Lines.of(io.read(args.operand(0)));
    List<String> right = Lines.of(io.read(args.operand(1)));
    int i = 0;
    int j = 0;
    while (i < left.size() || j < right.size()) {
      if (j == right.size() || (i < left.size() && left.get(i).compareTo(right.get(j)) < 0)) {
        print(io, args, ONLY_LEFT, left.get(i++));
      } else if (i == left.size() || left.get(i).compareTo(right.get(j)) > 0) {
        print(io, args, ONLY_RIGHT, right.get(j++));
      } else {
        print(io, args, BOTH, left.get(i++));
        j++;
      }
    }
    if (!left.equals(right) && !(isSorted(left) && isSorted(right))) {
      io.fail(1, "input is not in sorted order");
    }
  }

  /** Prints a line in its column, unless the option with that column's number suppresses it. */
  private static void print(Invocation io, Arguments args, int column, String line) {
    if (!args.has("-" + column)) {
      long tabs = IntStream.range(1, column).filter(each -> !args.has("-" + each)).count();
      io.println("\t".repeat((int) tabs) + line);
    }
  }

  private static boolean isSorted(List<String> lines) {
    return lines.stream().sorted().toList().equals(lines);
  }
}
