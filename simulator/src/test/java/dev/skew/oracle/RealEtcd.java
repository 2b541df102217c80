package dev.skew.oracle;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.testkit.FreePorts;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** A cluster of real etcd members on loopback. */
final class RealEtcd implements AutoCloseable {

  private final Path directory;
  private final List<String> clientUrls = new ArrayList<>();
  private final List<Process> members = new ArrayList<>();

  RealEtcd(Path directory, int count, String... flags) throws IOException {
    this.directory = directory;
    List<String> urls = freeUrls(2 * count);
    String cluster =
        IntStream.range(0, count)
            .mapToObj(i -> "etcd-" + i + "=" + urls.get(count + i))
            .collect(joining(","));
    for (int i = 0; i < count; i++) {
      clientUrls.add(urls.get(i));
      ProcessBuilder member =
          new ProcessBuilder(
              "etcd",
              "--name=etcd-" + i,
              "--metrics=extensive",
              "--initial-cluster=" + cluster,
              "--listen-client-urls=" + urls.get(i),
              "--advertise-client-urls=" + urls.get(i),
              "--listen-peer-urls=" + urls.get(count + i),
              "--initial-advertise-peer-urls=" + urls.get(count + i));
      member.command().addAll(List.of(flags));
      members.add(
          member
              .directory(directory.toFile())
              .redirectErrorStream(true)
              .redirectOutput(ProcessBuilder.Redirect.DISCARD)
              .start());
    }
  }

  /** Runs etcdctl against the first member. The arguments are separated by spaces. */
  ShellAnswer etcdctl(String arguments) {
    try {
      Path err = directory.resolve("stderr");
      ProcessBuilder builder =
          new ProcessBuilder(("etcdctl " + arguments).split(" ", -1))
              .directory(directory.toFile())
              .redirectError(err.toFile());
      builder.environment().clear();
      builder.environment().put("ETCDCTL_ENDPOINTS", clientUrls.get(0));
      Process process = builder.start();
      process.getOutputStream().close();
      String out = new String(process.getInputStream().readAllBytes(), UTF_8);
      int exitCode = process.waitFor();
      return new ShellAnswer(out, Files.readString(err), exitCode);
    } catch (IOException | InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  /** Returns the body of an HTTP GET to the first member. */
  String page(String path) {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(clientUrls.get(0) + path))
            .timeout(Duration.ofMinutes(1))
            .build();
    try {
      return HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofString()).body();
    } catch (IOException | InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  void kill(int member) {
    members.get(member).destroyForcibly().onExit().join();
  }

  @Override
  public void close() {
    IntStream.range(0, members.size()).forEach(this::kill);
  }

  private static List<String> freeUrls(int count) throws IOException {
    List<String> urls = new ArrayList<>();
    while (urls.size() < count) {
      urls.add("http://127.0.0.1:" + FreePorts.next());
    }
    return urls;
  }
}
