package dev.skew.serve.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.skew.testkit.Checkout;
import dev.skew.testkit.FreePorts;
import dev.skew.testkit.Poll;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The files of deploy/sso, with the real nginx and oauth2-proxy. */
@Tag("soak")
class SingleSignOnIT {

  private static final Path NGINX = Path.of("/usr/sbin/nginx");
  private static final Path OAUTH2_PROXY =
      Path.of(System.getenv().getOrDefault("SKEW_OAUTH2_PROXY", "/nonexistent"), "oauth2-proxy");
  private static final String ADMIN = "boss@example.org";

  private final Path directory;
  private final List<Process> processes = new ArrayList<>();
  private final int port = FreePorts.next();
  private final int signInPort = FreePorts.next();
  private final String site = "https://127.0.0.1:" + port;

  SingleSignOnIT(@TempDir Path directory) throws IOException {
    this.directory = directory;
  }

  @AfterEach
  void stop() {
    processes.forEach(each -> each.destroyForcibly().onExit().join());
  }

  @Test
  void peopleSignInTokensPassAndNobodyChoosesTheirName() throws Exception {
    assumeTrue(Files.isExecutable(NGINX), "nginx is not installed");
    assumeTrue(Files.isExecutable(OAUTH2_PROXY), "SKEW_OAUTH2_PROXY has no oauth2-proxy");
    try (MockIdentityProvider provider = new MockIdentityProvider();
        TeamServer team =
            new TeamServer(new RunningServer(directory.resolve("data"), settings()))) {
      startProxies(provider, team.server().uri("").getPort());
      team.person(ADMIN, "admin");
      String token = team.person("bob", "trainee");

      assertThat(curl("/skew/")).endsWith("302");
      assertThat(curl("/skew/api/me")).contains("not signed in").endsWith("401");
      provider.signInAs("eve@example.net");
      assertThat(curl("/skew/metrics", "-L", "-b", "eve", "-c", "eve")).endsWith("403");
      provider.signInAs("ann@example.org");
      assertThat(curl("/skew/metrics", "-L", "-b", "ann", "-c", "ann"))
          .contains("skew_journal_writable")
          .endsWith("200");

      assertTokensPass(team, token);
      assertHeadersAreReplaced(token);
      Files.write(directory.resolve("large"), new byte[41 << 20]);
      assertThat(curl("/skew/api/recordings", "-b", "ann", "--data-binary", "@large"))
          .contains("raise client_max_body_size")
          .endsWith("413");
    }
  }

  private void assertTokensPass(TeamServer team, String personal) throws IOException {
    assertThat(curl("/skew/api/people", "-H", TeamServer.bearer(TeamServer.TOKEN))).endsWith("200");
    assertThat(curl("/skew/metrics", "-H", TeamServer.bearer(personal))).endsWith("200");
    var created = team.call(TeamServer.TOKEN, "POST /api/sandboxes", TeamServer.sandboxRequest());
    String onCall = TeamServer.bearer(created.at("/tokens/onCall").asText());
    assertThat(curl("/skew" + TeamServer.path(created), "-H", onCall)).endsWith("200");
    assertThat(curl("/skew/api/people/ann@example.org/tokens", "-b", "ann", "-d", "{}"))
        .endsWith("201");
  }

  private void assertHeadersAreReplaced(String token) throws IOException {
    for (String name :
        List.of(
            "X-Forwarded-Email",
            "x-forwarded-email",
            "X_Forwarded_Email",
            "X-Auth-Request-Email",
            "X-Skew-Peer-Identity")) {
      String forged = name + ": " + ADMIN;
      String me = "/skew/api/me";
      assertThat(curl(me, "-H", forged)).endsWith("401");
      assertThat(curl(me, "-H", forged, "-H", TeamServer.bearer("wrong")))
          .contains("invalid token")
          .endsWith("401");
      assertThat(curl("/skew/metrics", "-H", forged, "-H", TeamServer.bearer("wrong")))
          .endsWith("401");
      assertThat(curl(me, "-H", forged, "-u", ADMIN + ":a")).endsWith("401");
      assertThat(curl(me, "-H", forged, "-H", TeamServer.bearer(token))).contains("\"bob\"");
      assertThat(curl(me, "-H", forged, "-H", forged, "-b", "ann"))
          .contains("\"ann@example.org\"", "trainee", "proxy");
    }
  }

  private String settings() throws IOException {
    Properties given = new Properties();
    given.load(new StringReader(shipped("skew.env")));
    return "http { token = %s, external-url = \"%s\" }, auth-proxy { header = %s, trusted = %s }"
        .formatted(
            TeamServer.TOKEN,
            given.get("SKEW_EXTERNAL_URL"),
            given.get("SKEW_PROXY_HEADER"),
            given.get("SKEW_TRUSTED_PROXIES"));
  }

  private String shipped(String name) throws IOException {
    return Files.readString(Checkout.path("simulator/src/dist/deploy/sso/" + name))
        .replace("https://tools.example.org", site)
        .replace("127.0.0.1:4180;", "127.0.0.1:" + signInPort + ";")
        .replace("127.0.0.1:4180\"", "127.0.0.1:" + signInPort + "\"");
  }

  private void startProxies(MockIdentityProvider provider, int upstream) throws Exception {
    Bash.run(
        directory,
        "openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=skew -addext subjectAltName=IP:127.0.0.1 -keyout skew.key -out skew.pem");
    String server =
        shipped("nginx.conf")
            .replace("listen 443", "listen 127.0.0.1:" + port)
            .replace(":8321;", ":" + upstream + ";")
            .replaceAll("/etc/ssl/\\w+", directory.toString());
    String temporary =
        Stream.of("client_body", "proxy", "fastcgi", "uwsgi", "scgi")
            .map(kind -> kind + "_temp_path " + kind + ";")
            .collect(Collectors.joining());
    Files.writeString(
        directory.resolve("nginx.conf"),
        "daemon off; master_process off; pid nginx.pid; events {} http { access_log off; %s%n%s }"
            .formatted(temporary, server));
    Files.writeString(
        directory.resolve("oauth2-proxy.cfg"),
        shipped("oauth2-proxy.cfg").replace("https://id.example.org", provider.url()));
    start(NGINX.toString(), "-c", "nginx.conf", "-e", "error.log", "-p", directory.toString());
    start(OAUTH2_PROXY.toString(), "--config", "oauth2-proxy.cfg");
    Poll.until(
        () ->
            !processes.stream().allMatch(Process::isAlive) || curl("/oauth2/auth").endsWith("401"));
    assertThat(processes).as(Files.readString(directory.resolve("log"))).allMatch(Process::isAlive);
  }

  private void start(String... command) throws IOException {
    ProcessBuilder builder = builder(List.of(command));
    builder.environment().put("OAUTH2_PROXY_CLIENT_SECRET", "secret");
    builder.environment().put("OAUTH2_PROXY_COOKIE_SECRET", "0123456789abcdef".repeat(2));
    processes.add(
        builder
            .redirectOutput(ProcessBuilder.Redirect.appendTo(directory.resolve("log").toFile()))
            .start());
  }

  /** The body of the response, followed by its status. */
  private String curl(String path, String... options) throws IOException {
    List<String> command =
        new ArrayList<>(
            List.of(
                "curl",
                "-q",
                "-sS",
                "-m",
                "120",
                "--cacert",
                "skew.pem",
                "-w",
                "%{http_code}",
                site + path));
    command.addAll(List.of(options));
    return new String(builder(command).start().getInputStream().readAllBytes(), UTF_8);
  }

  private ProcessBuilder builder(List<String> command) {
    ProcessBuilder builder = new ProcessBuilder(command);
    builder.environment().clear();
    return builder.directory(directory.toFile()).redirectErrorStream(true);
  }
}
