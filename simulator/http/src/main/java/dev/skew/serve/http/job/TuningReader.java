package dev.skew.serve.http.job;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.skew.alerts.Answers;
import dev.skew.alerts.TuneRequest;
import dev.skew.alerts.TuneTarget;
import dev.skew.alerts.report.TuneFormat;
import dev.skew.history.load.HistoryRequest;
import dev.skew.kernel.text.JsonText;
import dev.skew.monitoring.input.RuleFiles;
import dev.skew.observe.alert.RuleFile;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.runs.input.ScenarioFile;
import dev.skew.runs.job.OptionStyle;
import dev.skew.serve.history.HistorySources;
import dev.skew.serve.http.routing.Bodies;
import dev.skew.serve.http.routing.HttpProblem;
import dev.skew.serve.http.sandbox.SandboxFactory;
import dev.skew.serve.http.scenario.MonitoringRequest;
import dev.skew.serve.http.scenario.RuleField;
import dev.skew.serve.http.scenario.ScenarioDirectory;
import dev.skew.serve.http.scenario.ScenarioDirectory.ScenarioSource;
import dev.skew.serve.job.ClientOptions;
import dev.skew.serve.job.JobOrder;
import dev.skew.serve.job.TuningSpec;
import dev.skew.serve.job.TuningTask;
import dev.skew.serve.sandbox.MonitoringSetup;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Turns the body of a request into a {@link TuneRequest}, with the server's scenarios and sources.
 */
public record TuningReader(
    ScenarioDirectory scenarios, SandboxFactory factory, HistorySources sources)
    implements TuningSpec.Reader {

  private static final int MAX_SCENARIOS = 20;

  /**
   * What to simulate.
   *
   * @param files the monitoring files of the request, and any that a project adds
   * @param reference the scenario for whose profile the rules are parsed
   */
  private record Selection(TuneTarget target, MonitoringRequest files, Scenario reference) {}

  @Override
  public TuningSpec readStored(String order) {
    ObjectNode fields = (ObjectNode) JsonText.parse(order);
    fields.remove(List.of("history", "pageBudget", "holdout", "episodes", "acceptGuesses"));
    try {
      return read(
          Bodies.read(fields.toString().getBytes(StandardCharsets.UTF_8), TuningBody.class));
    } catch (HttpProblem e) {
      throw new IllegalStateException(
          "the server refuses its request (%s)".formatted(e.getMessage()), e);
    }
  }

  TuningSpec read(TuningBody body) {
    return read(body, body.requestsRuns());
  }

  /** A request for the plan asks for the runs, even if it has a history. */
  TuningSpec readForPlan(TuningBody body) {
    return read(body, /* requestsRuns= */ true);
  }

  private TuningSpec read(TuningBody body, boolean requestsRuns) {
    body.requireOneTarget();
    body.validate(OptionStyle.FIELDS);
    Selection selection = select(body, requestsRuns);
    TuneTarget target = selection.target();
    TuningBody stored = body.stored(selection.files(), target.model());
    MonitoringSetup monitoring = stored.monitoring().read(selection.reference());
    Optional<ClientOptions> client = Optional.ofNullable(body.client);
    Optional<ClientOptions.Names> names = client.map(ClientOptions::names);
    String routingName = names.map(ClientOptions.Names::routing).orElse("routing");
    Optional<RuleFile> against =
        Optional.ofNullable(stored.against)
            .map(files -> new MonitoringRequest(files, null, null))
            .map(files -> files.read("against", selection.reference()).rules())
            .map(file -> renamed(file, names.map(ClientOptions.Names::against)));
    Optional<HistoryRequest> history =
        HistoryField.of(body.history).map(field -> field.read(sources));
    TuneRequest request =
        new TuneRequest(
            renamed(rules(selection, monitoring), names.map(ClientOptions.Names::rules)),
            against,
            monitoring.routing(),
            body.uploads().orElseGet(() -> selection.files().audited(monitoring, routingName)),
            target,
            body.seeds(target),
            new TuneRequest.NoiseSources(body.quietSeeds(), history, body.policyWithAnswers()),
            stored,
            client.isPresent() ? OptionStyle.FLAGS : OptionStyle.FIELDS);

    Optional<TuneFormat> format = body.reportFormat();
    format.ifPresent(each -> each.requireContent(request.gate(), OptionStyle.FIELDS));
    return new TuningSpec(
        request,
        new JobOrder(
            JsonText.of(stored),
            monitoring.notes().with(selection.files().notes()).with(request.notes()),
            JobResponses.parallelRuns(body.jobs)),
        new TuningTask.Options(
            monitoring.files().sources(),
            !Boolean.FALSE.equals(body.cache),
            format,
            Boolean.TRUE.equals(body.details),
            Boolean.TRUE.equals(body.export),
            client),
        body.obstacle());
  }

  private static RuleFile renamed(RuleFile file, Optional<String> name) {
    return new RuleFile(name.orElse(file.name()), file.groups(), file.notes(), file.skipped());
  }

  /** Only a system has default rules: the built-in ones that apply to it. */
  private static RuleFile rules(Selection selection, MonitoringSetup monitoring) {
    if (selection.target() instanceof TuneTarget.OwnSystem own
        && RuleField.isAbsent(selection.files().rules())) {
      return RuleFiles.onSystem(List.of(), own.system().scenario()).merged();
    }
    selection.files().requireRules();
    return monitoring.rules();
  }

  private Selection select(TuningBody body, boolean requestsRuns) {
    if (body.scenario != null) {
      return timelines(body.scenario, body);
    }
    boolean adopts = !Boolean.FALSE.equals(body.adopt);
    if (body.system != null) {
      return ownSystem(body, adopts);
    }
    Model model =
        Objects.requireNonNullElse(ScenarioDirectory.selectedModel(body.model), Model.DEFAULT);
    Scenario reference = body.monitoring().referenceScenario();
    return new Selection(
        new TuneTarget.Automatic(
            reference.monitoring(), model, body.faults(), adopts, requestsRuns),
        body.monitoring(),
        reference);
  }

  private Selection ownSystem(TuningBody body, boolean adopts) {
    ScenarioSource source = resolve(body.system, body);
    MonitoringRequest files = scenarios.monitoring(source, body.monitoring());
    Answers answers = Answers.parse(body.answers(), OptionStyle.FIELDS);
    ScenarioFile system = answers.applyTo(system(source, files));
    Optional<ScenarioFile> earlier =
        Optional.ofNullable(body.againstSystem)
            .map(given -> system(resolve(given, body), files))
            .map(answers::applyToEarlier);
    return new Selection(
        new TuneTarget.OwnSystem(system, body.faults(), adopts, earlier), files, system.scenario());
  }

  private ScenarioFile system(ScenarioSource source, MonitoringRequest files) {
    Scenario own = source.asFile(factory.read(source)).asSystem();
    Scenario system = files.readProfile().map(own::withMonitoring).orElse(own);
    factory.monitoring(files, system); // checks the limits of the server
    return source.asFile(system);
  }

  private Selection timelines(JsonNode given, TuningBody body) {
    List<JsonNode> items = given.isArray() ? given.valueStream().toList() : List.of(given);
    if (items.isEmpty() || items.size() > MAX_SCENARIOS) {
      throw HttpProblem.badRequest(
          "scenario must be one scenario, or a list of 1 to " + MAX_SCENARIOS);
    }
    List<ScenarioSource> all = items.stream().map(item -> resolve(item, body)).toList();
    MonitoringRequest files = scenarios.monitoring(all.get(0), body.monitoring());
    List<ScenarioFile> read =
        all.stream().map(source -> source.asFile(factory.read(source, files))).toList();
    return new Selection(
        new TuneTarget.Timelines(read, body.isPerEntry()), files, read.get(0).scenario());
  }

  private ScenarioSource resolve(@Nullable JsonNode given, TuningBody body) {
    return scenarios.resolve(given).withModel(body.model);
  }
}
