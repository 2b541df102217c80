package dev.skew.serve.http.job;

import static org.apache.pekko.http.javadsl.model.HttpMethods.DELETE;
import static org.apache.pekko.http.javadsl.model.HttpMethods.GET;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.skew.alerts.DebtRequest;
import dev.skew.alerts.ledger.Decision;
import dev.skew.kernel.text.JsonObject;
import dev.skew.kernel.text.Suggestions;
import dev.skew.rehearse.catalog.Catalog;
import dev.skew.rehearse.catalog.EntryKind;
import dev.skew.rehearse.scenario.Model;
import dev.skew.runs.input.ScenarioFile;
import dev.skew.runs.job.OptionStyle;
import dev.skew.serve.http.routing.Call;
import dev.skew.serve.http.routing.Endpoint;
import dev.skew.serve.http.routing.Endpoint.Access;
import dev.skew.serve.http.routing.HttpProblem;
import dev.skew.serve.http.routing.Responses;
import dev.skew.serve.http.sandbox.SandboxFactory;
import dev.skew.serve.http.scenario.ScenarioDirectory;
import dev.skew.serve.job.SweepSpec;
import dev.skew.serve.job.Sweeps;
import dev.skew.serve.job.Workload;
import dev.skew.serve.sandbox.MonitoringNotes;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.jspecify.annotations.Nullable;

/** Endpoints of the truth debt ledger, which prices a decision by sweeps with and without it. */
public record DebtEndpoints(Sweeps sweeps, ScenarioDirectory scenarios, SandboxFactory factory) {

  private static final long MAX_SEEDS = 1000;

  public List<Endpoint> all() {
    return List.of(
        Access.SERVER.get("/api/debts", this::list),
        Access.SERVER.post("/api/debts", DebtBody.class, this::start),
        JobResponses.route(GET, "/api/debts/{debt}", sweeps::price),
        JobResponses.route(DELETE, "/api/debts/{debt}", this::cancel));
  }

  private CompletionStage<HttpResponse> list(Call call) {
    return Responses.json(
        json ->
            json.putObjects(
                "decisions", scenarios.catalog().list(EntryKind.DECISION), DebtEndpoints::write));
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
  record DebtBody(
      @Nullable String decision,
      @Nullable JsonNode scenario,
      @Nullable Long firstSeed,
      @Nullable Long lastSeed,
      @Nullable Integer model) {}

  private CompletionStage<HttpResponse> start(Call call, DebtBody body) {
    DebtRequest request = request(body);
    List<Workload> both = List.of(workload(request.without()), workload(request.with()));
    return Responses.startJob(
        call,
        "/api/debts",
        MonitoringNotes.NONE,
        id ->
            sweeps.start(
                new SweepSpec(
                    id,
                    both,
                    request.firstSeed(),
                    request.lastSeed(),
                    request,
                    MonitoringNotes.NONE)));
  }

  private DebtRequest request(DebtBody body) {
    String given =
        HttpProblem.required(
            body.decision(), "decision", "a name or the contents of a decision file");
    boolean isName = given.indexOf('\n') < 0;
    Decision decision = isName ? read(given, decisionText(given)) : read("decision", given);
    JsonNode scenario =
        body.scenario() == null ? TextNode.valueOf(decision.builtInScenario()) : body.scenario();
    ScenarioDirectory.ScenarioSource source = scenarios.resolve(scenario).withModel(body.model());
    ScenarioFile workload = source.asFile(factory.read(source));
    long first = body.firstSeed() == null ? 1 : body.firstSeed();
    long last =
        body.lastSeed() == null ? first + DebtRequest.DEFAULT_SEED_COUNT - 1 : body.lastSeed();
    SweepEndpoints.requireSeeds(first, last, DebtRequest.MIN_SEED_COUNT, MAX_SEEDS);
    return DebtRequest.of(decision, workload, first, last, OptionStyle.FIELDS);
  }

  /** Checks the limits of the server, since a decision can enlarge the scenario. */
  private Workload workload(ScenarioFile file) {
    String name = file.file().toString();
    Model model = file.scenario().model();
    factory.read(new ScenarioDirectory.ScenarioSource(name, file.text(), model));
    return new Workload(name, file.text(), model.number());
  }

  private String decisionText(String name) {
    Optional<Catalog.Entry> entry = scenarios.catalog().find(EntryKind.DECISION, name);
    if (entry.isEmpty()) {
      String hint = Suggestions.hint(name, scenarios.catalog().names(EntryKind.DECISION));
      throw HttpProblem.badRequest("unknown decision '" + name + "'" + hint);
    }
    return entry.get().text();
  }

  private static Decision read(String file, String text) {
    return HttpProblem.parseFile("decision", () -> Decision.read(file, text));
  }

  private CompletionStage<String> cancel(String id) {
    return sweeps.cancel(id).thenCompose(canceled -> sweeps.price(id));
  }
}
