package dev.skew.serve.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.skew.rehearse.simulation.Simulation;
import dev.skew.serve.cli.Terminal.Answer;
import dev.skew.serve.cli.console.ExitCode;
import dev.skew.testkit.Checkout;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Model selection and divergence warnings, against a stub server. */
class RemoteModelTest {

  private final List<String> requests = new CopyOnWriteArrayList<>();
  private volatile String divergence = "";
  private volatile String response = "{}";
  private HttpServer server;

  @BeforeEach
  void start() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          requests.add(
              new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
          if (!divergence.isEmpty()) {
            exchange.getResponseHeaders().add("X-Skew-Divergence", divergence);
          }
          exchange.sendResponseHeaders(200, 0);
          exchange.getResponseBody().write(response.getBytes(StandardCharsets.UTF_8));
          exchange.close();
        });
    server.start();
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  @Test
  void aNewDrillSendsTheModelOnlyIfGiven() {
    skew("drill small --model 1");
    skew("drill small");

    assertThat(requests.get(0)).contains("\"model\":1");
    assertThat(requests.get(1)).doesNotContain("model");
  }

  @ParameterizedTest
  @ValueSource(strings = {"query up", "sql VALUES(1)", "shell -c help", "drill", "fork --at 1s"})
  void rejectsAModelForAnExistingSandbox(String command) {
    assertThat(skew(command + " --model 1").err()).contains("--model applies only to a scenario");
    assertThat(requests).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"shell -c help", "drill --hint"})
  void warnsOnceAboutTheDivergenceHeader(String command) {
    assertThat(skew(command).err()).isEmpty();

    divergence = "replay diverged at 0:01.000";
    assertThat(skew(command).err()).isEqualTo("warning: replay diverged at 0:01.000\n");
  }

  @Test
  void forkFailsOnADivergenceThatEitherSideFinds() throws IOException {
    String fork = "fork --at 1ms --without crash";
    String intact = Files.readString(Checkout.testResource("recordings/refused-fault.recording"));
    response = intact;
    assertThat(skew(fork).exitCode()).isEqualTo(ExitCode.MET);

    response = intact.replace("\"events\":118", "\"events\":119");
    Answer changed = skew(fork);
    assertThat(changed.err()).contains("the sandbox: replay diverged at 0:02.000");
    assertThat(changed.exitCode()).isEqualTo(ExitCode.FAILED);

    response = intact;
    divergence = "replay diverged at 0:01.000";
    assertThat(skew(fork).exitCode()).isEqualTo(ExitCode.FAILED);
  }

  @Test
  void aRangeQueryReadsTheSandboxTimeOnce() {
    response =
        """
        {"date": "2026-01-01T00:01:00Z", "virtualSeconds": 60,
         "data": {"resultType": "matrix", "result": []}}
        """;

    assertThat(skew("query up --step 15s").exitCode()).isEqualTo(ExitCode.MET);
    assertThat(requests).as("the status and the query").hasSize(2);
  }

  private Answer skew(String command) {
    String where =
        " --sandbox s --token t --server http://localhost:" + server.getAddress().getPort();
    return new Terminal(new Simulation()).type((command + where).split(" ", -1));
  }
}
