package dev.skew.alerts.report;

import dev.skew.kernel.text.Opening;
import dev.skew.map.coverage.Failure;
import dev.skew.map.report.FailureText;
import dev.skew.rehearse.meter.Sentences;
import dev.skew.runs.document.Items;
import dev.skew.runs.document.Limit;
import dev.skew.runs.document.Text;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * One thing to do after a tuning.
 *
 * @param count how many things of its topic it stands for
 * @param details the lines that make it clear without the rest of the report
 * @param described the failures of a map that the details put into words
 */
record Task(
    Topic topic, int count, Opening.Action action, List<Text> details, List<Failure> described) {
  /** A longer list of details is cut. */
  static final Limit DETAILS = new Limit(2);

  /** What a report counts if it leaves tasks out. */
  enum Topic {
    COMPONENT("missing call", "to add"),
    WIRING("finding", "of the audit"),
    REGRESSION("regression", "to review"),
    ROUTE("alert", "to route to a pager"),
    ADDITION("rule", "to add"),
    OWN_RULE("rule", "to write"),
    QUESTION("question", "to answer"),
    CHANGE("alert", "to change"),
    INCIDENT("recorded incident", "without a page"),
    FAULT("fault", "without a sure page"),
    DAMAGE("failure", "whose other damage notifies nobody"),
    PAGES("failure", "with needless, repeated or short-lived pages"),
    DOUBT("alert", "without a result"),
    BINDING("metric", "to confirm"),
    OTHER("further step", "to take");

    private final String noun;
    private final String rest;

    Topic(String noun, String rest) {
      this.noun = noun;
      this.rest = rest;
    }

    String counted(int count) {
      return Sentences.count(count, noun) + " " + rest;
    }
  }

  /** A task that the sections of the full report describe. */
  static Task fix(Topic topic, int count, String text) {
    return new Task(topic, count, new Opening.Action(text, "", true), List.of(), List.of());
  }

  /** A task that the report names nowhere else. */
  static Task step(String text, String command) {
    return new Task(Topic.OTHER, 1, new Opening.Action(text, command, false), List.of(), List.of());
  }

  Task with(List<Text> more) {
    List<Text> all = Stream.concat(details.stream(), more.stream()).toList();
    return new Task(topic, count, action, all, described);
  }

  /** Adds the first of some lines, and the number of the others. */
  Task withFirst(List<Text> lines) {
    return with(DETAILS.shown(lines, hidden -> Text.of("And %,d more.".formatted(hidden))));
  }

  /** Adds a sentence on each of the first failures. */
  Task describing(List<Failure> failures, FailureText words) {
    return new Task(topic, count, action, details, DETAILS.shown(failures))
        .withFirst(failures.stream().map(words::withName).toList());
  }

  Items.Item item() {
    Task whole = action.hasCommand() ? with(List.of(Text.code(action.command()))) : this;
    return new Items.Item(Text.of(action.text()), whole.details);
  }

  /** For example, {@code 2 rules to add, 1 question to answer}. */
  static List<String> counted(List<Task> tasks) {
    Map<Topic, Integer> counts = new EnumMap<>(Topic.class);
    tasks.forEach(each -> counts.merge(each.topic, each.count, Integer::sum));
    return counts.entrySet().stream().map(each -> each.getKey().counted(each.getValue())).toList();
  }
}
