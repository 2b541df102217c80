package dev.skew.rehearse.shell;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.skew.rehearse.shell.interpreter.Shell;
import dev.skew.rehearse.shell.session.SingleUserShell;
import dev.skew.testkit.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs a fixed corpus in the real bash and in the simulated shell, each in an empty directory. */
class BashComparisonIT {

  private static final Path CORPUS = Checkout.testResource("shell/bash-corpus.txt");
  private static final Path BASH = Path.of("/usr/bin/bash");

  /** The compared values; the wording of errors may differ. */
  private record Result(String out, boolean hasErrors, int exitCode) {}

  @Test
  void theCorpusBehavesAsInBash(@TempDir Path scratch) throws IOException, InterruptedException {
    assumeTrue(Files.isExecutable(BASH), "needs bash 5 and the GNU coreutils in /usr/bin");
    List<String> lines =
        Files.readAllLines(CORPUS).stream().filter(line -> !line.startsWith("#")).toList();
    SoftAssertions all = new SoftAssertions();

    try (SingleUserShell session = Shells.open()) {
      for (String line : lines) {
        String script = line.replace('⏎', '\n');
        session.type("cd; bash");
        session.type("cd $(mktemp -d)");
        String prompt = session.shell().prompt();
        ShellAnswer answer = session.type(script);
        if (!script.endsWith("exit 5")) {
          session.type("exit");
        }

        all.assertThat(new Result(answer.out(), !answer.err().isEmpty(), answer.exitCode()))
            .as("%s%s%n%s", prompt, line, answer.err())
            .isEqualTo(real(script, Files.createTempDirectory(scratch, "line")));
        all.assertThat(Shell.isUnfinished(script)).as("unfinished: %s", line).isFalse();
      }
    }

    all.assertAll();
  }

  private static Result real(String script, Path directory)
      throws IOException, InterruptedException {
    Path errors = directory.resolveSibling("errors");
    ProcessBuilder builder =
        new ProcessBuilder(BASH.toString(), "--norc", "-c", script)
            .directory(directory.toFile())
            .redirectError(errors.toFile());
    builder.environment().clear();
    builder.environment().putAll(Map.of("PATH", "/usr/bin", "LC_ALL", "C"));
    Process bash = builder.start();
    bash.getOutputStream().close();
    String out = new String(bash.getInputStream().readAllBytes(), UTF_8);
    int exitCode = bash.waitFor();
    return new Result(out, Files.size(errors) > 0, exitCode);
  }
}
