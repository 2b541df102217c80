package dev.skew.training.exam;

import dev.skew.kernel.text.JsonText;
import dev.skew.runs.file.OutputFile;
import dev.skew.training.Play;
import dev.skew.training.Scoreboard;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/** The scoreboard of an agent in a file, which is locked so that only one server changes it. */
public final class ResultsFile implements AutoCloseable {
  private final Path file;

  /** Locks a separate file. Each write replaces the results file, which would end a lock on it. */
  private final FileChannel lock;

  /** Takes the lock. The file need not exist. */
  public ResultsFile(Path file) throws IOException {
    OutputFile.requireWritable(file);
    this.file = file;
    Path real = Files.exists(file) ? file.toRealPath() : file;
    lock =
        FileChannel.open(
            real.resolveSibling("." + real.getFileName() + ".lock"),
            StandardOpenOption.CREATE,
            StandardOpenOption.WRITE);
    if (lock.tryLock() == null) {
      lock.close();
      throw new IOException("another server is using it");
    }
  }

  /** The plays so far. */
  public List<Play> read() throws IOException {
    if (Files.notExists(file) || Files.size(file) == 0) {
      return List.of();
    }
    try (InputStream in = Files.newInputStream(file)) {
      return Scoreboard.read(in).plays();
    }
  }

  public void write(Scoreboard board) {
    OutputFile.replace(file, JsonText.object(board::writeTo) + "\n");
  }

  @Override
  public void close() throws IOException {
    lock.close();
  }
}
