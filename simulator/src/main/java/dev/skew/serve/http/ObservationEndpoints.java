package dev.skew.serve.http;

import static org.apache.pekko.http.javadsl.model.HttpMethods.DELETE;
import static org.apache.pekko.http.javadsl.model.HttpMethods.GET;
import static org.apache.pekko.http.javadsl.model.HttpMethods.POST;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.skew.kernel.text.Nearest;
import dev.skew.observe.dashboard.DashboardView;
import dev.skew.observe.dashboard.Dashboards;
import dev.skew.observe.sql.SqlAnswer;
import dev.skew.observe.sql.SqlDatabase;
import dev.skew.observe.sql.SqlLimits;
import dev.skew.observe.sql.SqlQueryException;
import dev.skew.observe.table.Table;
import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.simulation.AlertHistory;
import dev.skew.serve.http.Endpoint.Access;
import dev.skew.serve.result.AlertJson;
import dev.skew.serve.result.DashboardJson;
import dev.skew.serve.result.JsonNumbers;
import dev.skew.serve.result.SqlJson;
import dev.skew.serve.sandbox.Handling;
import dev.skew.serve.sandbox.Handling.Acknowledgement;
import dev.skew.serve.sandbox.Handling.Matcher;
import dev.skew.serve.sandbox.Handling.Silencing;
import dev.skew.serve.sandbox.SandboxException;
import dev.skew.serve.sandbox.SandboxProtocol;
import dev.skew.serve.sandbox.Sandboxes;
import dev.skew.serve.sandbox.World;
import dev.skew.world.fault.Quantities;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.apache.pekko.pattern.StatusReply;
import org.jspecify.annotations.Nullable;

/** What engineers look at: dashboards, alerts, tables. */
final class ObservationEndpoints {

  private final Sandboxes sandboxes;
  private final SqlLimits limits;
  private final SqlQueue sql;

  /**
   * @param queryTime after which a query is given up
   */
  ObservationEndpoints(Sandboxes sandboxes, Duration queryTime, SqlQueue sql) {
    this.sandboxes = sandboxes;
    this.limits =
        new SqlLimits(
            SqlLimits.STANDARD.rows(),
            Math.toIntExact(Math.max(1, queryTime.toSeconds())),
            SqlLimits.STANDARD.memoryMegabytes());
    this.sql = sql;
  }

  List<Endpoint> all() {
    String sandbox = "/api/sandboxes/{id}";
    return List.of(
        new Endpoint(GET, sandbox + "/dashboards", Access.ON_CALL, this::dashboards),
        new Endpoint(GET, sandbox + "/dashboards/{name}", Access.ON_CALL, this::dashboard),
        new Endpoint(GET, sandbox + "/alerts", Access.ON_CALL, this::alerts),
        new Endpoint(
            POST, sandbox + "/alerts/{fingerprint}/acknowledge", Access.ON_CALL, this::acknowledge),
        new Endpoint(GET, sandbox + "/silences", Access.ON_CALL, this::silences),
        new Endpoint(POST, sandbox + "/silences", Access.ON_CALL, this::silence),
        new Endpoint(DELETE, sandbox + "/silences/{silence}", Access.ON_CALL, this::unsilence),
        new Endpoint(POST, sandbox + "/sql", Access.ON_CALL, this::sql));
  }

  private CompletionStage<HttpResponse> dashboards(Call call) {
    return CompletableFuture.completedFuture(
        Bodies.json(
            json -> {
              json.writeArrayFieldStart("dashboards");
              for (Map.Entry<String, String> each : Dashboards.titles().entrySet()) {
                json.writeStartObject();
                json.writeStringField("name", each.getKey());
                json.writeStringField("title", each.getValue());
                json.writeEndObject();
              }
              json.writeEndArray();
            }));
  }

  private CompletionStage<HttpResponse> dashboard(Call call) {
    String name = call.variable("name");
    if (!Dashboards.titles().containsKey(name)) {
      throw new Problem(
          StatusCodes.NOT_FOUND,
          "unknown dashboard '" + name + "'" + Nearest.hint(name, Dashboards.titles().keySet()));
    }
    OptionalLong at = call.nanos("at");
    return sandboxes.look(
        call.id(),
        world -> {
          long atNanos = Math.min(at.orElse(Long.MAX_VALUE), world.nowNanos());
          DashboardView view =
              world
                  .monitoring()
                  .dashboards()
                  .view(name, world.monitoring().series(), world.monitoring().millisAt(atNanos));
          return Bodies.json(
              json -> {
                DashboardJson.write(json, view);
                Bodies.optional(
                    json,
                    "warning",
                    world
                        .monitoring()
                        .dashboardWarning(name, world.monitoring().millisAt(atNanos)));
              });
        });
  }

  private CompletionStage<HttpResponse> alerts(Call call) {
    Handling handling = call.sandbox().handling();
    return sandboxes.look(
        call.id(),
        world -> {
          AlertHistory alerts = world.alerts(handling, world.nowNanos());
          return Bodies.json(
              json -> {
                json.writeNumberField("virtualSeconds", JsonNumbers.seconds(world.nowNanos()));
                AlertJson.write(json, alerts);
                world.setup().notes().writeTo(json);
                acknowledged(json, handling);
                silences(json, handling);
              });
        });
  }

  private static void acknowledged(JsonGenerator json, Handling handling) throws IOException {
    json.writeObjectFieldStart("acknowledged");
    for (Map.Entry<String, Acknowledgement> each : handling.acknowledged().entrySet()) {
      json.writeObjectFieldStart(each.getKey());
      json.writeNumberField("at", JsonNumbers.seconds(each.getValue().atNanos()));
      json.writeStringField("by", each.getValue().by());
      json.writeEndObject();
    }
    json.writeEndObject();
  }

  /** Who takes an alert. */
  record Taking(@Nullable String by) {}

  private CompletionStage<HttpResponse> acknowledge(Call call) {
    String fingerprint = call.variable("fingerprint");
    return call.json(Taking.class)
        .thenCompose(
            taking ->
                handle(
                    call,
                    world -> firing(world, fingerprint),
                    (now, replyTo) ->
                        new SandboxProtocol.Acknowledge(
                            fingerprint, new Acknowledgement(now, named(taking.by())), replyTo)))
        .thenApply(handling -> Bodies.json(json -> acknowledged(json, handling)));
  }

  private static long firing(World world, String fingerprint) {
    boolean isKnown =
        world.monitoring().alerts(world.routing(), world.nowNanos()).episodes().stream()
            .anyMatch(each -> AlertJson.fingerprint(each.labels()).equals(fingerprint));
    if (!isKnown) {
      throw new SandboxException(
          SandboxException.Kind.UNKNOWN, "no alert has the fingerprint " + fingerprint);
    }
    return world.nowNanos();
  }

  private static String named(@Nullable String by) {
    return by == null || by.isBlank() ? "anonymous" : by;
  }

  private CompletionStage<HttpResponse> silences(Call call) {
    return CompletableFuture.completedFuture(silences(call.sandbox().handling()));
  }

  private static HttpResponse silences(Handling handling) {
    return Bodies.json(json -> silences(json, handling));
  }

  private static void silences(JsonGenerator json, Handling handling) throws IOException {
    json.writeArrayFieldStart("silences");
    for (Silencing each : handling.silences()) {
      json.writeStartObject();
      json.writeStringField("id", each.id());
      json.writeArrayFieldStart("matchers");
      for (Matcher matcher : each.matchers()) {
        json.writeStartObject();
        json.writeStringField("name", matcher.name());
        json.writeStringField("value", matcher.value());
        json.writeBooleanField("isRegex", matcher.isRegex());
        json.writeBooleanField("isEqual", matcher.isEqual());
        json.writeEndObject();
      }
      json.writeEndArray();
      json.writeNumberField("from", JsonNumbers.seconds(each.fromNanos()));
      json.writeNumberField("until", JsonNumbers.seconds(each.untilNanos()));
      json.writeStringField("createdBy", each.by());
      json.writeStringField("comment", each.why());
      json.writeEndObject();
    }
    json.writeEndArray();
  }

  /**
   * Whom not to hear, and how long.
   *
   * @param delay until it begins, in virtual time; at once if missing
   * @param duration from then on, in virtual time; an hour if missing
   */
  record SilenceOrder(
      @Nullable List<MatcherOrder> matchers,
      @Nullable String delay,
      @Nullable String duration,
      @Nullable String createdBy,
      @Nullable String comment) {}

  /** As Alertmanager's interface has it: equal and literal unless told. */
  record MatcherOrder(
      @Nullable String name, @Nullable String value, boolean isRegex, @Nullable Boolean isEqual) {

    Matcher matcher() {
      if (name == null || value == null) {
        throw Problem.badRequest("each matcher requires a name and a value");
      }
      Matcher matcher = new Matcher(name, value, isRegex, isEqual == null || isEqual);
      Problem.parse(name, matcher::toLabelMatcher);
      return matcher;
    }
  }

  private CompletionStage<HttpResponse> silence(Call call) {
    return call.json(SilenceOrder.class)
        .thenCompose(order -> silence(call, order))
        .thenApply(ObservationEndpoints::silences);
  }

  private CompletionStage<Handling> silence(Call call, SilenceOrder order) {
    if (order.matchers() == null || order.matchers().isEmpty() || order.matchers().contains(null)) {
      throw Problem.badRequest("matchers is required: a non-empty list without null entries");
    }
    List<Matcher> matchers = order.matchers().stream().map(MatcherOrder::matcher).toList();
    if (matchers.stream().allMatch(each -> each.toLabelMatcher().matches(Labels.EMPTY))) {
      throw Problem.badRequest(
          "at least one matcher must not match the empty string; to silence all"
              + " alerts, use alertname=~\".+\"");
    }
    long delay = nanos("delay", order.delay(), "0s");
    long lasting = nanos("duration", order.duration(), "1h");
    if (lasting == 0) {
      throw Problem.badRequest("duration: must be greater than zero");
    }
    String id = UUID.randomUUID().toString();
    String by = named(order.createdBy());
    String comment = order.comment() == null ? "" : order.comment();
    return handle(
        call,
        World::nowNanos,
        (now, replyTo) ->
            new SandboxProtocol.Silence(
                new Silencing(id, matchers, now + delay, now + delay + lasting, by, comment),
                replyTo));
  }

  private static long nanos(String name, @Nullable String duration, String usual) {
    return Problem.parse(
        name, () -> Quantities.duration(duration == null ? usual : duration).toNanos());
  }

  private CompletionStage<HttpResponse> unsilence(Call call) {
    String id = call.variable("silence");
    if (call.sandbox().handling().silences().stream().noneMatch(each -> each.id().equals(id))) {
      throw new Problem(StatusCodes.NOT_FOUND, "unknown silence " + id);
    }
    return handle(
            call,
            World::nowNanos,
            (now, replyTo) -> new SandboxProtocol.Unsilence(id, now, replyTo))
        .thenApply(ObservationEndpoints::silences);
  }

  /** Reads the virtual time of the sandbox, and sends it a command that is dated with it. */
  private CompletionStage<Handling> handle(
      Call call,
      Function<World, Long> clock,
      BiFunction<Long, ActorRef<StatusReply<Handling>>, SandboxProtocol.Command> command) {
    return sandboxes
        .look(call.id(), clock)
        .thenCompose(now -> sandboxes.ask(call.id(), replyTo -> command.apply(now, replyTo)));
  }

  /**
   * A question of data.
   *
   * @param values for each question mark in it
   */
  record Question(@Nullable String query, @Nullable List<String> values) {}

  /** The tables of one instant. */
  private record Site(List<Table> tables, long dateNanos) {}

  private CompletionStage<HttpResponse> sql(Call call) {
    return call.json(Question.class)
        .thenCompose(
            question -> {
              if (question.query() == null) {
                throw Problem.badRequest("query is required; SHOW TABLES lists the tables");
              }
              return sandboxes
                  .look(call.id(), world -> new Site(world.tables(), world.dateNanos()))
                  .thenCompose(site -> sql.submit(call.id(), () -> ask(site, question)));
            });
  }

  private HttpResponse ask(Site site, Question question) {
    List<String> values = question.values() == null ? List.of() : question.values();
    SqlDatabase database =
        new SqlDatabase(site.tables(), site.dateNanos(), limits, Optional.empty());
    try {
      SqlAnswer answer = database.ask(String.valueOf(question.query()), values);
      return Bodies.json(json -> SqlJson.write(json, answer));
    } catch (SqlQueryException e) {
      throw Problem.badRequest(e);
    }
  }
}
