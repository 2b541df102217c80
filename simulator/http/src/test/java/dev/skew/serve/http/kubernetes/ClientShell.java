package dev.skew.serve.http.kubernetes;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.skew.rehearse.shell.ShellAnswer;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/**
 * A real shell in which the real clients reach one sandbox of an open server. Functions last from
 * one command to the next, and {@code $SANDBOX} is the URL of the sandbox.
 */
public record ClientShell(Path home, URI sandbox) {

  private static final String PROGRAMS = Objects.toString(System.getenv("SKEW_CLIENTS"), "");

  /** Skips the test unless the programs are installed. */
  public static void require(String... programs) {
    for (String each : programs) {
      assumeTrue(
          !PROGRAMS.isEmpty() && Files.isExecutable(Path.of(PROGRAMS, each)),
          "set SKEW_CLIENTS to a directory with " + each);
    }
  }

  public static ClientShell open(Path home, URI sandbox, String namespace) throws IOException {
    Files.createDirectories(home);
    Files.writeString(home.resolve("functions"), "");
    Files.writeString(
        home.resolve("kubeconfig"),
        """
        apiVersion: v1
        kind: Config
        clusters: [{ name: skew, cluster: { server: "%s/kubernetes" } }]
        users: [{ name: oncall, user: {} }]
        contexts: [{ name: skew, context: { cluster: skew, user: oncall, namespace: %s } }]
        current-context: skew
        """
            .formatted(sandbox, namespace));
    return new ClientShell(home, sandbox);
  }

  public ShellAnswer run(String command) throws IOException, InterruptedException {
    Path out = home.resolve("stdout");
    Path err = home.resolve("stderr");
    ProcessBuilder builder =
        new ProcessBuilder(
                "bash", "-c", ". ./functions; trap 'declare -f >functions' EXIT\n" + command)
            .directory(home.toFile())
            .redirectOutput(out.toFile())
            .redirectError(err.toFile());
    String path = PROGRAMS + ":" + System.getenv("PATH");
    builder.environment().clear();
    builder.environment().put("PATH", path);
    builder.environment().put("HOME", home.toString());
    builder.environment().put("LANG", "C.UTF-8");
    builder.environment().put("KUBECONFIG", home.resolve("kubeconfig").toString());
    builder.environment().put("SANDBOX", sandbox.toString());
    Process process = builder.start();
    process.getOutputStream().close();
    if (!process.waitFor(10, TimeUnit.MINUTES)) {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly();
      throw new AssertionError("did not end: " + command);
    }
    return new ShellAnswer(Files.readString(out), Files.readString(err), process.exitValue());
  }
}
