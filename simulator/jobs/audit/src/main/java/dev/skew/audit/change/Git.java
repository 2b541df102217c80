package dev.skew.audit.change;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Runs the user's git in a repository, without changing its index.
 *
 * @param scratch a directory for the output, and for the index that git uses instead
 */
record Git(WorkTree tree, Path scratch) {
  private static final int TIMEOUT_MINUTES = 5;

  /** All files are wanted, and nothing may be written to the repository. */
  private static final List<String> SETTINGS =
      List.of(
          "core.sparseCheckout=false",
          "core.splitIndex=false",
          "core.fsmonitor=false",
          "submodule.recurse=false");

  /** Git sets these for its hooks, relative to another directory. */
  private static final List<String> HOOK_VARIABLES = List.of("GIT_DIR", "GIT_WORK_TREE");

  /** The output of a command; empty if it fails. */
  Optional<String> attempt(String... arguments) throws IOException {
    return attemptWith("", arguments);
  }

  /** The output of a command that reads an input; empty if it fails. */
  Optional<String> attemptWith(String input, String... arguments) throws IOException {
    Files.writeString(scratch.resolve("input"), input);
    Process process = start(arguments);
    try {
      if (!process.waitFor(TIMEOUT_MINUTES, TimeUnit.MINUTES)) {
        throw new IOException(
            "git %s did not end within %d minutes".formatted(arguments[0], TIMEOUT_MINUTES));
      }
      return process.exitValue() == 0 ? Optional.of(read("output")) : Optional.empty();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("git was interrupted", e);
    } finally {
      process.destroyForcibly();
    }
  }

  /** The output of a command that has to succeed. */
  String run(String... arguments) throws IOException {
    Optional<String> output = attempt(arguments);
    if (output.isEmpty()) {
      throw new IOException("git " + arguments[0] + " failed: " + read("errors"));
    }
    return output.get();
  }

  private Process start(String... arguments) throws IOException {
    List<String> command = new ArrayList<>(List.of("git"));
    SETTINGS.forEach(setting -> command.addAll(List.of("-c", setting)));
    command.addAll(List.of(arguments));
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .directory(tree.root().toFile())
            .redirectInput(scratch.resolve("input").toFile())
            .redirectOutput(scratch.resolve("output").toFile())
            .redirectError(scratch.resolve("errors").toFile());
    Map<String, String> environment = builder.environment();
    HOOK_VARIABLES.forEach(environment::remove);
    environment.put("GIT_INDEX_FILE", scratch.resolve("index").toString());
    environment.put("GIT_LFS_SKIP_SMUDGE", "1");
    environment.put("GIT_TERMINAL_PROMPT", "0");
    try {
      return builder.start();
    } catch (IOException e) {
      throw new IOException("cannot run git; install it, or add it to the PATH", e);
    }
  }

  private String read(String file) throws IOException {
    return new String(Files.readAllBytes(scratch.resolve(file)), StandardCharsets.UTF_8).strip();
  }
}
