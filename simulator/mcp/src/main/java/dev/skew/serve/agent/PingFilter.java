package dev.skew.serve.agent;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.kernel.text.JsonText;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.io.UncheckedIOException;

/**
 * A client's messages without its pings, which a separate thread answers as they arrive. The SDK
 * answers nothing before the handshake, and reads nothing while a tool runs.
 */
final class PingFilter {
  private PingFilter() {}

  /** Starts to read. Replies are written under the lock of {@code out}, as the SDK's are. */
  static InputStream start(InputStream in, OutputStream out, int maxBytes) {
    try {
      PipedInputStream rest = new PipedInputStream(maxBytes);
      OutputStream pipe = new PipedOutputStream(rest);
      Thread reader = new Thread(() -> pump(new BufferedInputStream(in), out, pipe, maxBytes));
      reader.setDaemon(true);
      reader.start();
      return rest;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void pump(InputStream in, OutputStream out, OutputStream pipe, int maxBytes) {
    try (pipe) {
      for (byte[] line = readLine(in, maxBytes); line.length > 0; line = readLine(in, maxBytes)) {
        if (!answer(line, out)) {
          pipe.write(line);
          pipe.flush();
        }
      }
    } catch (IOException e) {
      // The client or the SDK is gone, and closing the pipe ends the connection.
    }
  }

  /** Returns a longer line in parts, for the SDK to refuse. */
  private static byte[] readLine(InputStream in, int maxBytes) throws IOException {
    ByteArrayOutputStream line = new ByteArrayOutputStream();
    for (int next = in.read(); next >= 0; next = in.read()) {
      line.write(next);
      if (next == '\n' || line.size() > maxBytes) {
        break;
      }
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
}
