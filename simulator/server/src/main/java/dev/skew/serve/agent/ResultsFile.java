package dev.skew.serve.agent;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.skew.kernel.text.JsonText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/** The scoreboard of an agent in a file, which is locked so that only one server changes it. */
public final class ResultsFile implements AutoCloseable {
  private final FileChannel channel;

  /** Opens the file, and creates it if necessary. */
  public ResultsFile(Path file) throws IOException {
    channel =
        FileChannel.open(
            file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
    if (channel.tryLock() == null) {
      channel.close();
      throw new IOException("another server is using it");
    }
  }

  /** The plays so far. Must be called only once. */
  public List<Play> read() throws IOException {
    return channel.size() == 0
        ? List.of()
        : Scoreboard.read(Channels.newInputStream(channel)).plays();
  }

  public void write(Scoreboard board) {
    try {
      ByteBuffer bytes = UTF_8.encode(JsonText.object(board::writeTo) + "\n");
      while (bytes.hasRemaining()) {
        channel.write(bytes, bytes.position());
      }
      channel.truncate(bytes.limit());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }
}
