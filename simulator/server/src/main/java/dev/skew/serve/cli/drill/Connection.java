package dev.skew.serve.cli.drill;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.kernel.text.JsonObject;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.runs.input.BadInputException;
import dev.skew.runs.result.DisplayText;
import dev.skew.serve.cli.connect.Forwarder;
import dev.skew.serve.cli.connect.LoopbackCertificate;
import dev.skew.serve.cli.connect.ToolFiles;
import dev.skew.serve.cli.console.Console;
import dev.skew.serve.cli.console.ExitCode;
import dev.skew.serve.cli.server.RemoteSandbox;
import dev.skew.serve.cli.terminal.LineEditor;
import dev.skew.training.live.Training.Debrief;
import dev.skew.training.progress.Briefing;
import dev.skew.training.progress.Notice;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Serves a sandbox to real clients, and is its terminal meanwhile.
 *
 * @param report where to write the debrief
 */
record Connection(
    Console console,
    boolean isJson,
    ToolFiles files,
    LoopbackCertificate certificate,
    Optional<DebriefFile> report) {

  private static final Duration POLL = Duration.ofMillis(250);
  private static final String CLAIM =
      "echo '{\"line\": \"claim CAUSE COMPONENT\"}' | kubectl create --raw /skew/shell -f -";

  /** Joins a sandbox that others may use too, so leaving does not end it. */
  int join(RemoteSandbox sandbox) throws IOException {
    String clock =
        sandbox.get("").path("state").asText().equals("paused")
            ? "The clock is paused. In a stepped drill, each change advances it; otherwise the trainer does."
            : "The clock is running.";
    Debrief debrief = serve(sandbox, "", clock, false, "The sandbox stays on the server.");
    return debrief == null || debrief.passes() ? ExitCode.MET : ExitCode.FAILED;
  }

  /**
   * Plays a self-paced drill.
   *
   * @param scenario its name; empty for a drill of a course
   * @return null if the user leaves before the end
   */
  @Nullable Debrief play(
      RemoteSandbox sandbox, String scenario, @Nullable String step, String earlyExitMessage)
      throws IOException {
    String clock =
        step == null
            ? "The clock is running. 'wait' skips to the page, and 'finish' to the score."
            : "The clock is paused, and reads are free. Each change and each tool in the drill's shell costs "
                + step
                + ".\n'sleep 30' lets time pass, 'wait' skips to the page, and 'finish' to the score.";
    return serve(sandbox, scenario, clock, true, earlyExitMessage);
  }

  private @Nullable Debrief serve(
      RemoteSandbox sandbox, String scenario, String clock, boolean isSolo, String earlyExitMessage)
      throws IOException {
    JsonNode state = sandbox.get("");
    boolean isDrill = state.path("drill").asBoolean();
    Briefing briefing = Briefing.read(sandbox.get("/drill").path("course"));
    // A role that must not know the name gets the title, if there is one.
    String name =
        Stream.of(briefing.name(), scenario, briefing.title(), state.path("id").asText())
            .filter(each -> !each.isEmpty())
            .findFirst()
            .orElse("");
    String manifests = sandbox.textIfPresent("/kubernetes/manifests").orElse("");
    RemoteShell shell = new RemoteShell(sandbox);
    try (Forwarder forwarder = new Forwarder(sandbox, certificate)) {
      String context = files.write(name, manifests, forwarder, certificate);
      console.clearLive();
      if (isJson) {
        event("connected", json -> describe(json, forwarder, context, briefing, clock));
      } else {
        introduce(forwarder, briefing, !manifests.isEmpty(), isDrill);
        console.paragraph(clock);
      }
      if (isInteractive()) {
        LineEditor.run(isSolo ? new SoloSession(shell) : shell, console);
      } else {
        follow(shell, isDrill);
      }
      if (isDrill && shell.hasEnded()) {
        return debrief(sandbox);
      }
      console.err().println(earlyExitMessage);
      return null;
    }
  }

  private boolean isInteractive() {
    return !isJson && LineEditor.isAvailable(console);
  }

  private void describe(
      JsonObject json, Forwarder forwarder, String context, Briefing briefing, String clock) {
    json.put("context", context).put("manifests", files.manifests().toString());
    Forwarder.MONITORING.forEach(api -> json.put(api, forwarder.monitoringUrl(api)));
    briefing.writeTo(json.put("clock", clock).put("claim", CLAIM));
    files.environment().forEach(json.putObject("environment")::put);
  }

  private void introduce(
      Forwarder forwarder, Briefing briefing, boolean hasCluster, boolean isDrill) {
    if (!briefing.title().isEmpty()) {
      console.println(briefing.plainText());
    }
    console.printf("In the terminal for your tools:%n%n  export");
    files.environment().forEach((k, v) -> console.printf(" %s=%s", k, DisplayText.quoted(v)));
    console.println();
    for (String api : Forwarder.MONITORING) {
      console.printf("  export %S_URL=%s%n", api, forwarder.monitoringUrl(api));
    }
    console.paragraph(
        hasCluster
            ? "The team's manifests are in " + files.manifests()
            : "This system has no Kubernetes API. Reach its machines from the drill's shell.");
    if (isInteractive()) {
      console.println("This terminal is the drill's shell, and shows pages. Type 'help' for more.");
    }
    if (isDrill) {
      console.println(
          isInteractive()
              ? "Submit your diagnosis here with 'claim'."
              : "Send a claim, or any other line, to the drill's shell:\n\n  " + CLAIM);
    }
  }

  /** Prints notices and runs piped lines. The end of the input does not end the connection. */
  private void follow(RemoteShell shell, boolean isDrill) {
    Queue<String> lines = new ConcurrentLinkedQueue<>();
    // A background job that reads from its terminal is suspended.
    if (!console.isInteractive()) {
      Thread reader = new Thread(() -> read(lines, shell.prompt()), "skew-input");
      reader.setDaemon(true);
      reader.start();
    }
    while (!shell.hasExited() && !(isDrill && shell.hasEnded())) {
      String line = lines.poll();
      if (line == null) {
        LockSupport.parkNanos(POLL.toNanos());
      } else {
        print(shell.type(line));
      }
      shell.poll().forEach(this::print);
    }
  }

  private void read(Queue<String> lines, String prompt) {
    CommandLineReader input = new CommandLineReader(console.in());
    try {
      for (String line; (line = input.nextCommand(prompt, () -> {})) != null; ) {
        lines.add(line);
      }
    } catch (IOException | BadInputException e) {
      console.warn("no longer reading commands: " + e.getMessage());
    }
  }

  private void print(ShellAnswer answer) {
    if (isJson) {
      event(
          "output",
          json ->
              json.put("out", answer.out())
                  .put("err", answer.err())
                  .put("exitCode", answer.exitCode()));
    } else {
      console.print(answer);
    }
  }

  private void print(Notice notice) {
    if (isJson) {
      event("notice", notice::writeTo);
    } else {
      console.println(Console.printable(notice.line()));
    }
  }

  private Debrief debrief(RemoteSandbox sandbox) {
    console.live("Scoring the drill...");
    Debrief debrief = RemoteTraining.debrief(sandbox);
    console.clearLive();
    if (isJson) {
      String score = sandbox.text("/drill/score").strip();
      event("score", json -> json.put("debrief", debrief.explanation()).putRaw("score", score));
    } else {
      console.println();
      new ScorePrinter(console).print(debrief);
      if (!debrief.drill().name().isEmpty()) {
        console.paragraph(
            "To repeat this incident, use %s --seed %d"
                .formatted(Console.printable(debrief.drill().name()), debrief.seed()));
      }
    }
    report.ifPresent(file -> file.download(sandbox));
    return debrief;
  }

  private void event(String kind, JsonObject.Fields fields) {
    console.printJson(json -> fields.writeTo(json.put("event", kind)));
  }
}
