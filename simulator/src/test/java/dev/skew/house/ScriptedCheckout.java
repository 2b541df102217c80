package dev.skew.house;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.testkit.Checkout;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A small Git repository with the scripts of {@code .ci}. Maven, the installer and the linters are
 * replaced by programs that record their calls.
 */
final class ScriptedCheckout {

  private static final List<String> SCRIPTS =
      List.of("run", "affected", "update", "plan-soak", "build.sh", "programs.sh");

  private final Path root;

  /** The result of a command, with the recorded calls. */
  record Result(int exitCode, String output, List<String> calls) {}

  ScriptedCheckout(Path root) throws IOException {
    this.root = root;
    write(".gitignore", "calls\ntarget/\n");
    for (String script : SCRIPTS) {
      executable(".ci/" + script, Files.readString(Checkout.path(".ci", script)));
    }
    for (String program : List.of("mvnw", ".ci/install", "bin/mvn")) {
      program(program, "");
    }
    for (String program : List.of("shellcheck", "java", "go", "gofmt", "flake8", "mypy")) {
      executable("bin/" + program, "#!/bin/sh\n");
    }
  }

  /** Adds a program that records its call, and then runs a script. */
  void program(String file, String script) throws IOException {
    executable(file, "#!/bin/sh\necho \"${0##*/}\" \"$@\" >>calls\n" + script);
  }

  void write(String file, String text) throws IOException {
    Path path = root.resolve(file);
    Files.createDirectories(path.resolveSibling(""));
    Files.writeString(path, text);
  }

  void commit() throws IOException, InterruptedException {
    Result result =
        run("git init -q && git add -A && git -c user.name=a -c user.email=a@b commit -qm change");
    assertThat(result.exitCode()).as(result.output()).isZero();
  }

  Result run(String command) throws IOException, InterruptedException {
    write("calls", "");
    ProcessBuilder builder =
        new ProcessBuilder("bash", "-c", command)
            .directory(root.toFile())
            .redirectErrorStream(true);
    // In a Git hook, these variables would point to the real repository.
    builder.environment().keySet().removeIf(name -> name.startsWith("GIT_"));
    builder.environment().put("GIT_CONFIG_GLOBAL", "/dev/null");
    builder.environment().put("PATH", root.resolve("bin") + ":" + System.getenv("PATH"));
    Process process = builder.start();
    process.getOutputStream().close();
    try (InputStream stream = process.getInputStream()) {
      String output = new String(stream.readAllBytes(), UTF_8);
      return new Result(process.waitFor(), output, Files.readAllLines(root.resolve("calls")));
    }
  }

  private void executable(String file, String text) throws IOException {
    write(file, text);
    assertThat(root.resolve(file).toFile().setExecutable(true)).isTrue();
  }
}
