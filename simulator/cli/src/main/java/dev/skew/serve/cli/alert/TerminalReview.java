package dev.skew.serve.cli.alert;

import dev.skew.history.episode.Answer;
import dev.skew.history.episode.Mark;
import dev.skew.history.episode.Question;
import dev.skew.history.review.AnswerFile;
import dev.skew.history.review.TextChart;
import dev.skew.kernel.text.ControlCharacters;
import dev.skew.kernel.text.LineWrap;
import dev.skew.rehearse.meter.Sentences;
import dev.skew.runs.input.BadInputException;
import dev.skew.serve.cli.console.Console;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Asks about undecided episodes on standard error, which leaves standard output to the report. */
final class TerminalReview {

  private static final String PROMPT = "r real, e early warning, n noise, s skip, q quit: ";

  private enum Reply {
    REAL("r", Mark.REAL),
    EARLY_WARNING("e", Mark.EARLY_WARNING),
    NOISE("n", Mark.NOISE),
    SKIP("s", Mark.UNDECIDED),
    QUIT("q", Mark.UNDECIDED);

    private final String letter;
    private final Mark mark;

    Reply(String letter, Mark mark) {
      this.letter = letter;
      this.mark = mark;
    }

    static Optional<Reply> of(String line) {
      String typed = line.strip().toLowerCase(Locale.ROOT);
      return Stream.of(values()).filter(each -> each.letter.equals(typed)).findFirst();
    }
  }

  private final AnswerFile file;
  private final Console console;
  private final BufferedReader input;

  TerminalReview(AnswerFile file, Console console) {
    this.file = file;
    this.console = console;
    this.input = new BufferedReader(new InputStreamReader(console.in(), StandardCharsets.UTF_8));
  }

  /** Saves each answer at once, and returns all that the file then has. */
  List<Answer> ask(List<Question> questions) {
    console.clearLive();
    int saved = 0;
    for (int i = 0; i < questions.size(); i++) {
      Question question = questions.get(i);
      show(question, "Question %d of %d".formatted(i + 1, questions.size()));
      Reply reply = readReply();
      if (reply == Reply.QUIT) {
        break;
      }
      if (reply != Reply.SKIP) {
        file.append(
            question.description(), Objects.requireNonNull(question.answers().get(reply.mark)));
        saved++;
      }
    }
    console.note(questions.isEmpty() ? "no episode is undecided" : summary(saved));
    return file.answers();
  }

  private String summary(int saved) {
    return saved == 0
        ? "no answer was given"
        : "saved %s in %s; commit it with the rules"
            .formatted(Sentences.count(saved, "answer"), file.path());
  }

  private void show(Question question, String position) {
    console.err().println();
    print(
        "%s: %s, %s"
            .formatted(
                position, question.rule().name(), Sentences.count(question.pages(), "page")));
    print(question.description());
    question.pagerTitles().forEach(title -> print("In the pager: " + title));
    List<String> chart = TextChart.lines(question.example());
    if (!chart.isEmpty()) {
      String series = question.example().series();
      console.err().println();
      print(question.example().title() + (series.equals("{}") ? "" : " on " + series));
      chart.forEach(console.err()::println);
    }
    console.err().println();
  }

  private void print(String text) {
    LineWrap.lines(ControlCharacters.toSpaces(text), LineWrap.width(console.columns()), 2)
        .forEach(console.err()::println);
  }

  private Reply readReply() {
    while (true) {
      console.err().print(PROMPT);
      Optional<String> line = readLine();
      if (line.isEmpty() || !console.isInteractive()) {
        console.err().println(ControlCharacters.toSpaces(line.orElse("")));
      }
      Optional<Reply> reply = line.isEmpty() ? Optional.of(Reply.QUIT) : Reply.of(line.get());
      if (reply.isPresent()) {
        return reply.get();
      }
      // The further lines of a pipe would otherwise answer the wrong questions.
      if (!console.isInteractive()) {
        throw new BadInputException(
            "--review: expected one of r, e, n, s and q on each line of the input; earlier answers are saved");
      }
    }
  }

  private Optional<String> readLine() {
    try {
      return Optional.ofNullable(input.readLine());
    } catch (IOException e) {
      throw new BadInputException("--review: cannot read standard input: " + e.getMessage());
    }
  }
}
