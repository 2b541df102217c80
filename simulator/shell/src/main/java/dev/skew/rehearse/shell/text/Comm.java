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
      int order =
          i == left.size() ? 1 : j == right.size() ? -1 : left.get(i).compareTo(right.get(j));
      int column = order < 0 ? 1 : order > 0 ? 2 : 3;
      if (!args.has("-" + column)) {
        long tabs = IntStream.range(1, column).filter(each -> !args.has("-" + each)).count();
        io.println("\t".repeat((int) tabs) + (order > 0 ? right.get(j) : left.get(i)));
      }
      i += order <= 0 ? 1 : 0;
      j += order >= 0 ? 1 : 0;
    }
    if (!left.equals(right) && !(isSorted(left) && isSorted(right))) {
      io.fail(1, "input is not in sorted order");
    }
  }

  private static boolean isSorted(List<String> lines) {
    return lines.stream().sorted().toList().equals(lines);
  }
}
