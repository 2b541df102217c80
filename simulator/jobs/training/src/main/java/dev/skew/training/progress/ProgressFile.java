package dev.skew.training.progress;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.kernel.text.JsonObject;
import dev.skew.kernel.text.JsonText;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.DateTimeException;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Attempts and finished lessons in a JSON Lines file that several processes can share. Lines are
 * only appended, under a file lock, so a crash can damage at most the line being written.
 */
public record ProgressFile(Path file) {

  /** File locks exclude other processes only. */
  private static final Object THREADS = new Object();

  /** Creates the file if necessary, so that a problem appears before a drill instead of after. */
  public void requireWritable() throws IOException {
    synchronized (THREADS) {
      openForWriting().close();
    }
  }

  public void add(Attempt attempt) throws IOException {
    append(attempt::writeTo);
  }

  public void add(FinishedLesson lesson) throws IOException {
    append(lesson::writeTo);
  }

  private void append(JsonObject.Fields entry) throws IOException {
    synchronized (THREADS) {
      try (FileChannel channel = openForWriting()) {
        channel.lock(); // released with the channel
        String line = (endsWithPartialLine(channel) ? "\n" : "") + JsonText.object(entry);
        ByteBuffer bytes = UTF_8.encode(line + "\n");
        channel.position(channel.size());
        while (bytes.hasRemaining()) {
          channel.write(bytes);
        }
        channel.force(false);
      }
    }
  }

  private FileChannel openForWriting() throws IOException {
    Path directory = file.toAbsolutePath().getParent();
    if (directory != null && !Files.isDirectory(directory)) {
      Files.createDirectories(directory);
    }
    return FileChannel.open(
        file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
  }

  private static boolean endsWithPartialLine(FileChannel channel) throws IOException {
    ByteBuffer last = ByteBuffer.allocate(1);
    return channel.size() > 0 && channel.read(last, channel.size() - 1) == 1 && last.get(0) != '\n';
  }

  /**
   * The progress of every trainee, by name.
   *
   * @param warnings receives a message for each line that is skipped
   */
  public SortedMap<String, Progress> read(Consumer<String> warnings) throws IOException {
    SortedMap<String, Progress> all = new TreeMap<>();
    if (!Files.exists(file)) {
      return all;
    }
    synchronized (THREADS) {
      try (FileChannel channel = FileChannel.open(file)) {
        channel.lock(0, Long.MAX_VALUE, true);
        BufferedReader lines =
            new BufferedReader(new InputStreamReader(Channels.newInputStream(channel), UTF_8));
        int number = 1;
        for (String line = lines.readLine(); line != null; line = lines.readLine(), number++) {
          if (!addTo(all, line.replace("\uFEFF", ""))) {
            warnings.accept("%s:%d: skipped a line that is not an attempt".formatted(file, number));
          }
        }
      }
    }
    return all;
  }

  private static boolean addTo(SortedMap<String, Progress> all, String line) {
    try {
      if (!line.isBlank()) {
        JsonNode json = JsonText.mapper().readTree(line);
        String name = json.path("trainee").asText().strip();
        Progress before = all.getOrDefault(name, Progress.none(name));
        all.put(
            name,
            json.has("lesson")
                ? before.with(FinishedLesson.read(json))
                : before.with(Attempt.read(json)));
      }
      return true;
    } catch (JsonProcessingException | IllegalArgumentException | DateTimeException e) {
      return false;
    }
  }
}
