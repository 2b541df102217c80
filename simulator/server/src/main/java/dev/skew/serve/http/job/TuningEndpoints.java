package dev.skew.serve.http.job;

import static org.apache.pekko.http.javadsl.model.HttpMethods.DELETE;
import static org.apache.pekko.http.javadsl.model.HttpMethods.GET;

import dev.skew.alerts.advice.Tuner;
import dev.skew.alerts.advice.Tuning.Seeds;
import dev.skew.alerts.advice.TuningPlan;
import dev.skew.alerts.trial.Experiment;
import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.JsonText;
import dev.skew.observe.pager.Routing;
import dev.skew.rehearse.compose.ScenarioSections;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.MonitoringProfile;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.tune.PlannedScenario;
import dev.skew.rehearse.tune.rule.RuleSet;
import dev.skew.serve.http.routing.Call;
import dev.skew.serve.http.routing.Endpoint;
import dev.skew.serve.http.routing.Endpoint.Access;
import dev.skew.serve.http.routing.HttpProblem;
import dev.skew.serve.http.routing.Quotas;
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

  /** The runs that a system's tuning may need, as many as a search may have. */
  private static final int MAX_SYSTEM_RUNS = 10_000;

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
    if (request.hasScenario() && request.hasSystem()) {
      throw HttpProblem.badRequest(
          "system runs the faults of the catalogs, and scenario those of a timeline; send one of them");
    }
    TuningOrder order = order(call, request);
    return Responses.startJob(
        call, "/api/tunings", order.monitoring().notes(), id -> jobs.start(task(id, order)));
  }

  private static TuningTask task(String id, TuningOrder order) {
    try {
      return new TuningTask(id, order);
    } catch (IllegalArgumentException e) {
      throw HttpProblem.badRequest(e);
    }
  }

  /** Planning a large system takes a while, so it counts as a job. */
  private TuningOrder order(Call call, TuningRequest request) {
    Runnable release = call.acquire(Quotas.Kind.JOBS);
    try {
      if (request.hasSystem()) {
        return onSystem(request);
      }
      return request.hasScenario() ? inScenario(request) : planned(request);
    } catch (BadFileException e) {
      throw MonitoringRequest.invalid("rules", e);
    } catch (IllegalArgumentException e) {
      throw HttpProblem.badRequest(e);
    } finally {
      release.run();
    }
  }

  private TuningOrder onSystem(TuningRequest request) throws BadFileException {
    ScenarioDirectory.ScenarioSource source =
        scenarios.resolve(request.system()).withModel(request.model());
    MonitoringRequest files = scenarios.monitoring(source, request.monitoring());
    ScenarioSections sections =
        new ScenarioSections(source.file(), source.text(), factory.read(source));
    Scenario own = sections.asSystem();
    Scenario system = files.readProfile().map(own::withMonitoring).orElse(own);
    Inputs inputs = Inputs.read(request, files, system, system.model());
    factory.monitoring(files, system);
    Seeds seeds = request.seeds();
    TuningPlan plan =
        TuningPlan.onSystem(inputs.book(), inputs.old(), sections, system, true)
            .only(Objects.requireNonNullElse(request.faults(), List.of()));
    requireWithinLimit(plan, seeds);
    // A file with every fault of a large system would exceed the limit of a timeline.
    return inputs.toSpec(
        plan.setup(inputs.book(), seeds),
        Optional.of(plan),
        plan.scenarios().stream()
            .collect(Collectors.toMap(PlannedScenario::name, each -> each.only(List.of()).text())));
  }

  /** Outcomes decide which faults run, so all that could are counted. */
  private static void requireWithinLimit(TuningPlan plan, Seeds seeds) {
    long faults = plan.scenarios().stream().mapToLong(each -> each.faults().size()).sum();
    long runs = (faults + plan.events().size() + 1) * (seeds.last() - seeds.first() + 1);
    if (runs > MAX_SYSTEM_RUNS) {
      throw HttpProblem.badRequest(
              "this system may need %,d runs, and a job has at most %,d; use fewer seeds, or name components in faults"
                  .formatted(runs, MAX_SYSTEM_RUNS))
          .with("limit", MAX_SYSTEM_RUNS);
    }
  }

  private TuningOrder inScenario(TuningRequest request) throws BadFileException {
    if (request.faults() != null) {
      throw HttpProblem.badRequest("faults selects automatic faults; remove it or the scenario");
    }
    ScenarioDirectory.ScenarioSource source =
        scenarios.resolve(request.scenario()).withModel(request.model());
    MonitoringRequest files = scenarios.monitoring(source, request.monitoring());
    Scenario scenario = factory.read(source, files);
    Inputs inputs = Inputs.read(request, files, scenario, scenario.model());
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
    MonitoringRequest files = request.monitoring();
    Inputs inputs = Inputs.read(request, files, files.referenceScenario(), model);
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

    static Inputs read(
        TuningRequest request, MonitoringRequest files, Scenario scenario, Model model)
        throws BadFileException {
      files.requireRules();
      TuningRequest stored = request.stored(files, model);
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
