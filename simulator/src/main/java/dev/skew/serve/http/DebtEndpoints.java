package dev.skew.serve.http;

import static org.apache.pekko.http.javadsl.model.HttpMethods.DELETE;
import static org.apache.pekko.http.javadsl.model.HttpMethods.GET;
import static org.apache.pekko.http.javadsl.model.HttpMethods.POST;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.skew.kernel.text.BadFileException;
import dev.skew.rehearse.ledger.Decision;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.serve.http.Endpoint.Access;
import dev.skew.serve.sandbox.MonitoringNotes;
import dev.skew.serve.sweep.Sweeps;
import dev.skew.serve.sweep.Trade;
import dev.skew.serve.sweep.Workload;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.jspecify.annotations.Nullable;

/** The truth debt ledger: what a decision costs, by a sweep without it and with it. */
record DebtEndpoints(
    Sweeps sweeps, DebtFolder decisions, ScenarioFolder scenarios, Founder founder) {

  private static final long MOST_SEEDS = 1000;

  List<Endpoint> all() {
    return List.of(
        new Endpoint(GET, "/api/debts", Access.SERVER, this::list),
        new Endpoint(POST, "/api/debts", Access.SERVER, this::begin),
        JobResponses.route(GET, "/api/debts/{debt}", sweeps::price),
        JobResponses.route(DELETE, "/api/debts/{debt}", this::cancel));
  }

  private CompletionStage<HttpResponse> list(Call call) {
    return Answers.now(
        Bodies.json(
            json -> {
              json.writeArrayFieldStart("decisions");
              for (String name : decisions.names()) {
                Decision decision = read(name, decisions.text(name));
                json.writeStartObject();
                json.writeStringField("name", name);
                json.writeStringField("decision", decision.name());
                json.writeStringField("principal", decision.principal());
                json.writeEndObject();
              }
              json.writeEndArray();
            }));
  }

  /**
   * What shall be priced.
   *
   * @param decision a name, or the text of a decision's file
   * @param scenario the workload, where it is not the one that the decision names
   * @param firstSeed 1 unless given
   * @param lastSeed included; 10 unless given
   * @param model overrides the scenario's model version
   */
  record DebtOrder(
      @Nullable String decision,
      @Nullable JsonNode scenario,
      @Nullable Long firstSeed,
      @Nullable Long lastSeed,
      @Nullable Integer model) {}

  private CompletionStage<HttpResponse> begin(Call call) {
    return call.json(DebtOrder.class)
        .thenCompose(
            order -> {
              Trade trade = trade(order);
              long first = order.firstSeed() == null ? 1 : order.firstSeed();
              long last = order.lastSeed() == null ? first + 9 : order.lastSeed();
              SweepEndpoints.requireSeeds(first, last, 2, MOST_SEEDS);
              return Answers.begun(
                  "/api/debts", MonitoringNotes.NONE, id -> sweeps.begin(id, trade, first, last));
            });
  }

  private Trade trade(DebtOrder order) {
    String given =
        Problem.required(order.decision(), "decision", "a name or the contents of a decision file");
    boolean isName = given.indexOf('\n') < 0;
    String file = isName ? given : "decision";
    Decision decision = read(file, isName ? decisions.text(given) : given);
    ScenarioFolder.Named named =
        scenarios.resolve(
            order.scenario() == null
                ? TextNode.valueOf(DebtFolder.scenarioBeside(decision.scenario()))
                : order.scenario());
    Scenario scenario = founder.read(named.under(order.model()));
    int model = scenario.model().number();
    Workload without = new Workload(named.file(), named.text(), model);
    Workload with;
    try {
      with =
          new Workload(
              named.file() + " with the decision",
              decision.applyTo(named.file(), named.text()),
              model);
    } catch (BadFileException e) {
      throw Problem.invalid("decision", e.problems());
    }
    founder.read(new ScenarioFolder.Named(with.file(), with.text(), scenario.model()));
    return new Trade(decision, scenario.duration(), without, with);
  }

  private static Decision read(String file, String text) {
    try {
      return Decision.read(file, text);
    } catch (BadFileException e) {
      throw Problem.invalid("decision", e.problems());
    }
  }

  private CompletionStage<String> cancel(String id) {
    return sweeps.cancel(id).thenCompose(canceled -> sweeps.price(id));
  }
}
