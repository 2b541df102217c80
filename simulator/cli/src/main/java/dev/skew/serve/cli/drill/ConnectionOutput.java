package dev.skew.serve.cli.drill;

import dev.skew.kernel.text.ControlCharacters;
import dev.skew.kernel.text.JsonObject;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.runs.result.DisplayText;
import dev.skew.serve.cli.connect.Forwarder;
import dev.skew.serve.cli.connect.ToolFiles;
import dev.skew.serve.cli.console.Console;
import dev.skew.serve.cli.server.RemoteSandbox;
import dev.skew.serve.cli.terminal.LineEditor;
import dev.skew.training.live.Training.Debrief;
import dev.skew.training.progress.Briefing;
import dev.skew.training.progress.Notice;
import java.util.Optional;

/**
 * What {@code skew connect} prints: text for a person, or one JSON event per line for a program.
 */
sealed interface ConnectionOutput {

  String CLAIM =
      "echo '{\"line\": \"claim CAUSE COMPONENT\"}' | kubectl create --raw /skew/shell -f -";

  /**
   * What the user needs to start.
   *
   * @param context the name of the context in the kubeconfig
   * @param clock explains how time passes
   */
  record Welcome(
      ToolFiles files,
      Forwarder forwarder,
      String context,
      Briefing briefing,
      String clock,
      boolean hasManifests,
      boolean isDrill) {}

  /** Whether the user types into a line editor. */
  boolean isInteractive();

  void connected(Welcome welcome);

  void answer(ShellAnswer answer);

  void notice(Notice notice);

  void scored(Debrief debrief, RemoteSandbox sandbox);

  record Text(Console console) implements ConnectionOutput {
    @Override
    public boolean isInteractive() {
      return LineEditor.isAvailable(console);
    }

    @Override
    public void connected(Welcome welcome) {
      if (!welcome.briefing().title().isEmpty()) {
        console.println(welcome.briefing().plainText());
      }
      console.printf("In the terminal for your tools:%n%n  export");
      welcome
          .files()
          .environment()
          .forEach((k, v) -> console.printf(" %s=%s", k, DisplayText.quoted(v)));
      console.println();
      for (String api : Forwarder.MONITORING) {
        console.printf("  export %S_URL=%s%n", api, welcome.forwarder().monitoringUrl(api));
      }
      console.paragraph(
          welcome.hasManifests()
              ? "The team's manifests are in " + welcome.files().manifests()
              : "This system has no manifests. Reach its machines from the drill's shell.");
      console.println("Your own Prometheus can scrape it with " + welcome.files().scrapeConfig());
      if (isInteractive()) {
        console.println(
            "This terminal is the drill's shell, and shows pages. Type 'help' for more.");
      }
      if (welcome.isDrill()) {
        console.println(
            isInteractive()
                ? "Submit your diagnosis here with 'claim'."
                : "Send a claim, or any other line, to the drill's shell:\n\n  " + CLAIM);
      }
      console.paragraph(welcome.clock());
    }

    @Override
    public void answer(ShellAnswer answer) {
      console.print(answer);
    }

    @Override
    public void notice(Notice notice) {
      console.println(ControlCharacters.toSpaces(notice.line()));
    }

    @Override
    public void scored(Debrief debrief, RemoteSandbox sandbox) {
      console.println();
      console.print(CourseDocuments.score(debrief, Optional.empty()));
      if (!debrief.drill().name().isEmpty()) {
        console.paragraph(
            "To repeat this incident, use %s --seed %d"
                .formatted(ControlCharacters.toSpaces(debrief.drill().name()), debrief.seed()));
      }
    }
  }

  record Events(Console console) implements ConnectionOutput {
    @Override
    public boolean isInteractive() {
      return false;
    }

    @Override
    public void connected(Welcome welcome) {
      event("connected", json -> describe(json, welcome));
    }

    private static void describe(JsonObject json, Welcome welcome) {
      json.put("context", welcome.context())
          .put("manifests", welcome.files().manifests().toString())
          .put("scrapeConfig", welcome.files().scrapeConfig().toString());
      Forwarder.MONITORING.forEach(api -> json.put(api, welcome.forwarder().monitoringUrl(api)));
      welcome.briefing().writeTo(json.put("clock", welcome.clock()).put("claim", CLAIM));
      welcome.files().environment().forEach(json.putObject("environment")::put);
    }

    @Override
    public void answer(ShellAnswer answer) {
      event(
          "output",
          json ->
              json.put("out", answer.out())
                  .put("err", answer.err())
                  .put("exitCode", answer.exitCode()));
    }

    @Override
    public void notice(Notice notice) {
      event(notice.kind() == Notice.Kind.MESSAGE ? "message" : "notice", notice::writeTo);
    }

    @Override
    public void scored(Debrief debrief, RemoteSandbox sandbox) {
      String score = sandbox.text("/drill/score").strip();
      event("score", json -> json.put("debrief", debrief.explanation()).putRaw("score", score));
    }

    private void event(String kind, JsonObject.Fields fields) {
      console.printJson(json -> fields.writeTo(json.put("event", kind)));
    }
  }
}
