package dev.skew.serve.cli.connect;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.skew.serve.cli.server.RemoteSandbox;
import dev.skew.testkit.FreePorts;
import dev.skew.testkit.Soak;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Plays both the client and the server on plain sockets, to see what is sent and when. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ForwarderIT {

  private static final int TIMEOUT_MILLIS = 60_000;
  private static final String SANDBOX = "/base/api/sandboxes/one";

  private final ServerSocket server = new ServerSocket(0, 200, InetAddress.getLoopbackAddress());
  private final LoopbackCertificate certificate = LoopbackCertificate.create();
  private final SSLContext pinned = trusting(certificate);
  private final Forwarder forwarder = forwarder(server.getLocalPort());
  private final String authorization = "Authorization: Bearer " + forwarder.token();

  ForwarderIT() throws IOException, GeneralSecurityException {
    server.setSoTimeout(TIMEOUT_MILLIS);
  }

  @AfterAll
  void stop() throws IOException {
    forwarder.close();
    server.close();
  }

  private Forwarder forwarder(int port) {
    URI address = URI.create("http://127.0.0.1:" + port + "/base/");
    return new Forwarder(
        new RemoteSandbox(address, "users-token", "", text -> {}).forSandbox("one"), certificate);
  }

  private static SSLContext trusting(LoopbackCertificate pin)
      throws IOException, GeneralSecurityException {
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    store.setCertificateEntry(
        "pin",
        CertificateFactory.getInstance("X.509")
            .generateCertificate(new ByteArrayInputStream(pin.pem().getBytes(UTF_8))));
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(store);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(null, trust.getTrustManagers(), null);
    return context;
  }

  private record Peer(Socket socket, BufferedReader in) implements AutoCloseable {

    static Peer of(Socket socket) throws IOException {
      socket.setSoTimeout(TIMEOUT_MILLIS);
      return new Peer(
          socket, new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8)));
    }

    Peer send(String... lines) throws IOException {
      socket.getOutputStream().write((String.join("\r\n", lines) + "\r\n").getBytes(UTF_8));
      return this;
    }

    /** The lines before the given one. */
    List<String> readUntil(String last) throws IOException {
      List<String> lines = new ArrayList<>();
      for (String line = in.readLine(); !last.equals(line); line = in.readLine()) {
        assertThat(line).as("the line after %s", lines).isNotNull();
        lines.add(line);
      }
      return lines;
    }

    @Override
    public void close() throws IOException {
      socket.close();
    }
  }

  private Peer request(String method, String url, String... rest) throws IOException {
    URI root = URI.create(url.replaceFirst("(:\\d+).*", "$1"));
    Socket socket =
        root.getScheme().equals("https")
            ? pinned.getSocketFactory().createSocket(root.getHost(), root.getPort())
            : new Socket(root.getHost(), root.getPort());
    String target = url.substring(root.toString().length());
    return Peer.of(socket)
        .send(method + " " + target + " HTTP/1.1", "Host: " + root.getAuthority())
        .send(rest);
  }

  private String status(String url, String... headers) throws IOException {
    try (Peer client = request("GET", url, headers).send("")) {
      return client.in().readLine().substring(9, 12);
    }
  }

  private String forwardedLine(String url, String header) throws IOException {
    try (Peer client = request("GET", url, header, "");
        Peer upstream = Peer.of(server.accept())) {
      String line = upstream.readUntil("").get(0);
      upstream.send("HTTP/1.1 204 No Content", "Connection: close", "");
      assertThat(client.in().readLine()).contains("204");
      return line;
    }
  }

  @Test
  void aChangeIsPassedOnWithItsHeadersAndTheUsersToken() throws IOException {
    String accept = "application/json;as=Table;v=v1;g=meta.k8s.io,application/a.v2@v1.0+protobuf";
    try (Peer client =
            request(
                "PATCH",
                forwarder.clusterUrl() + "/apis/apps/v1/a%3Ab?labelSelector=app%3Dweb+x",
                authorization,
                "Accept: " + accept,
                "Accept-Encoding: gzip",
                "X-Forwarded-Email: admin",
                "Content-Type: application/strategic-merge-patch+json",
                "Content-Length: 4",
                "",
                "{}");
        Peer upstream = Peer.of(server.accept())) {
      assertThat(upstream.readUntil("{}"))
          .contains(
              "PATCH "
                  + SANDBOX
                  + "/kubernetes/apis/apps/v1/a:b?labelSelector=app%3Dweb+x HTTP/1.1",
              "Authorization: Bearer users-token",
              "accept: " + accept,
              "content-type: application/strategic-merge-patch+json")
          .noneMatch(line -> line.matches("(?i).*(gzip|admin).*"))
          .doesNotContain(authorization);

      upstream.send(
          "HTTP/1.1 429 Too Many Requests",
          "Warning: 299 - \"first, and more\"",
          "Warning: 299 - \"second\"",
          "Retry-After: 5",
          "Content-Type: application/json;stream=watch",
          "Connection: close",
          "Content-Length: 6",
          "",
          "body");

      assertThat(client.readUntil("body"))
          .contains(
              "HTTP/1.1 429 Too Many Requests",
              "Warning: 299 - \"first, and more\"",
              "Warning: 299 - \"second\"",
              "Retry-After: 5",
              "Content-Type: application/json; stream=watch");
    }
  }

  @Test
  void streamsAreUnbufferedAndEndWithTheirClients() throws IOException {
    int count = Soak.ENABLED ? 100 : 6;
    List<Peer> clients = new ArrayList<>();
    List<Peer> upstreams = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      clients.add(request("GET", forwarder.clusterUrl() + "/api?watch=1", authorization, ""));
      upstreams.add(Peer.of(server.accept()));
      upstreams.get(i).readUntil("");
      upstreams.get(i).send("HTTP/1.1 200 OK", "Transfer-Encoding: chunked", "");
      assertThat(clients.get(i).readUntil("")).contains("HTTP/1.1 200 OK");
    }

    for (int i = 0; i < count; i++) {
      try (Peer upstream = upstreams.get(i)) {
        upstream.send("5", "event");
        clients.get(i).readUntil("event");
        clients.get(i).close();
        assertThat(upstream.in().read()).isEqualTo(-1);
      }
    }
  }

  @Test
  void eachPortReachesItsOwnRoutes() throws IOException {
    assertThat(forwardedLine(forwarder.clusterUrl() + "/skew/notices?after=1", authorization))
        .isEqualTo("GET " + SANDBOX + "/notices?after=1 HTTP/1.1");
    assertThat(forwardedLine(forwarder.clusterUrl() + "/skew/commands", authorization))
        .isEqualTo("GET " + SANDBOX + "/kubernetes/skew/commands HTTP/1.1");
    assertThat(forwardedLine(forwarder.monitoringUrl("prometheus") + "/q?query=a{b}", "A: b"))
        .isEqualTo("GET " + SANDBOX + "/prometheus/q?query=a%7Bb%7D HTTP/1.1");
  }

  @Test
  void theUsersTokenIsNotLentWithoutTheSecretOfThePort() throws IOException {
    String prometheus = forwarder.monitoringUrl("prometheus");
    String secret = URI.create(prometheus).getPath().split("/", -1)[1];

    assertThat(status(forwarder.clusterUrl() + "/api", "A: b")).isEqualTo("401");
    assertThat(status(forwarder.clusterUrl() + "/api", "Authorization: Bearer " + secret))
        .isEqualTo("401");
    assertThat(status(prometheus.replace(secret, "guess"), "A: b")).isEqualTo("404");
    assertThat(status(forwarder.monitoringUrl("shell"), "A: b")).isEqualTo("404");
    assertThat(status(prometheus + "/%2e%2e/shell", "A: b")).isEqualTo("404");
    assertThat(status(prometheus + "/..%2Fshell", "A: b")).isEqualTo("400");
    assertThat(status(prometheus, "Origin: https://example.org")).isEqualTo("403");
  }

  @Test
  void aWebPageCannotRunACommandInAPod() throws IOException {
    String status =
        status(
            forwarder.clusterUrl() + "/api/v1/namespaces/default/pods/web-1/exec?command=date",
            authorization,
            "Origin: https://example.org",
            "Connection: Upgrade",
            "Upgrade: websocket",
            "Sec-WebSocket-Version: 13",
            "Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==",
            "Sec-WebSocket-Protocol: v5.channel.k8s.io");

    assertThat(status).isEqualTo("403");
  }

  @Test
  void anOversizedBodyIsRefused() throws IOException {
    String url = forwarder.clusterUrl() + "/api";
    try (Peer client = request("POST", url, authorization, "Content-Length: 99999999", "", "{")) {
      assertThat(client.readUntil("")).anyMatch(line -> line.startsWith("HTTP/1.1 413"));
    }
  }

  @Test
  void anEarlierKubeconfigRefusesALaterListener() throws Exception {
    SSLContext earlier = trusting(LoopbackCertificate.create());
    int port = URI.create(forwarder.clusterUrl()).getPort();

    try (Socket socket = earlier.getSocketFactory().createSocket("127.0.0.1", port)) {
      assertThatThrownBy(((SSLSocket) socket)::startHandshake)
          .isInstanceOf(SSLHandshakeException.class);
    }
  }

  @Test
  void aLostServerIsNamedInTheError() throws IOException {
    int port = FreePorts.next();
    try (Forwarder lost = forwarder(port);
        Peer client = request("GET", lost.monitoringUrl("jaeger"), "Connection: close", "")) {
      assertThat(client.readUntil("")).contains("HTTP/1.1 502 Bad Gateway");
      assertThat(client.in().readLine()).contains("cannot reach http://127.0.0.1:" + port);
    }
  }
}
