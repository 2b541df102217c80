package dev.skew.rehearse.shell.monitoring;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.kernel.SimTime;
import dev.skew.kernel.text.JsonText;
import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.shell.Arguments;
import dev.skew.rehearse.shell.Call;
import dev.skew.rehearse.shell.HttpService.Response;
import dev.skew.rehearse.shell.Options;
import dev.skew.rehearse.shell.ToolSpec;
import dev.skew.rehearse.shell.Turn;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** {@code promtool query}, as a client of the simulated Prometheus API. */
final class Promtool {

  static final Options OPTIONS =
      Options.cobra("promtool")
          .values("-o --format", "--time", "--start", "--end", "--step")
          .unsupported("--header --match --http.config.file");

  private static final int DEFAULT_RANGE_SECONDS = 300;

  private Promtool() {}

  static Turn run(ToolSpec.Session session, Call call) {
    return OPTIONS.run(call, args -> query(session, call, args));
  }

  private static Turn query(ToolSpec.Session session, Call call, Arguments args) {
    String kind = args.operand(0).equals("query") ? args.operand(1) : "";
    if (!kind.matches("instant|range|labels")) {
      return Turn.fail(
          1,
          "promtool: error: only query instant, range and labels are supported in this simulation");
    }
    Url server = Url.parse(args.operand(2)).orElse(null);
    if (args.operands().size() != 4 || server == null) {
      return Turn.fail(1, "usage: promtool query " + kind + " http://prometheus:9090 ARGUMENT");
    }
    Web web = new Web(session, call.host());
    if (!web.monitor(server).equals(Optional.of(Web.PROMETHEUS))) {
      return Turn.fail(
          1, "query error: no Prometheus at " + args.operand(2) + "; use http://prometheus:9090");
    }
    String path =
        switch (kind) {
          case "instant" -> "query";
          case "range" -> "query_range";
          default -> "label/" + args.operand(3) + "/values";
        };
    Url url = new Url("http", server.host(), server.port(), "/api/v1/" + path, "");
    return web.request(
        url,
        "GET",
        form(session, args),
        response -> print(response.orElse(Response.NOT_FOUND), args));
  }

  private static Turn print(Response response, Arguments args) {
    try {
      return print(
          JsonText.mapper().readTree(response.body()), args.value("-o", "").equals("json"));
    } catch (JsonProcessingException e) {
      return Turn.fail(1, "query error: " + response.body());
    }
  }

  private static String form(ToolSpec.Session session, Arguments args) {
    Map<String, String> form = new LinkedHashMap<>(Map.of("query", args.operand(3)));
    args.value("--time").ifPresent(time -> form.put("time", time));
    if (args.operand(1).equals("range")) {
      long now = session.hosts().premises().dateNanos(null) / SimTime.SECOND;
      String end = args.value("--end", Long.toString(now));
      String start = args.value("--start", Long.toString(seconds(end) - DEFAULT_RANGE_SECONDS));
      form.put("start", start);
      form.put("end", end);
      long step = Math.max(1, (seconds(end) - seconds(start)) / 250);
      form.put("step", args.value("--step", Long.toString(step)));
    }
    return form.entrySet().stream()
        .map(
            each ->
                each.getKey() + "=" + URLEncoder.encode(each.getValue(), StandardCharsets.UTF_8))
        .collect(Collectors.joining("&"));
  }

  /** Returns zero for a malformed time, which the API then reports. */
  private static long seconds(String time) {
    try {
      return time.matches("\\d+(?:\\.\\d*)?")
          ? (long) Double.parseDouble(time)
          : OffsetDateTime.parse(time).toEpochSecond();
    } catch (DateTimeParseException e) {
      return 0;
    }
  }

  private static Turn print(JsonNode body, boolean isJson) {
    if (body.has("error")) {
      return Turn.fail(
          1,
          "query error: " + body.path("errorType").asText() + ": " + body.path("error").asText());
    }
    JsonNode data = body.path("data");
    JsonNode result = data.isArray() ? data : data.path("result");
    if (isJson) {
      return Turn.print(result.toString());
    }
    String type = data.path("resultType").asText();
    if (type.equals("scalar") || type.equals("string")) {
      return Turn.print(type + ": " + sample(result));
    }
    List<String> lines = new ArrayList<>();
    for (JsonNode each : result) {
      if (each.isTextual()) {
        lines.add(each.asText());
      } else if (each.has("value")) {
        lines.add(series(each) + " => " + sample(each.path("value")));
      } else {
        lines.add(series(each) + " =>");
        each.path("values").forEach(value -> lines.add(sample(value)));
      }
    }
    return Turn.print(String.join("\n", lines) + "\n");
  }

  private static String series(JsonNode result) {
    JsonNode metric = result.path("metric");
    String labels =
        metric.properties().stream()
            .filter(label -> !label.getKey().equals(Labels.NAME))
            .map(label -> label.getKey() + "=" + label.getValue())
            .sorted()
            .collect(Collectors.joining(", "));
    String name = metric.path(Labels.NAME).asText();
    return labels.isEmpty() && !name.isEmpty() ? name : name + "{" + labels + "}";
  }

  private static String sample(JsonNode pair) {
    String time = pair.path(0).decimalValue().stripTrailingZeros().toPlainString();
    return pair.path(1).asText() + " @[" + time + "]";
  }
}
