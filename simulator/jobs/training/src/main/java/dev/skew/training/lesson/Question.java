package dev.skew.training.lesson;

import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.PromqlResult;
import java.util.List;

/** What a step asks the learner. */
public sealed interface Question {

  String text();

  /** The answers that are right in a run at present; none if the run cannot tell. */
  List<String> answers(LessonRun run);

  default List<Choice> choices() {
    return List.of();
  }

  /**
   * One statement to choose.
   *
   * @param letter what the learner types for it
   * @param why the reason why it is right or wrong
   */
  record Choice(String letter, String text, boolean isRight, String why) {}

  /** A choice among several statements, such as a prediction. */
  record MultipleChoice(String text, List<Choice> choices) implements Question {
    @Override
    public List<String> answers(LessonRun run) {
      return choices.stream().filter(Choice::isRight).map(Choice::letter).toList();
    }
  }

  /** A question whose answers the lesson lists. */
  record Fixed(String text, List<String> accepted) implements Question {
    @Override
    public List<String> answers(LessonRun run) {
      return accepted;
    }
  }

  /** A question about the value that a server has for a key. */
  record Stored(String text, String node, String key) implements Question {
    @Override
    public List<String> answers(LessonRun run) {
      return run.values(node, key);
    }
  }

  /**
   * A question about the state of the system. Each series of the query gives a right answer.
   *
   * @param label the label that holds the answer; empty for the rounded value
   */
  record Measured(String text, Expr query, String label) implements Question {
    @Override
    public List<String> answers(LessonRun run) {
      return run.samples(query).stream()
          .map(this::answerIn)
          .filter(each -> !each.isEmpty())
          .toList();
    }

    private String answerIn(PromqlResult.Sample sample) {
      if (!label.isEmpty()) {
        return sample.labels().get(label);
      }
      return Double.isFinite(sample.value()) ? String.valueOf(Math.round(sample.value())) : "";
    }
  }
}
