package dev.skew.rehearse.shell.interpreter;

import static java.util.stream.Collectors.joining;

import dev.skew.rehearse.shell.Call;
import dev.skew.rehearse.shell.FileException;
import dev.skew.rehearse.shell.Jump;
import dev.skew.rehearse.shell.VirtualFile;
import dev.skew.rehearse.shell.WorkMeter;
import dev.skew.rehearse.shell.syntax.Braces;
import dev.skew.rehearse.shell.syntax.Command;
import dev.skew.rehearse.shell.syntax.Glob;
import dev.skew.rehearse.shell.syntax.Redirect;
import dev.skew.rehearse.shell.syntax.SyntaxException;
import dev.skew.rehearse.shell.syntax.Word;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Turns words into arguments: braces, substitutions, field splitting and globs, in that order. */
final class Expander {

  /** Process substitutions rotate through this many names. */
  private static final int PIPE_NAMES = 50;

  private final Context context;
  private long characters;

  Expander(Context context) {
    this.context = context;
  }

  /** The arguments that words expand to. */
  Task<List<String>> fields(List<Word> words) {
    return Task.flat(
        words, word -> Task.flat(braces(word), each -> pieces(each).map(this::arguments)));
  }

  /** Expands a word to a single string, as in an assignment. */
  Task<String> text(Word word) {
    return pieces(word).map(Expander::joined);
  }

  /** A word as a pattern, in which only unquoted characters are special. */
  Task<String> pattern(Word word) {
    return pieces(word)
        .map(pieces -> pieces.stream().map(WordFragment::pattern).collect(joining()));
  }

  Task<Long> number(Word expression) {
    return text(expression).map(text -> Assignments.calculate(context, text));
  }

  Task<List<WordFragment>> pieces(Word word) {
    return Task.flat(word.parts(), part -> part(part).map(this::counted));
  }

  private List<WordFragment> counted(List<WordFragment> pieces) {
    long length = pieces.stream().mapToLong(piece -> piece.text().length() + 1L).sum();
    characters += length;
    if (characters > WorkMeter.MAX_CHARACTERS) {
      throw Jump.limit("the command is too long after expansion; the limit is 4 MB");
    }
    context.job().spendOn(length + 20L * pieces.size());
    return pieces;
  }

  private List<Word> braces(Word word) {
    try {
      List<Word> words = Braces.expand(word);
      context.job().spend(words.size() / 10);
      return words;
    } catch (SyntaxException e) {
      throw Jump.abort(String.valueOf(e.getMessage()));
    }
  }

  private Task<List<WordFragment>> part(Word.Part part) {
    if (part instanceof Word.Literal literal) {
      WordFragment.Kind kind =
          literal.isQuoted() ? WordFragment.Kind.QUOTED : WordFragment.Kind.LITERAL;
      return Task.of(List.of(new WordFragment(literal.text(), kind)));
    }
    if (part instanceof Word.Parameter parameter) {
      return new Parameters(context, this, parameter).expand();
    }
    if (part instanceof Word.Calculation calculation) {
      return number(calculation.expression())
          .map(value -> List.of(WordFragment.of(String.valueOf(value), /* isQuoted= */ true)));
    }
    if (part instanceof Word.Substitution substitution) {
      return output(substitution.command())
          .map(text -> List.of(WordFragment.of(withoutLineEnds(text), substitution.isQuoted())));
    }
    return output(((Word.ProcessSubstitution) part).command())
        .map(text -> List.of(WordFragment.of(pipe(text), /* isQuoted= */ true)));
  }

  private Task<String> output(Command command) {
    Sink.Buffer buffer = new Sink.Buffer();
    return context
        .writing(buffer)
        .subshell(
            inner -> {
              inner.state().options.remove("errexit");
              return Interpreter.run(inner, readingFile(command));
            })
        .peek(status -> context.state().substitutionStatus = status)
        .map(status -> buffer.text());
  }

  /** {@code $(< file)} is {@code $(cat < file)}. */
  private static Command readingFile(Command command) {
    if (command instanceof Command.Sequence sequence
        && sequence.commands().size() == 1
        && sequence.commands().get(0) instanceof Command.Simple simple
        && simple.words().isEmpty()
        && simple.assignments().isEmpty()
        && simple.redirects().get(0).kind() == Redirect.Kind.READ) {
      return new Command.Simple(List.of(), List.of(Word.of("cat")), List.of(), simple.redirects());
    }
    return command;
  }

  private String pipe(String text) {
    String path = "/dev/fd/" + (63 - context.job().cleanups.size() % PIPE_NAMES);
    try {
      context.job().cleanups.add(context.job().session.storePipe(context.call(), path, text));
    } catch (FileException e) {
      throw Jump.abort("bash: cannot make pipe for process substitution: " + e.getMessage());
    }

    return path;
  }

  private static String withoutLineEnds(String text) {
    int end = text.length();
    while (end > 0 && text.charAt(end - 1) == '\n') {
      end--;
    }
    return text.substring(0, end);
  }

  private List<String> arguments(List<WordFragment> pieces) {
    List<String> arguments = new ArrayList<>();
    for (List<WordFragment> field :
        WordFragment.split(pieces, context.variables().value("IFS", " \t\n"))) {
      String pattern = field.stream().map(WordFragment::pattern).collect(joining());
      context.job().spendOn(4L * pattern.length());
      boolean isGlob =
          !context.state().options.contains("noglob") && new Glob(pattern).hasWildcards();
      List<String> paths = isGlob ? paths(pattern) : List.of();
      arguments.addAll(paths.isEmpty() ? List.of(joined(field)) : paths);
    }
    context.job().spend(arguments.size() / 100);
    return arguments;
  }

  /** The files that match a pattern, by name. */
  private List<String> paths(String pattern) {
    Call call = context.call();
    List<String> paths = List.of("");
    String[] components = pattern.split("/", -1);
    for (int i = 0; i < components.length; i++) {
      Glob glob = new Glob(components[i]);
      String separator = i < components.length - 1 ? "/" : "";
      context.job().spend(paths.size());
      paths =
          paths.stream()
              .flatMap(path -> names(call, path, glob).map(name -> path + name + separator))
              .toList();
    }
    return paths.stream().filter(path -> context.files().find(call, path).isPresent()).toList();
  }

  private Stream<String> names(Call call, String directory, Glob glob) {
    if (!glob.hasWildcards()) {
      return Stream.of(glob.text());
    }
    try {
      return context.files().list(call, directory + ".").stream()
          .map(VirtualFile::name)
          .filter(
              name -> (!name.startsWith(".") || glob.text().startsWith(".")) && glob.matches(name));
    } catch (FileException e) {
      return Stream.of();
    }
  }

  private static String joined(List<WordFragment> pieces) {
    return pieces.stream().map(WordFragment::text).collect(joining());
  }
}
