package dev.skew.serve.prometheus;

import static dev.skew.serve.prometheus.PrometheusApiFixture.END;
import static dev.skew.serve.prometheus.PrometheusApiFixture.START;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Compares responses to Grafana's requests with those of a real Prometheus 2.42 on the same
 * samples.
 */
class PrometheusApiTest {

  private static final String TRUNCATED = ",\"warnings\":[\"results truncated due to limit\"]}";

  private final PrometheusApiFixture sandbox = new PrometheusApiFixture(ClockMap.absolute());

  @Test
  void grafanaSavesAndTestsADataSource() {
    assertThat(sandbox.text("POST query query=1%2B1&time=4"))
        .isEqualTo(success("{\"resultType\":\"scalar\",\"result\":[4,\"2\"]}"));
    assertThat(sandbox.data("GET status/buildinfo").fieldNames())
        .toIterable()
        .containsExactly("version", "revision", "branch", "buildUser", "buildDate", "goVersion");
    assertThat(sandbox.text("GET query_exemplars?query=test&start=1795375403943&end=1795375403943"))
        .isEqualTo(success("[]"));
    assertThat(sandbox.send("GET status/flags").status()).isEqualTo(404);
  }

  @Test
  void panelsGetAMatrix() {
    String form =
        "query=sum+by+%%28job%%29+%%28up%%7Bregion%%3D%%27local%%27%%7D%%29&start=%d&end=%d&step=60&timeout=60s";

    assertThat(sandbox.text("POST query_range " + form.formatted(START, END)))
        .isEqualTo(
            success(
                ("{'resultType':'matrix','result':["
                        + "{'metric':{'job':'etcd'},'values':[[%d,'3'],[%d,'2'],[%d,'2']]},"
                        + "{'metric':{'job':'node'},'values':[[%d,'3'],[%d,'3'],[%d,'3']]}]}")
                    .formatted(START + 60, START + 120, END, START + 60, START + 120, END)
                    .replace('\'', '"')));
  }

  @Test
  void variablesAndTheMetricsBrowserFindSeries() {
    String range = "start=%d&end=%d&limit=40000".formatted(START, END);

    assertThat(sandbox.text("GET label/job/values?match%5B%5D=up&" + range))
        .isEqualTo(success("[\"etcd\",\"kube-state-metrics\",\"node\"]"));
    assertThat(sandbox.text("GET label/U__job/values?match%5B%5D=%7B__name__%3D~%22up%22%2C%7D"))
        .isEqualTo(success("[\"etcd\",\"kube-state-metrics\",\"node\"]"));
    assertThat(sandbox.text("POST labels match%5B%5D=up&match%5B%5D=job%3Aup%3Asum&" + range))
        .isEqualTo(success("[\"__name__\",\"instance\",\"job\",\"region\"]"));
    assertThat(sandbox.text("GET series?match%5B%5D=job%3Aup%3Asum&" + range))
        .isEqualTo(
            success(
                "[{\"__name__\":\"job:up:sum\",\"job\":\"etcd\"},"
                    + "{\"__name__\":\"job:up:sum\",\"job\":\"kube-state-metrics\"},"
                    + "{\"__name__\":\"job:up:sum\",\"job\":\"node\"}]"));
    assertThat(sandbox.data("GET series?match%5B%5D=%7B__name__%21%3D%22%22%7D"))
        .hasSizeGreaterThan(100);
    assertThat(sandbox.text("GET labels?start=4&end=5")).isEqualTo(success("[]"));
    assertThat(sandbox.text("GET metadata?metric=up"))
        .isEqualTo(
            success(
                "{\"up\":[{\"type\":\"gauge\",\"help\":\"Whether the last scrape of the target"
                    + " succeeded.\",\"unit\":\"\"}]}"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "GET labels?limit=1",
        "GET label/job/values?limit=1",
        "GET series?match%5B%5D=up&limit=1",
        "GET metadata?limit=1",
        "GET query?query=up&limit=1"
      })
  void truncatedResultsHaveAWarning(String request) {
    JsonNode data = sandbox.data(request);

    assertThat(data.has("result") ? data.path("result") : data).hasSize(1);
    assertThat(sandbox.text(request)).endsWith(TRUNCATED);
    assertThat(sandbox.text(request.replace("limit=1", "limit=0"))).doesNotContain("warnings");
  }

  @Test
  void rulesIncludeTheirAlerts() {
    JsonNode groups = sandbox.data("GET rules").path("groups");
    JsonNode down = groups.path(0).path("rules").path(1);

    assertThat(groups).hasSize(2);
    assertThat(groups.path(0).path("interval").asInt()).isEqualTo(15);
    assertThat(groups.path(1).path("rules").path(0).path("health").asText()).isEqualTo("err");
    assertThat(down.path("state").asText()).isEqualTo("firing");
    assertThat(down.path("duration").asInt()).isEqualTo(30);
    assertThat(down.path("annotations").path("summary").asText()).contains("{{");
    assertThat(down.path("alerts")).isEqualTo(sandbox.data("GET alerts").path("alerts")).hasSize(1);
    assertThat(down.path("alerts").path(0).path("value").asText()).isEqualTo("0e+00");
    assertThat(down.path("alerts").path(0).path("annotations").path("summary").asText())
        .isEqualTo("etcd-2:2379 is down");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "upp | unknown metric upp; did you mean up? (1:1)",
        "up{job='sql'} | no series of up matches job=\"sql\"; existing values: etcd, kube-state-metrics, node (1:1)",
        "up{job='etcd',region='local',instance='etcd-0:9100'} | no series of up matches all of these"
            + " labels: job=\"etcd\", instance=\"etcd-0:9100\" (1:1)",
        "sum(up) > 9 | no value is > 9: the value is 6 (1:1)",
        "sum(up{job='etcd'} > 1) > 9 | no value is > 1: values range from 0 to 1 (1:5)",
        "up{job='etcd'} * up{job='node'} | no series on the left of * has a match on the right:"
            + " the labels differ in"
            + " instance (etcd-0:2379 and etcd-0:9100), job (etcd and node); try on (region) (1:1)",
        "up unless up | every series on the left of unless has a match on the right (1:1)",
        "rate(up[1s]) | too few samples in the range of rate (1:1)",
        "up - up / up | division binds tighter than subtraction: a - b / a means a - (b / a);"
            + " better: (up - up) / up (1:1)",
      })
  void emptyOrSuspiciousQueriesAreExplained(String query, String info) {
    String encoded = URLEncoder.encode(query, StandardCharsets.UTF_8);

    assertThat(sandbox.infos("POST query query=" + encoded + "&time=" + END)).containsExactly(info);
    assertThat(
            sandbox.infos(
                "POST query_range query=%s&start=%d&end=%d&step=1".formatted(encoded, END, END)))
        .containsExactly(info);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"up", "up == 0", "absent(nothing)", "nothing or up", "up unless nothing", "1"})
  void queriesWithAResultHaveNoInfos(String query) {
    assertThat(sandbox.infos("POST query query=" + query + "&time=" + END)).isEmpty();
  }

  @Test
  void rulesArePaginatedByGroup() {
    JsonNode first = sandbox.data("GET rules?type=record&exclude_alerts=true&group_limit=1");
    String token = first.path("groupNextToken").asText().replace(";", "%3B");
    JsonNode second = sandbox.data("GET rules?group_limit=1&group_next_token=" + token);

    assertThat(first.path("groups")).hasSize(1);
    assertThat(first.path("groups").path(0).path("rules")).hasSize(1);
    assertThat(second.path("groups").path(0).path("name").asText()).isEqualTo("broken");
    assertThat(second.has("groupNextToken")).isFalse();
    assertThat(sandbox.data("GET rules?rule_group%5B%5D=other").path("groups")).isEmpty();
  }

  @Test
  void targetsReportTheirLastScrape() {
    JsonNode targets = sandbox.data("GET targets").path("activeTargets");

    assertThat(targets).hasSize(7);
    assertThat(targets)
        .filteredOn(each -> each.path("health").asText().equals("down"))
        .singleElement()
        .satisfies(
            each -> {
              assertThat(each.path("scrapeUrl").asText()).isEqualTo("http://etcd-2:2379/metrics");
              assertThat(each.path("lastError").asText()).endsWith("connection refused");
              assertThat(each.path("lastScrape").asText()).startsWith("2026-01-01T00:02:");
            });
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "GET query?query=%28 | 400 | bad_data | invalid parameter \"query\": 1:2: parse error:"
            + " unclosed left parenthesis",
        "GET query?query=up&time=x | 400 | bad_data | invalid parameter \"time\": cannot parse"
            + " \"x\" to a valid timestamp",
        "GET query_range?query=up&start=5&end=1&step=1 | 400 | bad_data | invalid parameter"
            + " \"end\": end timestamp must not be before start time",
        "GET query_range?query=up&start=0&end=11001&step=1 | 400 | bad_data | exceeded maximum"
            + " resolution of 11,000 points per timeseries. Try decreasing the query resolution"
            + " (?step=XX)",
        "GET series | 400 | bad_data | no match[] parameter provided",
        "GET query?query=up&timeout=0 | 503 | timeout | query timed out in expression evaluation",
      })
  void errorsHaveTheirCodes(String request, int status, String kind, String message) {
    assertThat(sandbox.send(request).status()).isEqualTo(status);
    assertThat(sandbox.text(request))
        .isEqualTo(
            "{\"status\":\"error\",\"errorType\":\"%s\",\"error\":\"%s\"}"
                .formatted(kind, message.replace("\"", "\\\"")));
  }

  @Test
  void evaluationFailuresAreExecutionErrors() {
    QueryLimits few = new QueryLimits(11_000, 10, Duration.ofMinutes(1));

    assertThat(sandbox.send("GET query?query=up*on()up").status()).isEqualTo(422);
    assertThat(new PrometheusApiFixture(ClockMap.absolute(), few).text("GET query?query=up[5m]"))
        .contains("\"execution\"", "too many samples");
  }

  @Test
  void unknownPathsAndMethodsGetPlainTextErrors() {
    ApiHttpResponse unknown = sandbox.send("POST nothing");
    ApiHttpResponse wrongMethod = sandbox.send("POST rules");

    assertThat(unknown.status()).isEqualTo(404);
    assertThat(unknown.contentType()).startsWith("text/plain");
    assertThat(wrongMethod.status()).isEqualTo(405);
    assertThat(wrongMethod.allowedMethods()).containsExactly("GET");
  }

  /** The sandbox runs at 10x for 12 s and then pauses; a virtual minute takes 6 s. */
  @Test
  void dashboardsFollowTheWallClock() {
    long wall = 1_800_000_000;
    ClockMap clock = new ClockMap(wall * 1000, START * 1000, 10);
    clock.anchor((wall + 12) * 1000, (START + 120) * 1000, 0);
    PrometheusApiFixture mapped = new PrometheusApiFixture(clock);

    JsonNode etcd =
        mapped
            .data(
                "POST query_range query=sum(up{job='etcd'})&start=%d&end=%d&step=6"
                    .formatted(wall, wall + 24))
            .path("result")
            .path(0)
            .path("values");

    assertThat(etcd.toString().replace("\"", ""))
        .isEqualTo(
            "[[%d,3],[%d,2],[%d,2],[%d,2]]".formatted(wall + 6, wall + 12, wall + 18, wall + 24));
    assertThat(mapped.data("GET query?query=time()&time=" + (wall + 6)).path("result").toString())
        .isEqualTo("[%d,\"%d\"]".formatted(wall + 6, START + 60));
    assertThat(mapped.data("GET alerts").path("alerts").path(0).path("activeAt").asText())
        .startsWith("2027-01-15T08:00:0");
  }

  private static String success(String data) {
    return "{\"status\":\"success\",\"data\":" + data + "}";
  }
}
