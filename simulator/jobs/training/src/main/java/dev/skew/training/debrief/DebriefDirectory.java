package dev.skew.training.debrief;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.skew.runs.file.OutputFile;
import dev.skew.runs.input.BadInputException;
import dev.skew.training.progress.ProgressFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The debriefs of the attempts in a progress file, one file each. They are kept apart, so that the
 * progress file stays small and earlier releases can still read it.
 */
public record DebriefDirectory(Path directory) {

  /** Anyone can edit a progress file, so an ID must not be able to name another directory. */
  private static final Pattern ID = Pattern.compile("[\\w-]{1,100}");

  public static DebriefDirectory beside(ProgressFile progress) {
    return new DebriefDirectory(Path.of(progress.file() + ".debriefs"));
  }

  /**
   * Stores or replaces a debrief atomically.
   *
   * @throws dev.skew.runs.file.OutputException if it cannot be written
   */
  public void put(String attempt, StoredDebrief debrief) {
    Path file = fileOf(attempt);
    OutputFile.createDirectoryOf(file);
    try (OutputFile output = OutputFile.generated(file)) {
      output.write(debrief.bounded().json().getBytes(UTF_8));
      output.commit();
    }
  }

  public boolean has(String attempt) {
    return ID.matcher(attempt).matches() && Files.isRegularFile(fileOf(attempt));
  }

  /**
   * Empty if the attempt has none.
   *
   * @throws BadInputException if its file is unreadable or damaged
   */
  public Optional<StoredDebrief> get(String attempt) {
    if (!has(attempt)) {
      return Optional.empty();
    }
    Path file = fileOf(attempt);
    try {
      return Optional.of(
          StoredDebrief.read(new String(Files.readAllBytes(file), UTF_8))
              .orElseThrow(
                  () ->
                      new BadInputException(
                          file + ": the debrief is damaged; restore it from a backup")));
    } catch (IOException e) {
      throw new BadInputException(file + ": cannot read the debrief; check its permissions");
    }
  }

  private Path fileOf(String attempt) {
    return directory.resolve(attempt + ".json");
  }
}
