package dev.skew.serve.http.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.skew.testkit.FreePorts;
import dev.skew.testkit.Poll;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** A real kube-apiserver with its etcd, on the loopback interface. */
final class RealApiServer implements AutoCloseable {

  private static final Path PROGRAM =
      Path.of(System.getenv().getOrDefault("SKEW_KUBERNETES", ""), "kube-apiserver")
          .toAbsolutePath();

  private final List<Process> processes = new ArrayList<>();
  private final String token = UUID.randomUUID().toString();
  private final int port = FreePorts.next();
  private final Path directory;
  private final HttpClient client;

  /** Skips the test if the program is missing. */
  RealApiServer(Path directory) throws Exception {
    assumeTrue(
        Files.isExecutable(PROGRAM), "SKEW_KUBERNETES names no directory with kube-apiserver");
    this.directory = directory;
    Process openssl =
        run(
            "openssl",
            """
        req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -days 2 -subj /CN=test
        -addext subjectAltName=IP:127.0.0.1 -keyout key.pem -out certificate.pem""");
    assertThat(openssl.waitFor()).isZero();
    this.client =
        HttpClient.newBuilder().sslContext(trusting(directory.resolve("certificate.pem"))).build();
  }

  void start() throws IOException, InterruptedException {
    Files.writeString(directory.resolve("tokens.csv"), token + ",test,test,system:masters\n");
    int etcd = FreePorts.next();
    run(
        "etcd",
        """
        --listen-client-urls http://127.0.0.1:%1$d --advertise-client-urls http://127.0.0.1:%1$d
        --listen-peer-urls http://127.0.0.1:%2$d"""
            .formatted(etcd, FreePorts.next()));
    Process server =
        run(
            PROGRAM.toString(),
            """
        --bind-address 127.0.0.1 --advertise-address 127.0.0.1 --secure-port %d
        --etcd-servers http://127.0.0.1:%d --endpoint-reconciler-type none
        --tls-cert-file certificate.pem --tls-private-key-file key.pem --token-auth-file tokens.csv
        --service-account-issuer test --service-account-key-file certificate.pem
        --service-account-signing-key-file key.pem"""
                .formatted(port, etcd));
    Poll.until(
        () -> !server.isAlive() || (answers("readyz") && answers("api/v1/namespaces/default")));
    assertThat(server.isAlive()).as("%s", Files.readString(directory.resolve("log"))).isTrue();
  }

  private Process run(String program, String arguments) throws IOException {
    List<String> command =
        Stream.concat(Stream.of(program), Stream.of(arguments.split("\\s+"))).toList();
    Process process =
        new ProcessBuilder(command)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(directory.resolve("log").toFile()))
            .start();
    processes.add(process);
    return process;
  }

  private static SSLContext trusting(Path certificate)
      throws IOException, GeneralSecurityException {
    KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
    store.load(null, null);
    try (InputStream in = Files.newInputStream(certificate)) {
      store.setCertificateEntry(
          "server", CertificateFactory.getInstance("X.509").generateCertificate(in));
    }
    TrustManagerFactory trust =
        TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    trust.init(store);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(null, trust.getTrustManagers(), null);
    return context;
  }

  private boolean answers(String path) throws InterruptedException {
    try {
      return send("GET", path, "application/json", "").statusCode() == 200;
    } catch (IOException notListening) {
      return false;
    }
  }

  HttpResponse<String> send(String method, String path, String type, String body)
      throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("https://127.0.0.1:" + port + "/" + path))
            .header("Authorization", "Bearer " + token)
            .header("Content-Type", type)
            .method(method, HttpRequest.BodyPublishers.ofString(body))
            .build();
    return client.send(request, HttpResponse.BodyHandlers.ofString());
  }

  @Override
  public void close() {
    processes.forEach(each -> each.destroyForcibly().onExit().join());
  }
}
