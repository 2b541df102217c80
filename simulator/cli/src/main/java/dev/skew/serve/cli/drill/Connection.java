package dev.skew.serve.cli.drill;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.runs.input.BadInputException;
import dev.skew.serve.cli.connect.Forwarder;
import dev.skew.serve.cli.connect.LoopbackCertificate;
import dev.skew.serve.cli.connect.ToolFiles;
import dev.skew.serve.cli.console.Console;
import dev.skew.serve.cli.console.ExitCode;
import dev.skew.serve.cli.server.RemoteSandbox;
import dev.skew.serve.cli.terminal.LineEditor;
import dev.skew.training.live.Training.Debrief;
import dev.skew.training.progress.Briefing;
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
    ConnectionOutput output,
    ToolFiles files,
    LoopbackCertificate certificate,
    Optional<DebriefFile> report) {

  private static final Duration POLL = Duration.ofMillis(250);

  private enum Mode {
    /** The user has started the drill, and ends it by leaving the shell. */
    SOLO,
    /** The sandbox continues without the user. */
    JOINED
  }

  /** Joins a sandbox that others may use too, so leaving does not end it. */
  int join(RemoteSandbox sandbox) throws IOException {
    String clock =
        sandbox.get("").path("state").asText().equals("paused")
            ? "The clock is paused. In a stepped drill, each change advances it; otherwise the trainer does."
            : "The clock is running.";
    Debrief debrief =
        serve(sandbox, Optional.empty(), clock, Mode.JOINED, "The sandbox stays on the server.");
    return debrief == null || debrief.passes() ? ExitCode.MET : ExitCode.FAILED;
  }

  /**
   * Plays a self-paced drill.
   *
   * @param scenario its name; empty for a drill of a course
   * @return null if the user leaves before the end
   */
  @Nullable Debrief play(
      RemoteSandbox sandbox,
      Optional<String> scenario,
      @Nullable String step,
      String earlyExitMessage)
      throws IOException {
    String clock =
        step == null
            ? "The clock is running. 'wait' skips to the page, and 'finish' to the score."
            : "The clock is paused, and reads are free. Each change and each tool in the drill's shell costs "
                + step
                + ".\n'sleep 30' lets time pass, 'wait' skips to the page, and 'finish' to the score.";
    return serve(sandbox, scenario, clock, Mode.SOLO, earlyExitMessage);
  }

  private @Nullable Debrief serve(
      RemoteSandbox sandbox,
      Optional<String> scenario,
      String clock,
      Mode mode,
      String earlyExitMessage)
      throws IOException {
    JsonNode state = sandbox.get("");
    boolean isDrill = state.path("drill").asBoolean();
    Briefing briefing = Briefing.read(sandbox.get("/drill").path("course"));
    // A role that must not know the name gets the title, if there is one.
    String name =
        Stream.of(briefing.name(), scenario.orElse(""), briefing.title(), state.path("id").asText())
            .filter(each -> !each.isEmpty())
            .findFirst()
            .orElse("");
    String manifests = sandbox.textIfPresent("/kubernetes/manifests").orElse("");
    RemoteShell shell = new RemoteShell(sandbox);
    try (Forwarder forwarder = new Forwarder(sandbox, certificate)) {
      String context = files.write(name, manifests, forwarder, certificate);
      files.writeScrapeConfig(forwarder.scrapeConfiguration(state.path("id").asText()));
      console.clearLive();
      output.connected(
          new ConnectionOutput.Welcome(
              files, forwarder, context, briefing, clock, !manifests.isEmpty(), isDrill));
      if (output.isInteractive()) {
        LineEditor.run(mode == Mode.SOLO ? new SoloSession(shell) : shell, console);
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
        output.answer(shell.type(line));
      }
      shell.poll().forEach(output::notice);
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

  private Debrief debrief(RemoteSandbox sandbox) {
    console.live("Scoring the drill...");
    Debrief debrief = RemoteTraining.debrief(sandbox);
    console.clearLive();
    output.scored(debrief, sandbox);
    report.ifPresent(file -> file.download(sandbox));
    return debrief;
  }
}
