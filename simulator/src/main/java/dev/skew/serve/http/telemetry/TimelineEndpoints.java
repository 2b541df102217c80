package dev.skew.serve.http.telemetry;

import static org.apache.pekko.http.javadsl.model.HttpMethods.GET;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.skew.kernel.text.JsonText;
import dev.skew.observe.log.LogLine;
import dev.skew.observe.log.LogLine.Level;
import dev.skew.rehearse.scene.Chronicle;
import dev.skew.rehearse.scene.Chronicle.Landmark;
import dev.skew.rehearse.scene.Chronicle.Phase;
import dev.skew.rehearse.scene.FaultHistory.FaultPeriod;
import dev.skew.rehearse.simulation.TimedCommand;
import dev.skew.serve.http.routing.Bodies;
import dev.skew.serve.http.routing.Call;
import dev.skew.serve.http.routing.Endpoint;
import dev.skew.serve.http.routing.Endpoint.Access;
import dev.skew.serve.http.routing.HttpProblem;
import dev.skew.serve.result.JsonNumbers;
import dev.skew.serve.sandbox.ClaimOrHint;
import dev.skew.serve.sandbox.EventFeed.Entry;
import dev.skew.serve.sandbox.SandboxProtocol.Description;
import dev.skew.serve.sandbox.Sandboxes;
import dev.skew.world.topology.NodeId;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** Endpoints that summarize a run for navigation: its timeline, faults and log. */
public record TimelineEndpoints(Sandboxes sandboxes) {

  private static final int LINES_BEFORE = 200;
  private static final int LINES_AFTER = 50;

  public List<Endpoint> all() {
    return List.of(
        new Endpoint(GET, "/api/sandboxes/{id}/timeline", Access.ON_CALL, this::timeline),
        new Endpoint(GET, "/api/sandboxes/{id}/faults", Access.TRAINER, this::faults),
        new Endpoint(GET, "/api/sandboxes/{id}/log", Access.ON_CALL, this::log));
  }

  private CompletionStage<HttpResponse> timeline(Call call) {
    Description sandbox = call.sandbox();
    return sandboxes.query(
        call.id(),
        run ->
            Bodies.json(
                json -> {
                  json.writeNumberField("virtualSeconds", JsonNumbers.seconds(run.nowNanos()));
                  counts(json, run.chronicle(), run.nowNanos());
                  JsonText.objects(
                      json, "phases", run.chronicle().phases(), TimelineEndpoints::phase);
                  JsonText.objects(
                      json, "landmarks", run.chronicle().landmarks(), TimelineEndpoints::landmark);
                  JsonText.objects(json, "acts", sandbox.actions(), TimelineEndpoints::writeAction);
                  JsonText.objects(
                      json,
                      "said",
                      sandbox.activity().sayings(),
                      TimelineEndpoints::writeClaimOrHint);
                }));
  }

  private static void counts(JsonGenerator json, Chronicle chronicle, long nowNanos)
      throws IOException {
    json.writeNumberField("binSeconds", JsonNumbers.seconds(chronicle.binNanos()));
    json.writeObjectFieldStart("lines");
    for (Level level : Level.values()) {
      numbers(json, level.label(), chronicle.lines(level, nowNanos));
    }
    json.writeEndObject();
    numbers(json, "campaigns", chronicle.campaigns(nowNanos));
  }

  private static void numbers(JsonGenerator json, String field, int[] numbers) throws IOException {
    json.writeFieldName(field);
    json.writeArray(numbers, 0, numbers.length);
  }

  private static void phase(JsonGenerator json, Phase phase) throws IOException {
    json.writeStringField("node", phase.node().name());
    json.writeStringField("state", phase.state());
    span(json, phase.fromNanos(), phase.toNanos());
  }

  private static void landmark(JsonGenerator json, Landmark landmark) throws IOException {
    LogLine line = landmark.line().line();
    json.writeNumberField("at", JsonNumbers.seconds(landmark.atNanos()));
    json.writeStringField("node", landmark.line().node());
    json.writeStringField("kind", line.kind());
    json.writeStringField("message", line.message());
  }

  private static void writeAction(JsonGenerator json, TimedCommand action) throws IOException {
    json.writeNumberField("at", JsonNumbers.seconds(action.atNanos()));
    json.writeStringField("command", action.line());
  }

  private static void writeClaimOrHint(JsonGenerator json, ClaimOrHint each) throws IOException {
    json.writeNumberField("at", JsonNumbers.seconds(each.atNanos()));
    json.writeStringField("who", each.who());
    json.writeStringField("claim", each.claim().isEmpty() ? null : each.claim());
  }

  private CompletionStage<HttpResponse> faults(Call call) {
    Set<Long> actionNanos =
        call.sandbox().actions().stream().map(TimedCommand::atNanos).collect(Collectors.toSet());
    return sandboxes.query(
        call.id(),
        run ->
            Bodies.json(
                json -> {
                  json.writeNumberField("virtualSeconds", JsonNumbers.seconds(run.nowNanos()));
                  json.writeArrayFieldStart("faults");
                  for (FaultPeriod each : run.faultHistory().periods()) {
                    if (actionNanos.contains(each.fromNanos())) {
                      continue; // An operator action, not a fault.
                    }
                    json.writeStartObject();
                    json.writeStringField("entry", each.entry());
                    json.writeStringField("command", each.command());
                    JsonText.strings(
                        json, "nodes", each.nodes().stream().map(NodeId::name).toList());
                    span(json, each.fromNanos(), each.toNanos());
                    json.writeEndObject();
                  }
                  json.writeEndArray();
                }));
  }

  private CompletionStage<HttpResponse> log(Call call) {
    OptionalLong at = call.nanos("at");
    String name = call.parameter("level").orElse(Level.INFO.label());
    Level minLevel =
        Arrays.stream(Level.values())
            .filter(level -> level.label().equals(name))
            .findFirst()
            .orElseThrow(
                () ->
                    HttpProblem.badRequest(
                        "level must be debug, info, warn or error, got " + name));
    return sandboxes.query(
        call.id(),
        run ->
            Bodies.json(
                json -> {
                  json.writeNumberField("virtualSeconds", JsonNumbers.seconds(run.nowNanos()));
                  json.writeArrayFieldStart("lines");
                  for (Entry line :
                      run.feed()
                          .around(at.orElse(run.nowNanos()), minLevel, LINES_BEFORE, LINES_AFTER)) {
                    json.writeStartObject();
                    json.writeStringField("id", line.position().toString());
                    EventPages.write(json, line);
                    json.writeEndObject();
                  }
                  json.writeEndArray();
                }));
  }

  /** Writes a time range; {@code to} is null while it is open. */
  private static void span(JsonGenerator json, long fromNanos, OptionalLong toNanos)
      throws IOException {
    json.writeNumberField("from", JsonNumbers.seconds(fromNanos));
    json.writeNumberField("to", JsonNumbers.seconds(toNanos));
  }
}
