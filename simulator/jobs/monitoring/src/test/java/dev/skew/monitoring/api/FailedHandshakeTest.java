package dev.skew.monitoring.api;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An https URL of a plain server that rejects the handshake at once, as Prometheus does. */
class FailedHandshakeTest {
  private static final int TLS_HANDSHAKE = 22;

  @ParameterizedTest
  @CsvSource({
    "200, .*: the server uses plain HTTP.* replace https:// with http:// in --prometheus",
    "400, .*: TLS error: .*; check the URL's scheme and host name.* --ca-file"
  })
  void theErrorPointsToTheSchemeWithoutARetry(int statusOverHttp, String message)
      throws IOException {
    try (ServerSocket server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
      inBackground(() -> serve(server, statusOverHttp));
      RemoteEndpoint endpoint = new RemoteEndpoint("https://127.0.0.1:" + server.getLocalPort());
      List<String> retries = new ArrayList<>();
      PrometheusClient client =
          new PrometheusClient(
              new HttpTransport(endpoint, Duration.ofSeconds(30), null),
              2,
              (millis, reason) -> retries.add(reason));

      assertThatThrownBy(client::checkAccess).hasMessageMatching(message);
      assertThat(retries).isEmpty();
    }
  }

  private interface SocketTask {
    void run() throws IOException;
  }

  private static void inBackground(SocketTask task) {
    Thread thread =
        new Thread(
            () -> {
              try {
                task.run();
              } catch (IOException e) {
                // The test or its client has closed the socket.
              }
            });
    thread.setDaemon(true);
    thread.start();
  }

  private static void serve(ServerSocket server, int status) throws IOException {
    while (!server.isClosed()) {
      Socket connection = server.accept();
      inBackground(() -> answer(connection, status));
    }
  }

  /** Reads to the end, because closing a socket with unread input resets the connection. */
  private static void answer(Socket connection, int status) throws IOException {
    try (connection) {
      boolean isHandshake = connection.getInputStream().read() == TLS_HANDSHAKE;
      String reply = "HTTP/1.1 " + (isHandshake ? 400 : status) + " \r\nConnection: close\r\n\r\n";
      connection.getOutputStream().write(reply.getBytes(US_ASCII));
      connection.shutdownOutput();
      connection.getInputStream().transferTo(OutputStream.nullOutputStream());
    }
  }
}
