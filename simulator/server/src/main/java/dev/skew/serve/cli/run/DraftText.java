package dev.skew.serve.cli.run;

import dev.skew.kernel.text.JsonObject;
import dev.skew.rehearse.incident.Row;
import dev.skew.rehearse.incident.Timeline;
import dev.skew.rehearse.incident.draft.Draft;
import dev.skew.rehearse.incident.draft.ReplayKind;
import dev.skew.rehearse.incident.fit.CauseTrials.Trial;
import dev.skew.rehearse.incident.impact.FactSummary;
import dev.skew.rehearse.incident.impact.Topic;
import dev.skew.rehearse.meter.Sentences;
import dev.skew.runs.result.DisplayText;
import dev.skew.serve.cli.console.Console;
import dev.skew.serve.cli.console.Console.Paint;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/** Reports what a draft suggests and assumes. */
record DraftText(Console console) {

  private static final int MAX_STEPS = 50;

  /** Without {@code --causes}, only the likeliest are shown. */
  private static final int PROPOSED_CAUSES = 5;

  /** The causes that were tried, and whether the user asked for all others too. */
  record Causes(List<Trial> trials, boolean listsAll) {
    List<Draft.Proposal> untried(Draft draft) {
      boolean isOpen = draft.questions().stream().anyMatch(each -> each.topic() == Topic.CAUSE);
      return !isOpen && !listsAll
          ? List.of()
          : draft.causes().stream()
              .skip(trials.size())
              .limit(listsAll ? Long.MAX_VALUE : PROPOSED_CAUSES)
              .toList();
    }
  }

  void trials(List<Trial> trials) {
    for (int i = 0; i < trials.size(); i++) {
      Trial each = trials.get(i);
      line(
          "  %s%s: %s"
              .formatted(
                  trials.size() == 1 ? "" : (i + 1) + ". ", each.cause(), each.description()));
      line("     %s (%s)".formatted(each.summary(), each.result()));
    }
  }

  private void causes(Draft draft, Causes causes) {
    List<Draft.Proposal> untried = causes.untried(draft);
    if (!causes.trials().isEmpty()) {
      console.paragraph(console.paint(Paint.STRONG, "Causes that were tried"));
      trials(causes.trials());
    }
    if (!untried.isEmpty()) {
      console.paragraph(
          console.paint(Paint.STRONG, "Possible causes")
              + (causes.listsAll() ? "" : " (--causes tries them, and lists all)"));
      untried.forEach(
          each ->
              line(
                  "  %-28s %-12s %s".formatted(each.name(), each.component(), each.description())));
      line("  For another component, add a hyphen and its name.");
    }
  }

  /** Names no fault, because the reader may be the trainee. */
  void drill(Path file) {
    line("Wrote " + file + ". Its timeline gives the cause away, so trainees should not open it.");
    line(
        "Score a response with: skew drill "
            + DisplayText.quoted(file.toString())
            + " --script FILE");
  }

  void scenario(Path file, Timeline timeline, Draft draft, Causes causes) {
    impact(draft);
    List<Draft.Step> commands = withCommand(draft);
    for (Draft.Step step : commands.subList(0, Math.min(commands.size(), MAX_STEPS))) {
      Row row = timeline.rows().get(step.row());
      String message = row.message().lines().findFirst().orElse("");
      line("%-7s %s:%d  %s".formatted(Draft.entryId(step.row()), row.file(), row.line(), message));
      line("        %-9s %s".formatted(origin(step), step.command()));
      if (!step.reason().isEmpty()) {
        line("        %-9s %s".formatted("", step.reason()));
      }
    }
    if (commands.size() > MAX_STEPS) {
      line((commands.size() - MAX_STEPS) + " more rows have commands; see the file.");
    }
    if (!draft.warnings().isEmpty()) {
      console.println(
          (commands.isEmpty() ? "" : "\n") + console.paint(Paint.STRONG, "Assumptions"));
      draft.warnings().forEach(warning -> line("  - " + warning));
    }
    questions(draft);
    causes(draft, causes);
    line("");
    int extra = draft.commandsWithoutRow().size();
    line(
        "Wrote %s: %s, %s with commands, %s%s."
            .formatted(
                file,
                draft.kind() == ReplayKind.NONE
                    ? "no fault"
                    : "a " + draft.kind().label() + " replay",
                Sentences.count(commands.size(), "row"),
                Sentences.count(timeline.rows().size() - commands.size(), "annotation"),
                extra == 0
                    ? ""
                    : ", " + Sentences.count(extra, "command") + " from the metrics alone"));
    line(
        draft.kind() == ReplayKind.NONE
            ? "It does not reproduce the incident, so its run fails."
            : "Review the assumptions, then: skew run " + DisplayText.quoted(file.toString()));
  }

  private void impact(Draft draft) {
    List<FactSummary> known =
        draft.facts().stream().filter(each -> !each.value().isEmpty()).toList();
    if (known.isEmpty()) {
      return;
    }
    console.println(console.paint(Paint.STRONG, "Impact"));
    for (FactSummary fact : known) {
      line("  %-9s %s (%s)".formatted(fact.topic().label(), fact.value(), fact.status().label()));
      if (!fact.place().isEmpty()) {
        line("  %-9s %s  %s".formatted("", fact.place(), fact.sentence()));
      }
    }
    draft.impactCommand().ifPresent(command -> line("  %-9s %s".formatted("replay", command)));
    line("");
  }

  private void questions(Draft draft) {
    if (!draft.questions().isEmpty()) {
      console.paragraph(console.paint(Paint.STRONG, "Questions"));
    }
    for (FactSummary fact : draft.questions()) {
      Topic topic = fact.topic();
      line(
          "  - %s Give %s: %s."
              .formatted(topic.question(), ImpactOptions.flag(topic), topic.form()));
    }
  }

  static void json(JsonObject json, Path file, Timeline timeline, Draft draft, Causes causes) {
    json.put("file", file.toString());
    json.putObjects(
        "steps",
        withCommand(draft),
        (out, step) ->
            out.put("id", Draft.entryId(step.row()))
                .put("file", timeline.rows().get(step.row()).file())
                .put("line", timeline.rows().get(step.row()).line())
                .put("command", step.command())
                .put("origin", origin(step))
                .put("reason", step.reason())
                .put("action", step.isAction()));
    json.put("replay", draft.kind().label());
    json.putUnlessEmpty("impactCommand", draft.impactCommand().orElse(""));
    json.putObjects(
        "facts",
        draft.facts(),
        (out, fact) ->
            out.put("topic", fact.topic().label())
                .put("value", fact.value())
                .put("status", fact.status().label())
                .put("place", fact.place())
                .put("sentence", fact.sentence())
                .put("doubt", fact.doubt()));
    json.put(
        "questions",
        draft.questions().stream().map(each -> ImpactOptions.flag(each.topic())).toList());
    json.putObjects(
        "trials",
        causes.trials(),
        (out, each) ->
            out.put("cause", each.cause())
                .put("description", each.description())
                .put("result", each.result())
                .put("summary", each.summary()));
    json.putObjects(
        "causes",
        causes.untried(draft),
        (out, each) ->
            out.put("name", each.name())
                .put("description", each.description())
                .put("component", each.component())
                .put("others", each.others()));
    json.put("contradictions", draft.contradictions());
    json.put("assumptions", draft.warnings());
  }

  private static List<Draft.Step> withCommand(Draft draft) {
    return draft.steps().stream().filter(step -> !step.command().isEmpty()).toList();
  }

  private static String origin(Draft.Step step) {
    return step.origin().name().toLowerCase(Locale.ROOT);
  }

  private void line(String text) {
    console.println(Console.printable(text));
  }
}
