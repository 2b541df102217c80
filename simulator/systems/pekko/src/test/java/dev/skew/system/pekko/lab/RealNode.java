package dev.skew.system.pekko.lab;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.skew.kernel.SimTime;
import dev.skew.system.pekko.process.NodeSpec;
import dev.skew.testkit.Poll;
import java.io.IOException;
import java.io.Writer;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** The process of one real node, and its output. */
final class RealNode implements AutoCloseable {

  private record Output(long atNanos, String text) {}

  private final int number;
  private final Process process;
  private final Queue<Output> output = new ConcurrentLinkedQueue<>();

  private RealNode(int number, Process process) {
    this.number = number;
    this.process = process;
  }

  static RealNode launch(int number, List<String> command) throws IOException {
    RealNode node =
        new RealNode(number, new ProcessBuilder(command).redirectErrorStream(true).start());
    Thread reader = new Thread(node::readOutput, "pekko-lab-node-" + number);
    reader.setDaemon(true);
    reader.start();
    return node;
  }

  private void readOutput() {
    try {
      process.inputReader(UTF_8).lines().forEach(this::note);
    } finally {
      note(TrialLog.ENDED);
    }
  }

  /** Adds a line to its output. */
  void note(String text) {
    output.add(new Output(System.nanoTime(), text));
  }

  /** Joins node 0, and returns once it is up. */
  void join() throws IOException {
    awaitLine(NodeMain.STARTED);
    Writer input = process.outputWriter(UTF_8);
    input.write("pekko://app@%s:%d\n".formatted(LabNetwork.addressOf(0), NodeSpec.PORT));
    input.flush();
    awaitLine(NodeMain.UP);
  }

  void awaitLine(String text) throws IOException {
    Poll.until(() -> hasLine(text) || hasLine(TrialLog.ENDED));
    if (!hasLine(text)) {
      List<String> lines = output.stream().map(Output::text).toList();
      throw new IOException("node " + number + " has ended:\n" + String.join("\n", lines));
    }
  }

  private boolean hasLine(String text) {
    return output.stream().anyMatch(line -> line.text().equals(text));
  }

  void signal(String name) throws IOException {
    LabNetwork.run(List.of("kill", "-" + name, Long.toString(process.pid())));
  }

  List<TrialLog.Line> lines(long faultNanos) {
    return output.stream()
        .map(
            line ->
                new TrialLog.Line(
                    (double) (line.atNanos() - faultNanos) / SimTime.SECOND, number, line.text()))
        .toList();
  }

  @Override
  public void close() {
    process.toHandle().destroyForcibly();
    process.onExit().join();
  }
}
