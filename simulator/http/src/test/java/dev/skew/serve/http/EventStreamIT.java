package dev.skew.serve.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EventStreamIT {

  private static final int SUBSCRIBERS = 20;

  @Test
  void earlyAndLateSubscribersReceiveTheSameEvents(@TempDir Path directory) {
    try (RunningServer server = new RunningServer(directory, "")) {
      String sandbox = SandboxFixture.of(server, 1, false).path();
      List<CompletableFuture<String>> subscribers =
          Stream.generate(() -> subscribe(server, sandbox)).limit(SUBSCRIBERS).toList();
      server.runTo(sandbox, 60, "");
      List<String> received = subscribers.stream().map(CompletableFuture::join).toList();

      String all = server.send("GET", sandbox + "/events", "", "").body();
      assertThat(all).contains("event: log", "event: fault");
      assertThat(received).containsOnly(all);
      List<String> ids = all.lines().filter(line -> line.startsWith("id: ")).toList();
      String middle = ids.get(ids.size() / 2);
      String rest =
          server.send("GET", sandbox + "/events?after=" + middle.substring(4), "", "").body();
      assertThat(all).endsWith(rest);
      assertThat(rest).startsWith(ids.get(ids.size() / 2 + 1) + "\n");
    }
  }

  /** Reads a stream until the run ends. */
  private static CompletableFuture<String> subscribe(RunningServer server, String sandbox) {
    return HttpClient.newHttpClient()
        .sendAsync(
            HttpRequest.newBuilder(server.uri(sandbox + "/events")).build(),
            BodyHandlers.ofString())
        .thenApply(response -> response.body());
  }
}
