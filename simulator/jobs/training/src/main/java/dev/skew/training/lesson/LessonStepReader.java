package dev.skew.training.lesson;

import dev.skew.kernel.text.YamlValue;
import dev.skew.rehearse.catalog.Catalog;
import dev.skew.rehearse.catalog.EntryKind;
import dev.skew.rehearse.runbook.Condition;
import dev.skew.world.fault.spi.FaultTypes;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Parses one step of a lesson file. */
final class LessonStepReader {

  /** The dashboards of the web UI besides those in Grafana's format. */
  private static final List<String> RATED_DASHBOARDS = List.of("services", "slo", "truth", "time");

  /** For {@code truth}, {@code time} and {@code services}, the web UI opens that dashboard. */
  private static final List<String> VIEWS =
      List.of(
          "cluster", "timeline", "truth", "time", "explore", "alerts", "dashboards", "services");

  private static final List<String> LETTERS = List.of("a", "b", "c", "d", "e", "f");

  private LessonStepReader() {}

  static LessonStep read(YamlValue step) {
    LessonFields fields =
        LessonFields.of(
            step,
            "title",
            "text",
            "view",
            "dashboard",
            "run",
            "explain",
            "done",
            "ask",
            "choices",
            "answer",
            "then");
    Goal goal = goal(fields);
    String run =
        goal.needsAction()
            ? fields.required("run", "the command for a learner who asks for it")
            : fields.text("run");
    return new LessonStep(
        fields.required("title", "a few words"),
        fields.required("text", "what the learner should know and do"),
        view(fields),
        run,
        run.isEmpty() ? "" : fields.text("explain"),
        goal,
        question(fields),
        fields.text("then"));
  }

  private static String view(LessonFields fields) {
    String view = fields.text("view");
    if (!view.isEmpty() && !VIEWS.contains(view)) {
      fields.reject("view", "must be one of " + String.join(", ", VIEWS));
    }
    return fields.get("dashboard").isPresent() ? dashboard(fields, view) : view;
  }

  /** The address of the dashboard that a step names. */
  private static String dashboard(LessonFields fields, String view) {
    String name = fields.text("dashboard");
    List<String> names =
        Stream.concat(
                RATED_DASHBOARDS.stream(), Catalog.bundled().names(EntryKind.DASHBOARD).stream())
            .toList();
    if (!names.contains(name)) {
      fields.reject("dashboard", "must be one of " + String.join(", ", names));
    } else if (!view.isEmpty() && !view.equals("dashboards")) {
      fields.reject("dashboard", "opens the view dashboards, so the step cannot name another view");
    }
    return "dashboards?dashboard=" + name;
  }

  private static Goal goal(LessonFields step) {
    String run = step.text("run");
    Optional<YamlValue> done = step.get("done");
    if (done.isPresent()) {
      return goal(done.get(), run);
    }
    if (step.get("ask").isPresent()) {
      return Goal.NONE;
    }
    if (run.isEmpty()) {
      step.map().reject("requires run, done or ask; otherwise it would pass by itself");
      return Goal.NONE;
    }
    return Goal.of(run);
  }

  private static Goal goal(YamlValue done, String run) {
    LessonFields fields = LessonFields.of(done, "typed", "printed", "did", "promql");
    String did = fields.text("did").replaceAll("\\s+", " ");
    boolean isChaos = startsCommand(did);
    boolean isPartOfRun =
        !did.isEmpty()
            && !did.startsWith("chaos")
            && run.lines().anyMatch(line -> Goal.contains(line, did));
    if (!did.isEmpty() && !isChaos && !isPartOfRun) {
      fields.reject(
          "did",
          "must be a part of a command in run, or the start of a chaos command, such as chaos network partition");
    }
    Goal goal =
        new Goal(
            fields.text("typed"),
            fields.text("printed"),
            did.isEmpty() || isPartOfRun
                ? Optional.empty()
                : Optional.of(new Condition.Performed(did)),
            isPartOfRun ? Optional.of(new Goal.Derived(did, did)) : Optional.empty(),
            fields.query("promql"));
    if (!goal.needsAction() && fields.get("promql").isEmpty()) {
      done.reject("requires typed, printed, did or promql");
    }
    return goal;
  }

  /** Whether the words before any flags are a command, or a group of commands. */
  private static boolean startsCommand(String action) {
    String words = action.split(" --", 2)[0] + " ";
    return FaultTypes.verbs().stream().anyMatch(verb -> (verb.call() + " ").startsWith(words));
  }

  private static Optional<Question> question(LessonFields fields) {
    if (Stream.of("ask", "choices", "answer").allMatch(key -> fields.get(key).isEmpty())) {
      return Optional.empty();
    }
    String text = fields.required("ask", "the question");
    Optional<YamlValue> answer = fields.get("answer");
    if (answer.isPresent() == fields.get("choices").isPresent()) {
      fields.reject("ask", "requires either choices or answer");
      return Optional.empty();
    }
    if (answer.isEmpty()) {
      return Optional.of(new Question.MultipleChoice(text, choices(fields)));
    }
    return answer.get().isMap()
        ? measured(text, answer.get())
        : Optional.of(fixed(text, answer.get()));
  }

  private static Optional<Question> measured(String text, YamlValue answer) {
    LessonFields fields = LessonFields.of(answer, "promql", "label", "node", "key");
    if (fields.get("node").isPresent() || fields.get("key").isPresent()) {
      if (fields.get("promql").isPresent() || fields.get("label").isPresent()) {
        answer.reject("requires either promql, or node and key");
      }
      return Optional.of(
          new Question.Stored(
              text,
              fields.required("node", "the server whose value is the answer"),
              fields.required("key", "the key whose value is the answer")));
    }
    fields.required("promql", "a query whose result is the answer");
    return fields
        .query("promql")
        .map(query -> new Question.Measured(text, query, fields.text("label")));
  }

  private static Question fixed(String text, YamlValue answer) {
    List<String> accepted =
        (answer.isList() ? answer.items() : List.of(answer)).stream().map(YamlValue::text).toList();
    if (accepted.isEmpty() || accepted.stream().map(Answers::canonical).anyMatch(String::isEmpty)) {
      answer.reject("must be a text, or a list of texts that are all right");
    }
    return new Question.Fixed(text, accepted);
  }

  private static List<Question.Choice> choices(LessonFields fields) {
    List<YamlValue> items = fields.items("choices");
    List<Question.Choice> choices =
        IntStream.range(0, Math.min(items.size(), LETTERS.size()))
            .mapToObj(index -> choice(LETTERS.get(index), items.get(index)))
            .toList();
    if (items.size() > LETTERS.size()
        || choices.stream().map(Question.Choice::isRight).distinct().count() < 2) {
      fields.reject(
          "choices",
          "must list at most %d choices, with a right one and a wrong one"
              .formatted(LETTERS.size()));
    }
    return choices;
  }

  private static Question.Choice choice(String letter, YamlValue item) {
    LessonFields fields = LessonFields.of(item, "right", "wrong", "why");
    boolean isRight = fields.get("right").isPresent();
    if (isRight == fields.get("wrong").isPresent()) {
      item.reject("requires either right or wrong: the text of the choice");
    }
    return new Question.Choice(
        letter,
        fields.text(isRight ? "right" : "wrong"),
        isRight,
        fields.required("why", "the reason why it is right or wrong"));
  }
}
