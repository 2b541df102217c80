package dev.skew.serve.agent;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.kernel.text.JsonText;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/**
 * A client's messages without its pings, which a separate thread answers as they arrive. The SDK
 * answers nothing before the handshake, and reads nothing while a tool runs.
 */
final class PingFilter extends InputStream {
  /** A client that sends more messages ahead is not read until some are handled. */
  private static final int MAX_QUEUED = 256;

  /** An empty line marks the end of the input; all others have at least a line break. */
  private final BlockingQueue<byte[]> lines = new LinkedBlockingQueue<>(MAX_QUEUED);

  private ByteArrayInputStream current = new ByteArrayInputStream(new byte[0]);
  private boolean hasEnded;

  private PingFilter() {}

  /** Starts to read. Replies are written under the lock of {@code out}, as the SDK's are. */
  static InputStream start(InputStream in, OutputStream out, int maxBytes) {
    PingFilter filter = new PingFilter();
    Thread reader =
        new Thread(() -> filter.pump(new BufferedInputStream(in), out, maxBytes), "mcp-input");
    reader.setDaemon(true);
    reader.start();
    return filter;
  }

  private void pump(InputStream in, OutputStream out, int maxBytes) {
    try {
      byte[] line;
      do {
        line = readLine(in, maxBytes);
        if (!answer(line, out)) {
          lines.put(line);
        }
      } while (line.length > 0);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Returns a longer line in parts, for the SDK to refuse. */
  private static byte[] readLine(InputStream in, int maxBytes) {
    ByteArrayOutputStream line = new ByteArrayOutputStream();
    try {
      for (int next = in.read(); next >= 0; next = in.read()) {
        line.write(next);
        if (next == '\n' || line.size() > maxBytes) {
          break;
        }
      }
    } catch (IOException e) {
      return new byte[0]; // the client is gone
    }
    return line.toByteArray();
  }

  private static boolean answer(byte[] line, OutputStream out) {
    try {
      JsonNode message = JsonText.mapper().readTree(line);
      JsonNode id = message.path("id");
      if (!message.path("method").asText().equals("ping")
          || !(id.isTextual() || id.isIntegralNumber())) {
        return false;
      }
      synchronized (out) {
        out.write(("{\"jsonrpc\":\"2.0\",\"id\":" + id + ",\"result\":{}}\n").getBytes(UTF_8));
        out.flush();
      }
      return true;
    } catch (IOException e) {
      return false; // the SDK reports invalid messages and a closed output
    }
  }

  @Override
  public int read() throws IOException {
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
  }

  @Override
  public int read(byte[] bytes, int offset, int length) throws IOException {
    if (current.available() == 0 && !hasEnded) {
      try {
        current = new ByteArrayInputStream(lines.take());
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new InterruptedIOException();
      }
      hasEnded = current.available() == 0;
    }
    return current.read(bytes, offset, length);
  }
}
