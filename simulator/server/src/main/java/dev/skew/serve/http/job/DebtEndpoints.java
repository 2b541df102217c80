package dev.skew.serve.http.job;

import static org.apache.pekko.http.javadsl.model.HttpMethods.DELETE;
import static org.apache.pekko.http.javadsl.model.HttpMethods.GET;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.skew.alerts.ledger.Decision;
import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.JsonObject;
import dev.skew.kernel.text.Suggestions;
import dev.skew.rehearse.catalog.Catalog;
import dev.skew.rehearse.catalog.EntryKind;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.serve.http.routing.Call;
import dev.skew.serve.http.routing.Endpoint;
import dev.skew.serve.http.routing.Endpoint.Access;
import dev.skew.serve.http.routing.HttpProblem;
import dev.skew.serve.http.routing.Responses;
import dev.skew.serve.http.sandbox.SandboxFactory;
import dev.skew.serve.http.scenario.ScenarioDirectory;
import dev.skew.serve.job.SweepSpec;
import dev.skew.serve.job.Sweeps;
import dev.skew.serve.job.TradeOff;
import dev.skew.serve.job.Workload;
import dev.skew.serve.sandbox.MonitoringNotes;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.jspecify.annotations.Nullable;

/** Endpoints of the truth debt ledger, which prices a decision by sweeps with and without it. */
public record DebtEndpoints(
    Sweeps sweeps, Catalog catalog, ScenarioDirectory scenarios, SandboxFactory factory) {

  private static final long MAX_SEEDS = 1000;

  public List<Endpoint> all() {
    return List.of(
        Access.SERVER.get("/api/debts", this::list),
        Access.SERVER.post("/api/debts", DebtRequest.class, this::start),
        JobResponses.route(GET, "/api/debts/{debt}", sweeps::price),
        JobResponses.route(DELETE, "/api/debts/{debt}", this::cancel));
  }

  private CompletionStage<HttpResponse> list(Call call) {
    return Responses.json(
        json ->
            json.putObjects("decisions", catalog.list(EntryKind.DECISION), DebtEndpoints::write));
  }

  private static void write(JsonObject json, Catalog.Entry entry) {
    Decision decision = read(entry.name(), entry.text());
    json.put("name", entry.name())
        .put("decision", decision.name())
        .put("principal", decision.principal());
  }

  /**
   * A request to price a decision.
   *
   * @param decision a name, or the text of a decision file
   * @param scenario overrides the decision's scenario
   * @param firstSeed 1 by default
   * @param lastSeed inclusive; by default, ten seeds run
   * @param model overrides the scenario's model version
   */
  record DebtRequest(
      @Nullable String decision,
      @Nullable JsonNode scenario,
      @Nullable Long firstSeed,
      @Nullable Long lastSeed,
      @Nullable Integer model) {}

  private CompletionStage<HttpResponse> start(Call call, DebtRequest request) {
    TradeOff tradeOff = tradeOff(request);
    long first = request.firstSeed() == null ? 1 : request.firstSeed();
    long last = request.lastSeed() == null ? first + 9 : request.lastSeed();
    SweepEndpoints.requireSeeds(first, last, 2, MAX_SEEDS);
    List<Workload> both = List.of(tradeOff.without(), tradeOff.with());
    return Responses.startJob(
        call,
        "/api/debts",
        MonitoringNotes.NONE,
        id -> sweeps.start(new SweepSpec(id, both, first, last, tradeOff, MonitoringNotes.NONE)));
  }

  private TradeOff tradeOff(DebtRequest request) {
    String given =
        HttpProblem.required(
            request.decision(), "decision", "a name or the contents of a decision file");
    boolean isName = given.indexOf('\n') < 0;
    String file = isName ? given : "decision";
    Decision decision = read(file, isName ? decisionText(given) : given);
    ScenarioDirectory.ScenarioSource source =
        scenarios.resolve(
            request.scenario() == null
                ? TextNode.valueOf(scenarioName(decision.scenario()))
                : request.scenario());
    Scenario scenario = factory.read(source.withModel(request.model()));
    int model = scenario.model().number();
    Workload without = new Workload(source.file(), source.text(), model);
    Workload with;
    try {
      with =
          new Workload(
              source.file() + " with the decision",
              decision.applyTo(source.file(), source.text()),
              model);
    } catch (BadFileException e) {
      throw HttpProblem.invalid("decision", e.problems());
    }
    factory.read(new ScenarioDirectory.ScenarioSource(with.file(), with.text(), scenario.model()));
    return new TradeOff(decision, scenario.duration(), without, with);
  }

  private String decisionText(String name) {
    Optional<Catalog.Entry> entry = catalog.find(EntryKind.DECISION, name);
    if (entry.isEmpty()) {
      String hint = Suggestions.hint(name, catalog.names(EntryKind.DECISION));
      throw HttpProblem.badRequest("unknown decision '" + name + "'" + hint);
    }
    return entry.get().text();
  }

  /** Resolves a decision's scenario file to a scenario name, such as {@code debt/carts}. */
  private static String scenarioName(String file) {
    Path path = Path.of(EntryKind.DECISION.directory()).resolve(file).normalize();
    return path.toString().replace('\\', '/').replaceFirst("\\.ya?ml$", "");
  }

  private static Decision read(String file, String text) {
    try {
      return Decision.read(file, text);
    } catch (BadFileException e) {
      throw HttpProblem.invalid("decision", e.problems());
    }
  }

  private CompletionStage<String> cancel(String id) {
    return sweeps.cancel(id).thenCompose(canceled -> sweeps.price(id));
  }
}
