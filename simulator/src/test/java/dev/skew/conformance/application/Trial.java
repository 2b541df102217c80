package dev.skew.conformance.application;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.skew.conformance.application.Outcome.Firing;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** One fault against the real programs of a stack. */
record Trial(Stack stack, Fault fault, String versions) {

  private static final int EVALUATION_SECONDS = 5;

  /** The first requests of a process are slow enough for a latency alert. */
  private static final int WARM_UP_SECONDS = 20;

  private static final Pattern METRIC = Pattern.compile("\\w+(?=\\{)");

  /** Monitors a lab whose servers have started, before, during and after the fault. */
  Outcome run(ApplicationLab lab) throws IOException, InterruptedException {
    lab.users().start(stack.rate);
    sleepUntil(System.currentTimeMillis(), WARM_UP_SECONDS);
    lab.start("prometheus");
    long beginMillis = System.currentTimeMillis() + Fault.HEALTHY_SECONDS * 1000L;
    sleepUntil(beginMillis, -10);
    lab.dumpMetrics("before");
    sleepUntil(beginMillis, 0);
    List<String> notes = new ArrayList<>(List.of("programs: " + versions));
    notes.add(state("before", lab));
    fault.begin().apply(lab);
    sleepUntil(beginMillis, fault.seconds() / 2);
    lab.dumpMetrics("during");
    sleepUntil(beginMillis, fault.seconds());
    notes.add(state("during", lab));
    fault.end().apply(lab);
    sleepUntil(beginMillis, Fault.OBSERVED_SECONDS);
    notes.add(state("after", lab));
    sleepUntil(beginMillis, Fault.OBSERVED_SECONDS + 1);
    saveRuleInputs(lab, beginMillis);
    return new Outcome(
        notes, alerts(samples(lab, "ALERTS{alertstate='firing'}", beginMillis), beginMillis));
  }

  private static void sleepUntil(long beginMillis, int second) throws InterruptedException {
    Thread.sleep(Math.max(0, beginMillis + second * 1000L - System.currentTimeMillis()));
  }

  private static String state(String phase, ApplicationLab lab) {
    double load = ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage();
    return String.format(
        Locale.ROOT,
        "%s: load average %.1f, responses %s",
        phase,
        load,
        lab.users().takeResponses());
  }

  /** Reads Prometheus's series {@code ALERTS}, which has a sample per evaluation. */
  static SortedMap<String, Firing> alerts(JsonNode result, long beginMillis) {
    SortedMap<String, Firing> alerts = new TreeMap<>();
    for (JsonNode series : result) {
      for (JsonNode sample : series.path("values")) {
        int second = secondOf(sample, beginMillis);
        alerts.merge(
            series.path("metric").path("alertname").asText(),
            new Firing(second, Math.min(second + EVALUATION_SECONDS, Fault.OBSERVED_SECONDS)),
            Firing::span);
      }
    }
    return alerts;
  }

  /** Writes one line per series, with its samples as {@code second=value}. */
  void saveRuleInputs(ApplicationLab lab, long beginMillis) throws IOException {
    String rules = Files.readString(stack.directory().resolve("rules.yml"));
    String names = METRIC.matcher(rules).results().map(MatchResult::group).collect(joining("|"));
    StringBuilder text = new StringBuilder();
    for (JsonNode series : samples(lab, "{__name__=~'" + names + "'}", beginMillis)) {
      text.append(series.path("metric"));
      for (JsonNode sample : series.path("values")) {
        text.append(" " + secondOf(sample, beginMillis) + "=" + sample.path(1).asText());
      }
      text.append('\n');
    }
    Files.writeString(lab.logs().resolve("series.txt"), text);
  }

  private static JsonNode samples(ApplicationLab lab, String selector, long beginMillis)
      throws IOException {
    String path =
        "/api/v1/query?query=%s&time=%s"
            .formatted(
                URLEncoder.encode(selector + "[1h]", UTF_8),
                beginMillis / 1000 + Fault.OBSERVED_SECONDS);
    return new ObjectMapper().readTree(lab.http("prometheus", path, "")).at("/data/result");
  }

  private static int secondOf(JsonNode sample, long beginMillis) {
    return (int) Math.round(sample.path(0).asDouble() - beginMillis / 1000.0);
  }

  @Override
  public String toString() {
    return stack + "/" + fault.name();
  }
}
