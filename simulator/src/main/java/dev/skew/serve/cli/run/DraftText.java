package dev.skew.serve.cli.run;

import dev.skew.kernel.text.JsonObject;
import dev.skew.rehearse.incident.Row;
import dev.skew.rehearse.incident.Timeline;
import dev.skew.rehearse.incident.draft.Draft;
import dev.skew.serve.cli.console.Console;
import dev.skew.serve.cli.console.Console.Paint;
import dev.skew.serve.result.DisplayText;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/** Reports what a draft suggests and assumes. */
record DraftText(Console console) {

  private static final int MAX_STEPS = 50;

  /** Names no fault, because the reader may be the trainee. */
  void drill(Path file) {
    line("Wrote " + file + ". Its timeline gives the cause away, so trainees should not open it.");
    line(
        "Score a response with: skew drill "
            + DisplayText.quoted(file.toString())
            + " --script FILE");
  }

  void scenario(Path file, Timeline timeline, Draft draft) {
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
    line("");
    int extra = draft.commandsWithoutRow().size();
    line(
        "Wrote %s: %s with commands, %s%s."
            .formatted(
                file,
                DisplayText.count(commands.size(), "row"),
                DisplayText.count(timeline.rows().size() - commands.size(), "annotation"),
                extra == 0
                    ? ""
                    : ", " + DisplayText.count(extra, "command") + " from the metrics alone"));
    line("Review the suggestions, then: skew run " + DisplayText.quoted(file.toString()));
  }

  static void json(JsonObject json, Path file, Timeline timeline, Draft draft) {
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
