package dev.skew.rehearse.shell;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.List;

/**
 * The output and exit code of a command.
 *
 * @param chunks standard output and standard error, in the order written
 * @param exitCode 0 for success
 */
public record ShellAnswer(List<Chunk> chunks, int exitCode) {

  public static final ShellAnswer NOTHING = new ShellAnswer("", "", 0);

  /** Consecutive text on one stream. */
  public record Chunk(boolean isError, String text) {}

  public ShellAnswer {
    chunks = merged(chunks);
  }

  /** Exactly these texts, standard error first. */
  public ShellAnswer(String out, String err, int exitCode) {
    this(List.of(new Chunk(true, err), new Chunk(false, out)), exitCode);
  }

  /** Success, with these lines. A missing final line feed is added. */
  public static ShellAnswer of(String out) {
    return new ShellAnswer(withFinalNewline(out), "", 0);
  }

  public static ShellAnswer failure(int exitCode, String err) {
    return new ShellAnswer("", withFinalNewline(err), exitCode);
  }

  /** Standard output. */
  public String out() {
    return chunks.stream().filter(each -> !each.isError()).map(Chunk::text).collect(joining());
  }

  /** Standard error. */
  public String err() {
    return chunks.stream().filter(Chunk::isError).map(Chunk::text).collect(joining());
  }

  /** Both streams interleaved, as on a terminal. */
  public String text() {
    return chunks.stream().map(Chunk::text).collect(joining());
  }

  /** The same output, with advice on standard error. */
  public ShellAnswer withHints(String hints) {
    return new ShellAnswer(out(), hints, exitCode);
  }

  public ShellAnswer withExitCode(int code) {
    return new ShellAnswer(chunks, code);
  }

  /** Concatenates two outputs, keeping the later exit code. */
  public ShellAnswer then(ShellAnswer next) {
    List<Chunk> both = new ArrayList<>(chunks);
    both.addAll(next.chunks);
    return new ShellAnswer(both, next.exitCode);
  }

  /** Drops the first characters of {@link #text}, which a terminal has already shown. */
  public ShellAnswer after(int shown) {
    List<Chunk> rest = new ArrayList<>();
    int toSkip = shown;
    for (Chunk chunk : chunks) {
      int skipped = Math.min(toSkip, chunk.text().length());
      rest.add(new Chunk(chunk.isError(), chunk.text().substring(skipped)));
      toSkip -= skipped;
    }
    return new ShellAnswer(rest, exitCode);
  }

  private static List<Chunk> merged(List<Chunk> chunks) {
    List<Chunk> merged = new ArrayList<>();
    StringBuilder text = new StringBuilder();
    boolean isError = false;
    for (Chunk chunk : chunks) {
      if (chunk.text().isEmpty()) {
        continue;
      }
      if (chunk.isError() != isError && !text.isEmpty()) {
        merged.add(new Chunk(isError, text.toString()));
        text.setLength(0);
      }
      isError = chunk.isError();
      text.append(chunk.text());
    }
    if (!text.isEmpty()) {
      merged.add(new Chunk(isError, text.toString()));
    }
    return List.copyOf(merged);
  }

  private static String withFinalNewline(String text) {
    return text.isEmpty() || text.endsWith("\n") ? text : text + "\n";
  }
}
