package dev.skew.serve.http;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;

/** Sends raw bytes, for requests that no client library would produce. */
final class RawRequest {

  record Response(int status, String head, String body) {}

  private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

  private RawRequest() {}

  static RawRequest of(String head) {
    return new RawRequest().append(head.replace("\n", "\r\n"));
  }

  /** A request line with the standard headers, extra headers and a body. */
  static RawRequest of(String line, String headers, byte[] body) {
    return of("%s HTTP/1.1\nHost: localhost\nConnection: close\n%sContent-Length: %d\n\n"
            .formatted(line, headers, body.length))
        .append(body);
  }

  RawRequest append(String text) {
    return append(text.getBytes(StandardCharsets.ISO_8859_1));
  }

  RawRequest append(byte[] more) {
    bytes.writeBytes(more);
    return this;
  }

  /** Sends the request and reads the response. */
  Response sendTo(URI server) throws IOException {
    return sendTo(server, InetAddress.getLoopbackAddress());
  }

  Response sendTo(URI server, InetAddress from) throws IOException {
    try (Socket socket = new Socket(server.getHost(), server.getPort(), from, 0)) {
      socket.setSoTimeout(60_000);
      write(socket.getOutputStream());
      return readResponse(socket.getInputStream());
    }
  }

  /** The server may close the connection before it has read a rejected request. */
  private void write(OutputStream out) {
    try {
      out.write(bytes.toByteArray());
      out.flush();
    } catch (IOException closed) {
      // The response gives the reason.
    }
  }

  private static Response readResponse(InputStream in) throws IOException {
    String head = "";
    while (!head.endsWith("\r\n\r\n")) {
      int next = in.read();
      if (next < 0) {
        throw new AssertionError("incomplete response: '" + head + "'");
      }
      head += (char) next;
    }
    String length = head.replaceFirst("(?is).*\r\nContent-Length: (\\d+)\r\n.*", "$1");
    byte[] body = length.matches("\\d+") ? in.readNBytes(Integer.parseInt(length)) : new byte[0];
    return new Response(
        Integer.parseInt(head.split(" ", 3)[1]), head, new String(body, StandardCharsets.UTF_8));
  }
}
