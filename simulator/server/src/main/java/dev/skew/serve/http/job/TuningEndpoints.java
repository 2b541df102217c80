package dev.skew.serve.http.job;

import static org.apache.pekko.http.javadsl.model.HttpMethods.DELETE;
import static org.apache.pekko.http.javadsl.model.HttpMethods.GET;

import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.JsonText;
import dev.skew.observe.pager.Routing;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.MonitoringProfile;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.tune.PlannedScenario;
import dev.skew.rehearse.tune.advice.Tuner;
import dev.skew.rehearse.tune.advice.TuningPlan;
import dev.skew.rehearse.tune.rule.RuleSet;
import dev.skew.rehearse.tune.trial.Experiment;
import dev.skew.serve.http.routing.Call;
import dev.skew.serve.http.routing.Endpoint;
import dev.skew.serve.http.routing.Endpoint.Access;
import dev.skew.serve.http.routing.HttpProblem;
import dev.skew.serve.http.routing.Responses;
import dev.skew.serve.http.sandbox.SandboxFactory;
import dev.skew.serve.http.scenario.MonitoringRequest;
import dev.skew.serve.http.scenario.ScenarioDirectory;
import dev.skew.serve.job.Jobs;
import dev.skew.serve.job.TuningOrder;
import dev.skew.serve.job.TuningTask;
import dev.skew.serve.sandbox.MonitoringSetup;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** Endpoints that evaluate alert rules over many runs, as {@code skew tune} does. */
public record TuningEndpoints(
    Jobs jobs, ScenarioDirectory scenarios, SandboxFactory factory, Executor blocking) {

  public List<Endpoint> all() {
    return List.of(
        Access.SERVER.post("/api/tunings", this::start),
        JobResponses.route(GET, "/api/tunings/{tuning}", id -> jobs.status(TuningTask.name(id))),
        JobResponses.route(
            DELETE, "/api/tunings/{tuning}", id -> jobs.cancel(TuningTask.name(id))));
  }

  private CompletionStage<HttpResponse> start(Call call) {
    return call.json(TuningRequest.class)
        .thenComposeAsync(request -> submit(call, request), blocking);
  }

  private CompletionStage<HttpResponse> submit(Call call, TuningRequest request) {
    request.monitoring().requireRules();
    try {
      TuningOrder order = request.hasScenario() ? inScenario(request) : planned(request);
      return Responses.startJob(
          call,
          "/api/tunings",
          order.monitoring().notes(),
          id -> jobs.start(new TuningTask(id, order)));
    } catch (BadFileException e) {
      throw MonitoringRequest.invalid("rules", e);
    } catch (IllegalArgumentException e) {
      throw HttpProblem.badRequest(e);
    }
  }

  private TuningOrder inScenario(TuningRequest request) throws BadFileException {
    if (request.faults() != null) {
      throw HttpProblem.badRequest("faults selects automatic faults; remove it or the scenario");
    }
    ScenarioDirectory.ScenarioSource source =
        scenarios.resolve(request.scenario()).withModel(request.model());
    Scenario scenario = factory.read(source, request.monitoring());
    Inputs inputs = Inputs.read(request, scenario, scenario.model());
    Experiment experiment = Experiment.byClass(scenario);
    if (experiment.faults().isEmpty()) {
      throw HttpProblem.badRequest("the scenario has " + experiment.whyNoFaults());
    }
    return inputs.toSpec(
        Tuner.Setup.of(inputs.book(), List.of(experiment), request.seeds()),
        Optional.empty(),
        Map.of(scenario.name(), source.text()));
  }

  private static TuningOrder planned(TuningRequest request) throws BadFileException {
    Model model =
        Objects.requireNonNullElse(ScenarioDirectory.selectedModel(request.model()), Model.DEFAULT);
    Inputs inputs = Inputs.read(request, request.monitoring().referenceScenario(), model);
    TuningPlan plan =
        TuningPlan.of(inputs.book(), inputs.old(), inputs.profile(), model)
            .only(Objects.requireNonNullElse(request.faults(), List.of()));
    return inputs.toSpec(
        plan.setup(inputs.book(), request.seeds()),
        Optional.of(plan),
        plan.scenarios().stream()
            .collect(Collectors.toMap(PlannedScenario::name, PlannedScenario::text)));
  }

  /** The parsed files of a request. */
  private record Inputs(
      TuningRequest stored,
      Model model,
      MonitoringProfile profile,
      MonitoringSetup monitoring,
      RuleSet book,
      Optional<RuleSet> old) {

    static Inputs read(TuningRequest request, Scenario scenario, Model model)
        throws BadFileException {
      TuningRequest stored = request.stored(model);
      MonitoringSetup monitoring = stored.monitoring().read(scenario);
      Routing routing = monitoring.alerting().routingFor(model);
      Optional<RuleSet> old = Optional.empty();
      if (stored.against() != null) {
        MonitoringRequest against = new MonitoringRequest(stored.against(), null, null);
        old = Optional.of(RuleSet.of(against.read("against", scenario).rules(), routing));
      }
      return new Inputs(
          stored,
          model,
          scenario.monitoring(),
          monitoring,
          RuleSet.of(monitoring.rules(), routing),
          old);
    }

    TuningOrder toSpec(Tuner.Setup setup, Optional<TuningPlan> plan, Map<String, String> texts) {
      return new TuningOrder(
          JsonText.of(stored),
          model,
          profile,
          monitoring,
          old.map(setup::against).orElse(setup).rates(stored.rates()),
          stored.gate(),
          plan,
          texts);
    }
  }
}
