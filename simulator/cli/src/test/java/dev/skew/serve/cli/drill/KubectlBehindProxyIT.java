package dev.skew.serve.cli.drill;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.typesafe.config.ConfigFactory;
import dev.skew.serve.cli.server.RemoteSandbox;
import dev.skew.serve.http.Server;
import dev.skew.serve.journal.JournalException;
import dev.skew.testkit.Checkout;
import dev.skew.testkit.FreePorts;
import dev.skew.testkit.Poll;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The real kubectl, through the real nginx with the shipped configuration. */
@Tag("soak")
class KubectlBehindProxyIT {

  private static final Path NGINX = Path.of("/usr/sbin/nginx");
  private static final Path KUBECTL =
      Path.of(System.getenv().getOrDefault("SKEW_CLIENTS", "/nonexistent"), "kubectl");
  private static final String TOKEN = "the-server-token-of-the-proxy-test";

  private final Path directory;
  private final List<Process> processes = new ArrayList<>();

  KubectlBehindProxyIT(@TempDir Path directory) {
    this.directory = directory;
  }

  @AfterEach
  void stop() {
    processes.forEach(each -> each.destroyForcibly().onExit().join());
  }

  @Test
  void kubectlReadsChangesAndStreamsUnderTheBasePath() throws IOException, JournalException {
    assumeTrue(Files.isExecutable(NGINX), "nginx is not installed");
    assumeTrue(Files.isExecutable(KUBECTL), "SKEW_CLIENTS has no kubectl");
    int port = FreePorts.next();
    String site = "https://127.0.0.1:" + port + "/skew";
    Map<String, Object> settings =
        Map.ofEntries(
            Map.entry("skew.http.port", 0),
            Map.entry("skew.http.token", TOKEN),
            Map.entry("skew.http.external-url", site),
            Map.entry("skew.journal.folder", directory.resolve("data").toString()));
    Server server =
        Server.start(ConfigFactory.parseMap(settings).withFallback(ConfigFactory.load()), "test")
            .toCompletableFuture()
            .join();
    try {
      startNginx(port, server.uri().getPort());
      JsonNode drill =
          new RemoteSandbox(server.uri(), TOKEN, "", text -> {})
              .post("/api/course/attempts", Map.of("drill", "cart-errors", "seed", 1));
      String url = site + "/api/sandboxes/" + drill.path("id").asText() + "/kubernetes";
      kubectl("config set-cluster skew --certificate-authority skew.pem --server " + url);
      kubectl("config set-credentials skew --token=" + drill.path("token").asText());
      kubectl("config set-context skew --cluster skew --user skew --namespace shop");
      kubectl("config use-context skew");
      Poll.until(() -> Files.exists(directory.resolve("nginx.pid")));
      play();
    } finally {
      stop();
      server.stop();
      server.whenTerminated().toCompletableFuture().join();
    }
  }

  private void play() throws IOException {
    assertThat(kubectl("get deployments")).containsSubsequence("READY", "cart", "web");
    Process watch = start(KUBECTL + " get secrets --watch -o name");
    awaitLine(watch, "secret/database");

    Files.writeString(
        directory.resolve("note.yaml"),
        "apiVersion: v1\nkind: Secret\nmetadata: {name: note}\nstringData: {a: b}\n");
    assertThat(kubectl("apply -f note.yaml")).isEqualTo("secret/note created\n");

    awaitLine(watch, "secret/note");
    Process logs = start(KUBECTL + " logs --follow --tail 1 --prefix deployment/web");
    awaitLine(logs, "[pod/web-");
    assertThat(List.of(watch, logs)).allMatch(Process::isAlive);
  }

  private static void awaitLine(Process process, String start) {
    assertThat(process.inputReader().lines().anyMatch(line -> line.startsWith(start)))
        .as("a line that starts with %s", start)
        .isTrue();
  }

  private void startNginx(int port, int upstream) throws IOException {
    run(
        "openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=skew -addext subjectAltName=IP:127.0.0.1"
            + " -keyout skew.key -out skew.pem");
    String site =
        Files.readString(Checkout.path("simulator/src/dist/deploy/nginx.conf"))
            .replace("listen 443", "listen 127.0.0.1:" + port)
            .replace(":8321", ":" + upstream)
            .replaceAll("/etc/ssl/\\w+", directory.toString());
    String temporary =
        Stream.of("client_body", "proxy", "fastcgi", "uwsgi", "scgi")
            .map(kind -> kind + "_temp_path " + kind + ";")
            .collect(Collectors.joining());
    Files.writeString(
        directory.resolve("nginx.conf"),
        "daemon off; master_process off; pid nginx.pid; events {} http { access_log off; %s%n%s }"
            .formatted(temporary, site));
    start(NGINX + " -c nginx.conf -e error.log -p " + directory);
  }

  private String kubectl(String arguments) throws IOException {
    return run(KUBECTL + " " + arguments);
  }

  private String run(String command) throws IOException {
    Process process = start(command);
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.onExit().join().exitValue()).as(output).isZero();
    return output;
  }

  private Process start(String command) throws IOException {
    ProcessBuilder builder = new ProcessBuilder(command.split(" ", -1));
    builder.environment().clear();
    builder.environment().put("HOME", directory.toString());
    builder.environment().put("KUBECONFIG", directory.resolve("kubeconfig").toString());
    builder.environment().put("KUBERNETES_MASTER", "http://127.0.0.1:0");
    Process process = builder.directory(directory.toFile()).redirectErrorStream(true).start();
    processes.add(process);
    // Ends a read that would wait forever.
    CompletableFuture.delayedExecutor(3, TimeUnit.MINUTES).execute(process::destroyForcibly);
    return process;
  }
}
