package dev.skew.rehearse.shell.interpreter;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import dev.skew.rehearse.shell.Jump;
import dev.skew.rehearse.shell.VirtualFile;
import dev.skew.rehearse.shell.VirtualFiles;
import dev.skew.rehearse.shell.syntax.Command;
import dev.skew.rehearse.shell.syntax.Glob;
import dev.skew.rehearse.shell.syntax.Word;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** {@code test}, {@code [} and the comparisons of {@code [[}. */
final class Conditions {

  private static final Set<String> BINARY =
      Set.of(
          "=", "==", "!=", "<", ">", "-eq", "-ne", "-lt", "-le", "-gt", "-ge", "-nt", "-ot", "-ef");
  private static final int MAX_WORDS = 200;
  private static final int MAX_REGEX = 1_000;

  private final Context context;
  private final String name;
  private final List<String> words;
  private int position;

  private Conditions(Context context, String name, List<String> words) {
    this.context = context;
    this.name = name;
    this.words = words;
  }

  static Task<Integer> test(Context context, List<String> words) {
    return Task.of(new Conditions(context, "test", words).evaluate() ? 0 : 1);
  }

  static Task<Integer> bracket(Context context, List<String> words) {
    if (words.isEmpty() || !words.get(words.size() - 1).equals("]")) {
      throw Jump.failure(2, "bash: [: missing `]'");
    }
    return Task.of(
        new Conditions(context, "[", words.subList(0, words.size() - 1)).evaluate() ? 0 : 1);
  }

  static Task<Integer> compare(Context context, Command.Comparison comparison) {
    Expander expander = new Expander(context);
    String operator = comparison.operator();
    List<Word> operands = comparison.operands();
    Conditions conditions = new Conditions(context, "[[", List.of());
    Function<String, Task<Boolean>> rest =
        left -> {
          if (operands.size() == 1) {
            return Task.of(conditions.unary(operator, left));
          }
          return operator.contains("=")
              ? expander
                  .pattern(operands.get(1))
                  .map(pattern -> conditions.matches(left, operator, pattern))
              : expander
                  .text(operands.get(1))
                  .map(right -> conditions.binary(left, operator, right));
        };
    return Task.attempt(
        () -> expander.text(operands.get(0)).then(rest).map(isTrue -> isTrue ? 0 : 1),
        jump -> context.printError(jump.only(Jump.Kind.FAILURE).number, jump.errorText));
  }

  private boolean matches(String text, String operator, String pattern) {
    if (!operator.equals("=~")) {
      return context.job().matches(new Glob(pattern), text) != operator.equals("!=");
    }
    if (pattern.length() > MAX_REGEX || repetitions(pattern) > MAX_REGEX * 10) {
      throw error("the regular expression is too large");
    }
    try {
      Pattern compiled = Pattern.compile(pattern, Pattern.DOTALL | Pattern.LONGEST_MATCH);
      context.job().spendOnMatch(text, compiled.programSize());
      Matcher matcher = compiled.matcher(text);
      List<String> groups = new ArrayList<>();
      if (matcher.find()) {
        for (int i = 0; i <= matcher.groupCount(); i++) {
          groups.add(matcher.group(i) == null ? "" : matcher.group(i));
        }
      }
      context.variables().setArray("BASH_REMATCH", groups);
      return !groups.isEmpty();
    } catch (PatternSyntaxException e) {
      throw error("invalid regular expression `" + pattern + "': " + e.getDescription());
    }
  }

  /** The product of the counts of repeated groups, which the matcher would unroll. */
  private static double repetitions(String pattern) {
    Matcher count = Pattern.compile("\\)\\{(?:\\d*,)?(\\d+),?}").matcher(pattern);
    double product = 1;
    while (count.find()) {
      product *= Math.max(1, Double.parseDouble(count.group(1)));
    }
    return product;
  }

  private boolean evaluate() {
    if (words.size() > MAX_WORDS) {
      throw error("too many arguments");
    }
    if (words.size() == 3 && words.get(1).matches("-[ao]")) {
      boolean isLeft = !words.get(0).isEmpty();
      return isLeft == words.get(1).equals("-a") ? !words.get(2).isEmpty() : isLeft;
    }
    boolean isTrue = !words.isEmpty() && or();
    if (position < words.size()) {
      throw error(
          switch (words.size()) {
            case 2 -> words.get(0) + ": unary operator expected";
            case 3 -> words.get(1) + ": binary operator expected";
            default -> "too many arguments";
          });
    }
    return isTrue;
  }

  private boolean or() {
    boolean isTrue = and();
    while (accept("-o")) {
      isTrue |= and();
    }
    return isTrue;
  }

  private boolean and() {
    boolean isTrue = term();
    while (accept("-a")) {
      isTrue &= term();
    }
    return isTrue;
  }

  private boolean term() {
    int left = words.size() - position;
    if (left >= 3 && BINARY.contains(words.get(position + 1))) {
      position += 3;
      return binary(words.get(position - 3), words.get(position - 2), words.get(position - 1));
    }
    if (accept("!")) {
      return !term();
    }
    if (accept("(")) {
      boolean isTrue = or();
      if (position == words.size() || !words.get(position++).equals(")")) {
        throw error("`)' expected");
      }
      return isTrue;
    }
    String word = words.get(position++);
    return (left >= 2 && word.matches("-[a-zA-Z]"))
        ? unary(word, words.get(position++))
        : !word.isEmpty();
  }

  /** Consumes an operator that has an operand after it. */
  private boolean accept(String operator) {
    boolean isPresent = position + 1 < words.size() && words.get(position).equals(operator);
    position += isPresent ? 1 : 0;
    return isPresent;
  }

  private boolean unary(String operator, String operand) {
    return switch (operator) {
      case "-z" -> operand.isEmpty();
      case "-n" -> !operand.isEmpty();
      case "-v" -> isSet(Assignments.reference(operand));
      case "-o" -> context.state().options.contains(operand);
      case "-t" -> isTerminal(operand);
      case "-e", "-a", "-r", "-w" -> file(operand).isPresent();
      case "-f" ->
          file(operand)
              .filter(file -> !file.isDirectory() && !file.path().startsWith("/dev/"))
              .isPresent();
      case "-d" -> file(operand).filter(VirtualFile::isDirectory).isPresent();
      case "-s" -> file(operand).filter(file -> file.sizeBytes() > 0).isPresent();
      case "-x" -> context.files().isExecutable(context.call(), operand);
      case "-c" -> operand.equals(VirtualFiles.NULL);
      case "-L", "-h", "-p", "-S" -> false;
      default -> throw error(operator + ": this operator is not supported in Skew");
    };
  }

  private boolean isTerminal(String descriptor) {
    return switch (descriptor) {
      case "0" -> context.streams().in().isTerminal();
      case "1" -> context.streams().out().isTerminal();
      case "2" -> context.streams().err().isTerminal();
      default -> false;
    };
  }

  private boolean isSet(List<String> reference) {
    String variable = reference.get(0);
    return context
        .variables()
        .get(variable)
        .elements()
        .containsKey(Assignments.key(context, variable, reference.get(1)));
  }

  private boolean binary(String left, String operator, String right) {
    return switch (operator) {
      case "=", "==" -> left.equals(right);
      case "!=" -> !left.equals(right);
      case "<" -> left.compareTo(right) < 0;
      case ">" -> left.compareTo(right) > 0;
      case "-eq" -> integer(left) == integer(right);
      case "-ne" -> integer(left) != integer(right);
      case "-lt" -> integer(left) < integer(right);
      case "-le" -> integer(left) <= integer(right);
      case "-gt" -> integer(left) > integer(right);
      case "-ge" -> integer(left) >= integer(right);
      case "-nt" -> modified(left) > modified(right);
      case "-ot" -> modified(left) < modified(right);
      default ->
          file(left).isPresent()
              && file(left).map(VirtualFile::path).equals(file(right).map(VirtualFile::path));
    };
  }

  private long integer(String text) {
    try {
      return name.equals("[[")
          ? Assignments.calculate(context, text)
          : Long.parseLong(text.strip());
    } catch (NumberFormatException e) {
      throw error(text + ": integer expression expected");
    } catch (Jump jump) {
      throw Jump.failure(1, jump.only(Jump.Kind.ABORT).errorText);
    }
  }

  private long modified(String path) {
    return file(path).map(VirtualFile::modifiedNanos).orElse(Long.MIN_VALUE);
  }

  private Optional<VirtualFile> file(String path) {
    return context.files().find(context.call(), path);
  }

  private Jump error(String message) {
    return Jump.failure(2, "bash: " + name + ": " + message);
  }
}
