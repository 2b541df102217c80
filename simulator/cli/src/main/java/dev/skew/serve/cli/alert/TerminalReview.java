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
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Asks about episodes on standard error, which leaves standard output to the report. */
final class TerminalReview {

  private static final String PROMPT = "r real, e early warning, n noise, s skip, b back, q quit";

  private enum Reply {
    REAL("r", Mark.REAL),
    EARLY_WARNING("e", Mark.EARLY_WARNING),
    NOISE("n", Mark.NOISE),
    SKIP("s", Mark.UNDECIDED),
    BACK("b", Mark.UNDECIDED),
    QUIT("q", Mark.UNDECIDED);

    private final String letter;
    private final Mark mark;

    Reply(String letter, Mark mark) {
      this.letter = letter;
      this.mark = mark;
    }

    /** A reply is its letter or its name, and an empty line accepts the guess. */
    static Optional<Reply> of(String line, Optional<Mark> guess) {
      String typed = line.strip().toLowerCase(Locale.ROOT).replace('-', ' ');
      return Stream.of(values())
          .filter(
              each ->
                  typed.isEmpty()
                      ? guess.equals(Optional.of(each.mark))
                      : (typed.equals(each.letter) || typed.equals(each.words())))
          .findFirst();
    }

    private String words() {
      return name().toLowerCase(Locale.ROOT).replace('_', ' ');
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
    // One element for each question that is done; it is empty if the question was skipped.
    Deque<Optional<AnswerFile.Change>> done = new ArrayDeque<>();
    while (done.size() < questions.size()) {
      Question question = questions.get(done.size());
      show(question, "Question %d of %d".formatted(done.size() + 1, questions.size()));
      Reply reply = readReply(question.guess());
      if (reply == Reply.QUIT) {
        break;
      }
      if (reply == Reply.BACK) {
        goBack(done);
      } else {
        done.push(
            Optional.ofNullable(question.answers().get(reply.mark))
                .map(answers -> file.append(question.description(), answers)));
      }
    }
    int saved = (int) done.stream().filter(Optional::isPresent).count();
    console.note(questions.isEmpty() ? "no episode needs an answer" : summary(saved));
    return file.answers();
  }

  private void goBack(Deque<Optional<AnswerFile.Change>> done) {
    if (done.isEmpty()) {
      print("This is the first question.");
    } else if (done.element().map(file::undo).orElse(true)) {
      done.pop();
    } else {
      print(file.path() + " has changed since the last answer; correct that answer there.");
    }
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
                position,
                question.rule().name(),
                Sentences.count(question.pages(), "notification")));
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

  private Reply readReply(Optional<Mark> guess) {
    String offer = Reply.of("", guess).map(each -> " [Enter: " + each.words() + "]").orElse("");
    while (true) {
      console.err().print(PROMPT + offer + ": ");
      Optional<String> line = readLine();
      if (line.isEmpty() || !console.isInteractive()) {
        console.err().println(ControlCharacters.toSpaces(line.orElse("")));
      }
      Optional<Reply> reply =
          line.isEmpty() ? Optional.of(Reply.QUIT) : Reply.of(line.get(), guess);
      if (reply.isPresent()) {
        return reply.get();
      }
      // The further lines of a pipe would otherwise answer the wrong questions.
      if (!console.isInteractive()) {
        throw new BadInputException(
            "--review: expected one of r, e, n, s, b and q on each line of the input; earlier answers are saved");
      }
      print("Type one of these letters or words, and press Enter.");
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
