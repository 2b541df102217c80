package dev.skew.serve.http;

import dev.skew.rehearse.catalog.Catalog;
import dev.skew.rehearse.handbook.Handbook;
import dev.skew.serve.cluster.ClusterMetrics;
import dev.skew.serve.history.HistorySources;
import dev.skew.serve.http.content.DocsPage;
import dev.skew.serve.http.content.GrafanaDashboardEndpoints;
import dev.skew.serve.http.content.OperationsEndpoints;
import dev.skew.serve.http.content.WebUi;
import dev.skew.serve.http.draft.DraftEndpoints;
import dev.skew.serve.http.jaeger.JaegerEndpoints;
import dev.skew.serve.http.job.AuditEndpoints;
import dev.skew.serve.http.job.AuditGuard;
import dev.skew.serve.http.job.BacktestEndpoints;
import dev.skew.serve.http.job.DebtEndpoints;
import dev.skew.serve.http.job.RuleFileEndpoints;
import dev.skew.serve.http.job.ScoreEndpoints;
import dev.skew.serve.http.job.SearchEndpoints;
import dev.skew.serve.http.job.SweepEndpoints;
import dev.skew.serve.http.job.TuningEndpoints;
import dev.skew.serve.http.job.TuningReader;
import dev.skew.serve.http.people.PeopleEndpoints;
import dev.skew.serve.http.routing.Authenticator;
import dev.skew.serve.http.routing.ClientSockets;
import dev.skew.serve.http.routing.ClusterPeers;
import dev.skew.serve.http.routing.Endpoint;
import dev.skew.serve.http.routing.HttpConfiguration;
import dev.skew.serve.http.routing.HttpSettings;
import dev.skew.serve.http.routing.RequestRouter;
import dev.skew.serve.http.routing.ServerMetrics;
import dev.skew.serve.http.routing.Streams;
import dev.skew.serve.http.sandbox.ApplicableFaultEndpoints;
import dev.skew.serve.http.sandbox.Attempts;
import dev.skew.serve.http.sandbox.ClockEndpoints;
import dev.skew.serve.http.sandbox.CommandEndpoints;
import dev.skew.serve.http.sandbox.CommandRateLimiter;
import dev.skew.serve.http.sandbox.CourseEndpoints;
import dev.skew.serve.http.sandbox.DebriefEndpoints;
import dev.skew.serve.http.sandbox.DrillEndpoints;
import dev.skew.serve.http.sandbox.DrillPacer;
import dev.skew.serve.http.sandbox.FinalScores;
import dev.skew.serve.http.sandbox.ForkEndpoints;
import dev.skew.serve.http.sandbox.HistoryEndpoints;
import dev.skew.serve.http.sandbox.LessonEndpoints;
import dev.skew.serve.http.sandbox.ReadinessEndpoints;
import dev.skew.serve.http.sandbox.RoomEndpoints;
import dev.skew.serve.http.sandbox.RoomLinkEndpoints;
import dev.skew.serve.http.sandbox.RunArchiver;
import dev.skew.serve.http.sandbox.RunbookEndpoints;
import dev.skew.serve.http.sandbox.SandboxEndpoints;
import dev.skew.serve.http.sandbox.SandboxFactory;
import dev.skew.serve.http.sandbox.ShellEndpoints;
import dev.skew.serve.http.sandbox.StoredDebriefEndpoints;
import dev.skew.serve.http.sandbox.StoryEndpoints;
import dev.skew.serve.http.sandbox.SummaryEndpoints;
import dev.skew.serve.http.scenario.ProjectScenario;
import dev.skew.serve.http.scenario.ScenarioDirectory;
import dev.skew.serve.http.scenario.ScenarioEndpoints;
import dev.skew.serve.http.telemetry.AlertmanagerEndpoints;
import dev.skew.serve.http.telemetry.EventEndpoints;
import dev.skew.serve.http.telemetry.ObservationEndpoints;
import dev.skew.serve.http.telemetry.PrometheusEndpoints;
import dev.skew.serve.http.telemetry.SceneEndpoints;
import dev.skew.serve.http.telemetry.ScrapeEndpoints;
import dev.skew.serve.http.telemetry.SqlQueue;
import dev.skew.serve.http.telemetry.TimelineEndpoints;
import dev.skew.serve.http.telemetry.TraceEndpoints;
import dev.skew.serve.http.telemetry.WriteEndpoints;
import dev.skew.serve.job.JobResources;
import dev.skew.serve.job.Jobs;
import dev.skew.serve.job.Sweeps;
import dev.skew.serve.job.Tunings;
import dev.skew.serve.journal.Database;
import dev.skew.serve.journal.JournalException;
import dev.skew.serve.journal.JournalProbe;
import dev.skew.serve.journal.JournalSettings;
import dev.skew.serve.people.People;
import dev.skew.serve.people.PersonalData;
import dev.skew.serve.sandbox.BudgetedRunner;
import dev.skew.serve.sandbox.MemoryBudget;
import dev.skew.serve.sandbox.Pacer;
import dev.skew.serve.sandbox.Sandboxes;
import dev.skew.serve.team.DebriefStore;
import dev.skew.training.course.Course;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.http.javadsl.Http;
import org.apache.pekko.http.javadsl.ServerBinding;
import org.apache.pekko.http.javadsl.coding.Coder;
import org.apache.pekko.http.javadsl.server.Directives;
import org.apache.pekko.http.javadsl.server.Route;
import org.apache.pekko.stream.Materializer;
import org.jspecify.annotations.Nullable;

/** Assembles the endpoints and binds them to a port. */
public final class HttpServer {

  /** The time that in-flight requests get to complete at shutdown. */
  private static final Duration SHUTDOWN_GRACE = Duration.ofSeconds(5);

  /** How often a server looks for debriefs that a failed server has left incomplete. */
  private static final Duration DEBRIEF_RETRY = Duration.ofMinutes(5);

  private static final DispatcherSelector LONG_WORK =
      DispatcherSelector.fromConfig("skew.blocking-dispatcher");

  private final ActorSystem<?> system;
  private final HttpSettings settings;
  private final JournalProbe probe;
  private final Executor blocking;
  private final ScenarioDirectory scenarios;
  private final SandboxFactory factory;
  private final List<Endpoint> endpoints = new ArrayList<>();
  private final RequestRouter router;
  private final Attempts attempts;
  private final Runnable resumeDebriefs;
  private final Tunings tunings;
  private final ClientSockets clients = new ClientSockets();

  /**
   * @param url the base URL at which other cluster members reach this server; empty if standalone
   */
  public HttpServer(
      ActorSystem<?> system,
      RunArchiver archiver,
      String url,
      HttpSettings settings,
      MemoryBudget budget,
      Course course,
      @Nullable ProjectScenario project,
      String version) {
    this.system = system;
    this.settings = settings;
    this.probe = probe(system);
    Sandboxes sandboxes = archiver.sandboxes();
    this.blocking = system.dispatchers().lookup(LONG_WORK);
    this.scenarios = new ScenarioDirectory(Catalog.served(settings.scenarios()), project);
    this.factory = new SandboxFactory(sandboxes, settings.limits(), budget);
    this.attempts = new Attempts(archiver, settings.limits());
    this.resumeDebriefs = () -> archiver.debriefs().resumeInterrupted(url);
    Streams streams = new Streams(settings.limits().streams());
    ServerMetrics metrics = new ServerMetrics(streams::count);
    ClusterPeers peers = new ClusterPeers(system, url);
    Database database = new Database(journal(system));
    Jobs jobs = new Jobs(system, database);
    PersonalData personal = personalData(archiver, database);
    JobResources resources = new JobResources(system, jobs, budget);
    this.tunings = new Tunings(system, jobs, resources, tuningReader());

    endpoints.addAll(serverEndpoints(sandboxes, peers, metrics, budget, jobs).all(version));
    endpoints.addAll(DocsPage.endpoints());
    endpoints.addAll(new OperationsEndpoints(Handbook.read()).all());
    endpoints.addAll(new PeopleEndpoints(personal.people(), personal).all());
    endpoints.addAll(new ScenarioEndpoints(scenarios).all());
    endpoints.addAll(new SandboxEndpoints(archiver, scenarios, factory, course).all());
    endpoints.addAll(
        new IncidentEndpoints(system, jobs, database, scenarios, factory, blocking).all());
    addTraining(archiver, personal.people(), course);
    addJobs(jobs, resources, course);
    addSandbox(new FinalScores(archiver), course, streams, version);
    this.router = router(sandboxes, peers, metrics, personal.people());
  }

  private void addTraining(RunArchiver archiver, People people, Course course) {
    DebriefStore debriefs = archiver.debriefs().store();
    endpoints.addAll(new CourseEndpoints(archiver, factory, course).all());
    endpoints.addAll(
        new ReadinessEndpoints(archiver.team(), archiver.sandboxes(), debriefs, people, course)
            .all());
    endpoints.addAll(
        new StoredDebriefEndpoints(archiver.team(), archiver.sandboxes(), debriefs).all());
    endpoints.addAll(new LessonEndpoints(archiver, factory, course).all());
    endpoints.addAll(new SummaryEndpoints(course).all());
    endpoints.addAll(new TeamEndpoints(archiver.team(), scenarios).all());
    endpoints.addAll(new RoomLinkEndpoints(people, archiver.debriefs()).all());
    endpoints.addAll(new RoomEndpoints().all());
  }

  private void addJobs(Jobs jobs, JobResources resources, Course course) {
    Sweeps sweeps = new Sweeps(system, jobs, Runtime.getRuntime().availableProcessors());
    AuditGuard audits =
        new AuditGuard(system, factory.budget(), settings.limits().auditTime(), clients);
    HistorySources sources = settings.historySources();
    endpoints.addAll(new SweepEndpoints(sweeps, scenarios, factory).all());
    endpoints.addAll(new DebtEndpoints(sweeps, scenarios, factory).all());
    endpoints.addAll(new DraftEndpoints(scenarios, factory, sources, blocking).all());
    endpoints.addAll(new AuditEndpoints(sources, audits, blocking).all());
    endpoints.addAll(new RuleFileEndpoints(scenarios, factory, audits, blocking).all());
    endpoints.addAll(new TuningEndpoints(jobs, tunings, tuningReader(), audits, blocking).all());
    endpoints.addAll(new BacktestEndpoints(jobs, resources, sources, blocking).all());
    endpoints.addAll(new ScoreEndpoints(jobs, resources, course, factory, blocking).all());
    endpoints.addAll(new SearchEndpoints(jobs, resources, scenarios, factory).all());
  }

  /** The routes that control and observe the run of one sandbox. */
  private void addSandbox(FinalScores scores, Course course, Streams streams, String version) {
    BudgetedRunner runner = new BudgetedRunner(factory.budget());
    SqlQueue sql = new SqlQueue(blocking);
    DrillPacer pacer = new DrillPacer(system);
    Duration queryTime = settings.limits().queryTime();
    endpoints.addAll(new ClockEndpoints().all());
    endpoints.addAll(new CommandEndpoints(rate()).all(pacer));
    endpoints.addAll(new ApplicableFaultEndpoints(blocking).all());
    endpoints.addAll(new EventEndpoints(system.executionContext(), streams).all());
    endpoints.addAll(new ObservationEndpoints(queryTime, sql).all());
    endpoints.addAll(new TimelineEndpoints().all());
    endpoints.addAll(new TraceEndpoints().all());
    endpoints.addAll(new JaegerEndpoints().all());
    endpoints.addAll(new AlertmanagerEndpoints().all());
    endpoints.addAll(new ScrapeEndpoints().all());
    endpoints.addAll(new PrometheusEndpoints(queryTime).all());
    endpoints.addAll(new SceneEndpoints(runner, blocking).all());
    endpoints.addAll(new WriteEndpoints(runner, blocking).all());
    endpoints.addAll(new GrafanaDashboardEndpoints(Catalog.bundled()).all());
    endpoints.addAll(new RunbookEndpoints().all());
    endpoints.addAll(new ShellEndpoints(pacer, scores, sql, probe).all(streams));
    endpoints.addAll(new HistoryEndpoints(factory, runner, version, blocking).all());
    endpoints.addAll(new ForkEndpoints(factory, runner, blocking).all());
    endpoints.addAll(new StoryEndpoints(factory, blocking).all());
    endpoints.addAll(new DrillEndpoints(blocking).all(pacer));
    endpoints.addAll(new DebriefEndpoints(scores, scores.debriefs().replays(), course).all());
  }

  private TuningReader tuningReader() {
    return new TuningReader(scenarios, factory, settings.historySources());
  }

  private CommandRateLimiter rate() {
    return new CommandRateLimiter(settings.limits().commandRate(), System::nanoTime);
  }

  /** Uses a separate dispatcher, so that long reports do not delay authentication. */
  private PersonalData personalData(RunArchiver archiver, Database database) {
    Executor own = system.dispatchers().lookup(DispatcherSelector.blocking());
    return new PersonalData(
        new People(database, own),
        archiver.sandboxes(),
        archiver.team(),
        archiver.debriefs().store(),
        database,
        own);
  }

  private ServerEndpoints serverEndpoints(
      Sandboxes sandboxes, ClusterPeers peers, ServerMetrics http, MemoryBudget budget, Jobs jobs) {
    return new ServerEndpoints(
        sandboxes,
        settings.limits().sandboxes(),
        peers,
        probe,
        List.of(http, budget, Pacer::collectLag, jobs.metrics(), new ClusterMetrics(system)));
  }

  private RequestRouter router(
      Sandboxes sandboxes, ClusterPeers peers, ServerMetrics metrics, People people) {
    List<Endpoint> routes = Stream.concat(endpoints.stream(), new WebUi().all().stream()).toList();
    return new RequestRouter(
        routes,
        sandboxes,
        peers,
        new Authenticator(settings, people),
        metrics,
        Materializer.createMaterializer(system));
  }

  /** Uses a separate dispatcher, so that long reports do not delay the probe. */
  private static JournalProbe probe(ActorSystem<?> system) {
    return new JournalProbe(
        journal(system), system.dispatchers().lookup(DispatcherSelector.blocking()));
  }

  private static JournalSettings journal(ActorSystem<?> system) {
    try {
      return JournalSettings.from(system.settings().config());
    } catch (JournalException e) {
      throw new IllegalArgumentException("the actor system has no valid journal settings", e);
    }
  }

  /** The API endpoints, without the web UI. */
  List<Endpoint> endpoints() {
    return endpoints;
  }

  /** Serves requests until the actor system terminates. */
  public CompletionStage<ServerBinding> start() {
    Duration interval =
        Duration.ofSeconds(
            Math.max(1, Math.min(600, settings.limits().attemptTime().toSeconds() / 10)));
    system
        .scheduler()
        .scheduleWithFixedDelay(
            interval, interval, attempts::abandonExpired, system.executionContext());
    system
        .scheduler()
        .scheduleWithFixedDelay(
            Duration.ZERO, DEBRIEF_RETRY, resumeDebriefs, system.executionContext());
    return Http.get(system)
        .newServerAt(settings.host(), settings.port())
        .withSettings(HttpConfiguration.settings(system, clients))
        .bind(route())
        .thenApply(
            binding -> {
              tunings.resumeInterrupted();
              return binding.addToCoordinatedShutdown(SHUTDOWN_GRACE, system);
            });
  }

  private Route route() {
    return HttpConfiguration.withProblemResponses(
        () ->
            Directives.encodeResponseWith(
                List.of(Coder.NoCoding, Coder.Gzip),
                () -> Directives.decodeRequest(() -> Directives.handle(router::handle))));
  }
}
