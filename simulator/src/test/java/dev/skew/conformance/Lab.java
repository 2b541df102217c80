package dev.skew.conformance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.Topology;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.testkit.Poll;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The real side: a bastion and one host for each server of a scenario, in namespaces that have no
 * route outside and cannot change the machine's files or clock. The scripts are in {@code
 * conformance/lab}.
 */
final class Lab implements Side {

  private static final Path TOOLS = Rig.ROOT.resolve("lab");

  private final Path directory;
  private final Process bastion;
  private final Writer input;

  private Lab(Path directory, Process bastion) {
    this.directory = directory;
    this.bastion = bastion;
    this.input = bastion.outputWriter(UTF_8);
  }

  /** Returns the reason why this machine cannot run a lab, if any. */
  static Optional<String> unavailableReason() throws IOException, InterruptedException {
    return Rig.requires(TOOLS, Map.of());
  }

  /**
   * Starts the programs of a rig.
   *
   * @param directory an empty directory for this lab
   * @param cache the directory that the rig has {@linkplain Rig#prepare prepared}
   */
  static Lab start(Transcript transcript, Path directory, Path cache)
      throws IOException, ScenarioException {
    Rig rig = transcript.rig();
    Scenario scenario = transcript.scenario();
    Files.copy(transcript.scenarioFile(), directory.resolve("scenario.yaml"));
    Files.writeString(directory.resolve("rules.yml"), rig.rules());
    ProcessBuilder builder =
        new ProcessBuilder(
                "setsid", // Linux shares the CPUs between sessions.
                "setpriv", // No namespace isolates the clock.
                "--bounding-set=-sys_time",
                "--inh-caps=-sys_time",
                "unshare",
                "--net",
                "--mount",
                "--pid",
                "--uts",
                "--kill-child",
                "--mount-proc",
                TOOLS.resolve("start").toString())
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve("log").toFile());
    Map<String, String> environment = builder.environment();
    environment.putAll(rig.environment(cache));
    environment.put("LAB", directory.toString());
    environment.put("NODES", servers(scenario, false));
    environment.put("SPARES", servers(scenario, true));

    Lab lab = new Lab(directory, builder.start());
    boolean isHealthy = false;
    try {
      ShellAnswer setup = lab.run("\"$TOOLS/setup\"");
      isHealthy = setup.exitCode() == 0;
      if (!isHealthy) {
        throw new IOException("the rig's setup failed:\n" + setup.text());
      }
      return lab;
    } finally {
      if (!isHealthy) {
        lab.close();
      }
    }
  }

  private static String servers(Scenario scenario, boolean spare) {
    return scenario.topology().nodes().stream()
        .filter(node -> !node.roleName().equals(Topology.CLIENT) && node.spare() == spare)
        .map(node -> node.id().name())
        .collect(joining(" "));
  }

  @Override
  public ShellAnswer run(String command) throws IOException {
    Path status = directory.resolve("status");
    for (String file : List.of("status", "stdout", "stderr")) {
      Files.deleteIfExists(directory.resolve(file));
    }
    Files.writeString(directory.resolve("command"), command);
    input.write(
        """
        . "$LAB/command" </dev/null >"$LAB/stdout" 2>"$LAB/stderr"; echo $? >"$LAB/status"
        """);
    input.flush();

    Poll.until(() -> !bastion.isAlive() || status.toFile().length() > 0);
    if (!bastion.isAlive()) {
      throw new IOException("the lab has ended:\n" + read("log"));
    }
    return new ShellAnswer(
        read("stdout"), read("stderr"), Integer.parseInt(read("status").strip()));
  }

  /** Unlike {@link Files#readString}, accepts bytes that are not UTF-8. */
  private String read(String file) throws IOException {
    return new String(Files.readAllBytes(directory.resolve(file)), UTF_8);
  }

  @Override
  public void close() {
    bastion.destroyForcibly().onExit().join();
  }
}
