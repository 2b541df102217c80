package dev.skew.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.monitor.ScrapedScenario;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Compares the resource collectors with a real node_exporter on loopback. */
class NodeExporterIT {

  private static final String PROGRAM = "prometheus-node-exporter";
  private static final Pattern LABEL = Pattern.compile("(\\w+)=\"(?:[^\"\\\\]|\\\\.)*\"");

  /** The collectors that need a kernel feature or a daemon which the test machine may lack. */
  private static final Pattern OPTIONAL =
      Pattern.compile("node_(systemd|ntp|nf_conntrack|pressure)_.*");

  @Test
  void everySeriesHasTheRealNameTypeAndLabels() throws Exception {
    RealTools.require(PROGRAM);
    Map<String, String> real = families(realPage());
    Map<String, String> simulated =
        families(
            ScrapedScenario.of("{ name: n, duration: 20s, topology: { nodes: [{ role: etcd }] } }")
                .monitoring()
                .exporterPage("etcd-0:9100")
                .orElseThrow());

    simulated
        .keySet()
        .removeIf(
            name ->
                !name.startsWith("node_")
                    || (OPTIONAL.matcher(name).matches() && !real.containsKey(name)));

    assertThat(simulated).hasSizeGreaterThan(60);
    assertThat(real).containsAllEntriesOf(simulated);
  }

  /** The type and label names of each metric on a page. */
  private static Map<String, String> families(String page) {
    Map<String, String> types = new TreeMap<>();
    Map<String, String> families = new TreeMap<>();
    for (String line : page.lines().toList()) {
      String[] words = line.split("[ {]", -1);
      if (line.startsWith("# TYPE ")) {
        types.put(words[2], words[3]);
      } else if (types.containsKey(words[0])) {
        families.put(
            words[0],
            types.get(words[0])
                + LABEL.matcher(line).results().map(each -> each.group(1)).sorted().toList());
      }
    }
    return families;
  }

  private static String realPage() throws IOException, InterruptedException {
    Process exporter =
        new ProcessBuilder(PROGRAM, "--web.listen-address=127.0.0.1:0")
            .redirectErrorStream(true)
            .start();
    try (BufferedReader log = exporter.inputReader(StandardCharsets.UTF_8)) {
      String address =
          log.lines()
              .filter(line -> line.contains("Listening on"))
              .map(line -> line.replaceFirst(".*address=(\\S+).*", "$1"))
              .findFirst()
              .orElseThrow();
      HttpRequest request =
          HttpRequest.newBuilder(URI.create("http://" + address + "/metrics"))
              .timeout(Duration.ofMinutes(1))
              .build();
      return HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofString()).body();
    } finally {
      exporter.destroyForcibly();
    }
  }
}
