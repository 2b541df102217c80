package dev.skew.setup.source;

import dev.skew.kernel.text.YamlTree;
import dev.skew.kernel.text.YamlWriter;
import dev.skew.rehearse.init.InitException;
import dev.skew.setup.read.SourceFile;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A temporary directory in which helm or kustomize runs, with limits on its time and output. */
final class RenderDirectory implements AutoCloseable {

  private static final int MAX_SECONDS = 60;
  private static final int POLL_MILLIS = 100;
  private static final int MAX_ERROR_LENGTH = 4_000;

  private final SourceFile input;
  private final Path directory;
  private final File out;
  private final File err;

  /** The input is the chart or the kustomization that errors name. */
  RenderDirectory(SourceFile input) throws IOException {
    this.input = input;
    this.directory = Files.createTempDirectory("skew-render");
    this.out = directory.resolve("out").toFile();
    this.err = directory.resolve("err").toFile();
  }

  Path resolve(String name) {
    return directory.resolve(name);
  }

  /**
   * Returns the output of a command.
   *
   * @param remedy follows the program's own message if it fails
   */
  String run(List<String> command, String remedy) throws IOException, InterruptedException {
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .directory(directory.toFile())
            .redirectOutput(out)
            .redirectError(err);
    hideUserConfiguration(builder.environment());
    Process process = builder.start();
    try {
      process.getOutputStream().close();
      awaitWithinLimits(process);
    } finally {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly().waitFor();
    }
    if (process.exitValue() != 0) {
      throw new InitException(input.name() + ": cannot be rendered: " + firstError() + remedy);
    }
    return read(out);
  }

  private void hideUserConfiguration(Map<String, String> variables) {
    variables.keySet().removeIf(name -> name.matches("(HELM|KUBE|KUSTOMIZE).*"));
    Stream.of("KUBECONFIG", "HELM_PLUGINS", "HELM_CACHE_HOME", "HELM_CONFIG_HOME", "HELM_DATA_HOME")
        .forEach(name -> variables.put(name, resolve("none").toString()));
    variables.put("GIT_ALLOW_PROTOCOL", "none");
  }

  private void awaitWithinLimits(Process process) throws InterruptedException {
    boolean isDone = false;
    for (long waitedMillis = 0; !isDone; waitedMillis += POLL_MILLIS) {
      isDone = process.waitFor(POLL_MILLIS, TimeUnit.MILLISECONDS);
      if (waitedMillis > TimeUnit.SECONDS.toMillis(MAX_SECONDS)
          || out.length() + err.length() > YamlTree.MAX_STREAM_CHARACTERS) {
        throw new InitException(
            "%s: rendering exceeds %d s or 8 MiB; render a part of it, and pass the result"
                .formatted(input.name(), MAX_SECONDS));
      }
    }
  }

  /** The first error, without the warnings before it, and the advice in later paragraphs. */
  private String firstError() throws IOException {
    String text = read(err);
    String error = text.substring(Math.max(0, text.indexOf("Error: "))).split("\n\n", 2)[0];
    String line = YamlWriter.oneLine(error, error.length() + 1).replaceFirst("[. ]+$", "");
    if (line.length() <= MAX_ERROR_LENGTH) {
      return line;
    }
    // Both programs name the place first and the cause last.
    return line.substring(0, MAX_ERROR_LENGTH / 2).replaceFirst(" \\S*$", "")
        + " ... "
        + line.substring(line.length() - MAX_ERROR_LENGTH / 2).replaceFirst("^\\S* ", "");
  }

  private static String read(File file) throws IOException {
    return new String(Files.readAllBytes(file.toPath()), StandardCharsets.UTF_8);
  }

  @Override
  public void close() throws IOException {
    try (Stream<Path> files = Files.walk(directory)) {
      files.sorted(Comparator.reverseOrder()).forEach(each -> each.toFile().delete());
    }
  }
}
