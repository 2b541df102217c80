package dev.skew.serve.cli.terminal;

import dev.skew.rehearse.shell.interpreter.Completion;
import dev.skew.training.live.Session;
import java.util.ArrayList;
import java.util.List;
import org.jline.reader.Candidate;
import org.jline.reader.Completer;
import org.jline.reader.CompletingParsedLine;
import org.jline.reader.EOFError;
import org.jline.reader.LineReader;
import org.jline.reader.ParsedLine;
import org.jline.reader.Parser;

/** Detects incomplete commands for JLine and completes the word before the cursor. */
record CommandParser(Session session) implements Parser, Completer {

  @Override
  public ParsedLine parse(String line, int cursor, ParseContext context) {
    if (context == ParseContext.ACCEPT_LINE && isUnfinished(line)) {
      throw new EOFError(-1, -1, "incomplete command", "");
    }
    Completion completions =
        context == ParseContext.COMPLETE
            ? session.complete(line, cursor)
            : new Completion(cursor, List.of());
    return new Word(line, cursor, completions);
  }

  private boolean isUnfinished(String text) {
    List<String> commands = commands(session, text);
    return session.isUnfinished(commands.get(commands.size() - 1));
  }

  /** Splits pasted text into the commands that typing it line by line would have run. */
  static List<String> commands(Session session, String text) {
    List<String> commands = new ArrayList<>();
    boolean continues = false;
    for (String line : text.split("\r\n|\r|\n", -1)) {
      String command = continues ? commands.remove(commands.size() - 1) + "\n" + line : line;
      commands.add(command);
      continues = session.isUnfinished(command);
    }
    return commands;
  }

  @Override
  public void complete(LineReader reader, ParsedLine line, List<Candidate> candidates) {
    for (String each : ((Word) line).completions().candidates()) {
      boolean endsWord = !each.endsWith("/") && !each.endsWith("=");
      candidates.add(new Candidate(each, each, null, null, null, null, endsWord));
    }
  }

  /** The word before the cursor, with the boundaries that the shell gives it. */
  private record Word(String line, int cursor, Completion completions)
      implements CompletingParsedLine {

    @Override
    public String word() {
      return line.substring(completions.start(), cursor);
    }

    @Override
    public int wordCursor() {
      return word().length();
    }

    @Override
    public int wordIndex() {
      return 0;
    }

    @Override
    public List<String> words() {
      return List.of(word());
    }

    @Override
    public CharSequence escape(CharSequence candidate, boolean complete) {
      return candidate;
    }

    @Override
    public int rawWordCursor() {
      return wordCursor();
    }

    @Override
    public int rawWordLength() {
      return wordCursor();
    }
  }
}
