package dev.skew.serve.http.telemetry;

import dev.skew.kernel.text.JsonObject;
import dev.skew.observe.dashboard.DashboardView;
import dev.skew.observe.dashboard.Dashboards;
import dev.skew.observe.sql.SqlAnswer;
import dev.skew.observe.sql.SqlDatabase;
import dev.skew.observe.sql.SqlLimits;
import dev.skew.observe.sql.SqlQueryException;
import dev.skew.observe.table.Table;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.drill.Callout;
import dev.skew.rehearse.monitor.Monitoring;
import dev.skew.rehearse.silence.RunSilence;
import dev.skew.rehearse.silence.SilenceAction;
import dev.skew.rehearse.simulation.AlertHistory;
import dev.skew.runs.result.AlertJson;
import dev.skew.runs.result.DashboardJson;
import dev.skew.runs.result.SqlJson;
import dev.skew.serve.http.routing.Bodies;
import dev.skew.serve.http.routing.Call;
import dev.skew.serve.http.routing.Endpoint;
import dev.skew.serve.http.routing.Endpoint.Access;
import dev.skew.serve.http.routing.HttpProblem;
import dev.skew.serve.http.routing.Identity;
import dev.skew.serve.sandbox.ResponderActivity;
import dev.skew.serve.sandbox.ResponderActivity.Acknowledgement;
import dev.skew.serve.sandbox.ResponderActivity.Matcher;
import dev.skew.serve.sandbox.SandboxEvent;
import dev.skew.serve.sandbox.SandboxException;
import dev.skew.serve.sandbox.SandboxRun;
import dev.skew.world.fault.Quantities;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.jspecify.annotations.Nullable;

/** Endpoints for the dashboards, alerts, silences and SQL tables of a sandbox. */
public record ObservationEndpoints(Duration queryTimeout, SqlQueue sql) {

  public List<Endpoint> all() {
    String sandbox = "/api/sandboxes/{id}";
    return List.of(
        Access.ON_CALL.get(sandbox + "/dashboards", this::dashboards),
        Access.ON_CALL.get(sandbox + "/dashboards/{name}", this::dashboard),
        Access.ON_CALL.get(sandbox + "/alerts", this::alerts),
        Access.ON_CALL.post(
            sandbox + "/alerts/{fingerprint}/acknowledge",
            AcknowledgeRequest.class,
            this::acknowledge),
        Access.ON_CALL.get(sandbox + "/silences", this::listSilences),
        Access.ON_CALL.post(sandbox + "/silences", SilenceRequest.class, this::silence),
        Access.ON_CALL.delete(sandbox + "/silences/{silence}", this::expireSilence),
        Access.ON_CALL.post(sandbox + "/sql", SqlRequest.class, this::query));
  }

  private CompletionStage<HttpResponse> dashboards(Call call) {
    return call.query(run -> list(titles(call, run), run.monitoring().dashboards()));
  }

  private static HttpResponse list(Map<String, String> titles, Dashboards dashboards) {
    return Bodies.json(
        json ->
            json.putObjects(
                "dashboards",
                titles.entrySet(),
                (out, each) ->
                    out.put("name", each.getKey())
                        .put("title", each.getValue())
                        .put("applies", dashboards.applies(each.getKey()))));
  }

  private static Map<String, String> titles(Call call, SandboxRun run) {
    return call.isRestricted(run) ? Dashboards.applicationTitles() : Dashboards.titles();
  }

  private CompletionStage<HttpResponse> dashboard(Call call) {
    String name = call.variable("name");
    OptionalLong at = call.nanos("at");
    return call.query(
        run -> {
          if (!titles(call, run).containsKey(name)) {
            throw HttpProblem.unknown("dashboard", name, titles(call, run).keySet());
          }
          Monitoring monitoring = run.monitoring();
          long atMillis = monitoring.millisAt(Math.min(at.orElse(Long.MAX_VALUE), run.nowNanos()));
          DashboardView view = monitoring.dashboards().view(name, monitoring.series(), atMillis);
          return Bodies.json(
              json -> {
                DashboardJson.write(json, view);
                json.putIfPresent("warning", monitoring.dashboardWarning(name, atMillis));
              });
        });
  }

  private CompletionStage<HttpResponse> alerts(Call call) {
    ResponderActivity activity = call.sandbox().activity();
    return call.query(
        run -> {
          AlertHistory alerts = run.alerts(activity, run.nowNanos());
          return Bodies.json(
              json -> {
                json.putSeconds("virtualSeconds", run.nowNanos());
                AlertJson.write(json, alerts);
                json.putObjects(
                    "paged",
                    Callout.pages(alerts, run.routing(), Long.MIN_VALUE),
                    (out, page) ->
                        out.putSeconds("at", page.atNanos())
                            .put(
                                "alerts",
                                page.alerts().stream()
                                    .map(each -> each.labels().toString())
                                    .toList()));
                run.setup()
                    .notes()
                    // Warnings about history name workloads and symptoms of the scenario.
                    .with(call.mayKnowCause(run) ? run.monitoring().historyWarnings() : List.of())
                    .writeTo(json);
                writeAcknowledgements(json, activity);
                writeSilences(json, run.silences(activity));
              });
        });
  }

  private static void writeAcknowledgements(JsonObject json, ResponderActivity activity) {
    JsonObject all = json.putObject("acknowledged");
    activity
        .acknowledged()
        .forEach(
            (alert, each) ->
                all.putObject(alert).putSeconds("at", each.atNanos()).put("by", each.by()));
  }

  record AcknowledgeRequest(@Nullable String by) {}

  private CompletionStage<HttpResponse> acknowledge(Call call, AcknowledgeRequest request) {
    String fingerprint = call.variable("fingerprint");
    String by = author(call, request.by());
    return call.query(run -> new Acknowledgement(firing(run, fingerprint), by))
        .thenCompose(given -> call.store(new SandboxEvent.Acknowledged(fingerprint, given)))
        .thenApply(activity -> Bodies.json(json -> writeAcknowledgements(json, activity)));
  }

  private static long firing(SandboxRun run, String fingerprint) {
    boolean isKnown =
        run.monitoring().alerts(run.routing(), run.nowNanos()).episodes().stream()
            .anyMatch(each -> each.labels().fingerprint().equals(fingerprint));
    if (!isKnown) {
      throw new SandboxException(
          SandboxException.Kind.UNKNOWN, "no alert has the fingerprint " + fingerprint);
    }
    return run.nowNanos();
  }

  static String author(Call call, @Nullable String by) {
    return call.author()
        .nameOr(
            () -> by == null || by.isBlank() ? "anonymous" : Identity.unreserved("the author", by));
  }

  private CompletionStage<HttpResponse> listSilences(Call call) {
    return call.silences().list().thenApply(all -> Bodies.json(json -> writeSilences(json, all)));
  }

  private static void writeSilences(JsonObject json, List<RunSilence> silences) {
    json.putObjects(
        "silences",
        silences,
        (entry, each) -> {
          entry.put("id", each.id());
          entry.putObjects(
              "matchers",
              each.matchers().stream().map(Matcher::of).toList(),
              (out, matcher) ->
                  out.put("name", matcher.name())
                      .put("value", matcher.value())
                      .put("isRegex", matcher.isRegex())
                      .put("isEqual", matcher.isEqual()));
          entry.putSeconds("from", each.fromNanos());
          entry.putSeconds("until", each.untilNanos());
          entry.put("createdBy", each.author());
          entry.put("comment", each.comment());
        });
  }

  /**
   * A request to create a silence.
   *
   * @param delay the virtual time until it starts; zero by default
   * @param duration in virtual time; one hour by default
   */
  record SilenceRequest(
      @Nullable List<MatcherRequest> matchers,
      @Nullable String delay,
      @Nullable String duration,
      @Nullable String createdBy,
      @Nullable String comment) {}

  /** A matcher as in the Alertmanager API; literal equality by default. */
  record MatcherRequest(
      @Nullable String name, @Nullable String value, boolean isRegex, @Nullable Boolean isEqual) {

    LabelMatcher matcher() {
      if (name == null || name.isEmpty() || value == null) {
        throw HttpProblem.badRequest("each matcher requires a name and a value");
      }
      Matcher matcher = new Matcher(name, value, isRegex, isEqual == null || isEqual);
      return HttpProblem.parse(name, matcher::toLabelMatcher);
    }
  }

  private CompletionStage<HttpResponse> silence(Call call, SilenceRequest request) {
    List<LabelMatcher> matchers = matchers(request.matchers());
    Duration delay = duration("delay", request.delay(), "0s");
    Duration length = duration("duration", request.duration(), "1h");
    if (length.isZero()) {
      throw HttpProblem.badRequest("duration: must be greater than zero");
    }
    String by = author(call, request.createdBy());
    String comment = request.comment() == null ? "" : request.comment();
    return call.silences()
        .perform(new SilenceAction.Add("", matchers, delay, length, by, comment, Map.of()))
        .thenCompose(id -> listSilences(call));
  }

  static List<LabelMatcher> matchers(@Nullable List<MatcherRequest> requested) {
    if (requested == null || requested.isEmpty() || requested.contains(null)) {
      throw HttpProblem.badRequest("matchers is required: a non-empty list without null entries");
    }
    List<LabelMatcher> matchers = requested.stream().map(MatcherRequest::matcher).toList();
    if (matchers.stream().allMatch(each -> each.matches(Labels.EMPTY))) {
      throw HttpProblem.badRequest(
          "at least one matcher must not match the empty string; to silence all"
              + " alerts, use alertname=~\".+\"");
    }
    return matchers;
  }

  private static Duration duration(String name, @Nullable String duration, String defaultValue) {
    return HttpProblem.parse(
        name, () -> Quantities.duration(duration == null ? defaultValue : duration));
  }

  private CompletionStage<HttpResponse> expireSilence(Call call) {
    String id = call.variable("silence");
    return call.silences()
        .find(id)
        .thenApply(found -> found.orElseThrow(() -> HttpProblem.notFound("unknown silence " + id)))
        .thenCompose(silence -> call.silences().perform(new SilenceAction.Expire(id)))
        .thenCompose(expired -> listSilences(call));
  }

  /**
   * @param values one for each {@code ?} placeholder
   */
  record SqlRequest(@Nullable String query, @Nullable List<String> values) {}

  /** The tables at one point in time. */
  private record TableSnapshot(List<Table> tables, long dateNanos) {}

  private CompletionStage<HttpResponse> query(Call call, SqlRequest request) {
    if (request.query() == null) {
      throw HttpProblem.badRequest("query is required; SHOW TABLES lists the tables");
    }
    return call.query(run -> new TableSnapshot(run.tables(), run.dateNanos()))
        .thenCompose(snapshot -> sql.submit(call.id(), () -> execute(snapshot, request)));
  }

  private HttpResponse execute(TableSnapshot snapshot, SqlRequest request) {
    List<String> values = request.values() == null ? List.of() : request.values();
    int seconds = Math.toIntExact(Math.max(1, queryTimeout.toSeconds()));
    SqlLimits limits =
        new SqlLimits(SqlLimits.STANDARD.rows(), seconds, SqlLimits.STANDARD.memoryMegabytes());
    SqlDatabase database =
        new SqlDatabase(snapshot.tables(), snapshot.dateNanos(), limits, Optional.empty());
    try {
      SqlAnswer result = database.execute(String.valueOf(request.query()), values);
      return Bodies.json(json -> SqlJson.write(json, result));
    } catch (SqlQueryException e) {
      throw HttpProblem.badRequest(e);
    }
  }
}
