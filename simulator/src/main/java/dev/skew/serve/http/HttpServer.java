package dev.skew.serve.http;

import dev.skew.rehearse.handbook.Handbook;
import dev.skew.serve.journal.JournalException;
import dev.skew.serve.journal.JournalProbe;
import dev.skew.serve.journal.JournalSettings;
import dev.skew.serve.sandbox.BudgetedRunner;
import dev.skew.serve.sandbox.MemoryBudget;
import dev.skew.serve.sandbox.Sandboxes;
import dev.skew.serve.sweep.DurableJobs;
import dev.skew.serve.sweep.Searches;
import dev.skew.serve.sweep.Sweeps;
import java.time.Duration;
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

/** The server: every route behind one door. */
public final class HttpServer {

  /** Requests that are under way when the server stops may take so long. */
  private static final Duration FAREWELL = Duration.ofSeconds(5);

  private final ActorSystem<?> system;
  private final HttpSettings settings;
  private final List<Endpoint> endpoints;
  private final Door door;

  /**
   * @param url by which other servers of a cluster reach this one; empty where there are none
   */
  public HttpServer(
      ActorSystem<?> system,
      RunKeeper keeper,
      String url,
      HttpSettings settings,
      MemoryBudget budget,
      String version) {
    this.system = system;
    this.settings = settings;
    Sandboxes sandboxes = keeper.sandboxes();
    EventEndpoints events =
        new EventEndpoints(sandboxes, system.executionContext(), settings.limits().streams());
    ServerMetrics metrics = new ServerMetrics(events::openStreams);
    Executor blocking =
        system.dispatchers().lookup(DispatcherSelector.fromConfig("skew.blocking-dispatcher"));
    Neighbours neighbours = new Neighbours(system, url);
    ScenarioFolder scenarios = new ScenarioFolder(settings.scenarios());
    Founder founder = new Founder(sandboxes, settings.limits(), budget);
    BudgetedRunner runner = new BudgetedRunner(budget);
    DurableJobs jobs = new DurableJobs(system, journal(system));
    Sweeps sweeps = new Sweeps(system, jobs, Runtime.getRuntime().availableProcessors());
    DrillEndpoints drill = new DrillEndpoints(keeper, runner, blocking);
    SqlQueue sql = new SqlQueue(blocking);
    Skipper skipper = new Skipper(sandboxes, system);
    CommandRate rate = new CommandRate(settings.limits().commandRate());
    this.endpoints =
        Stream.of(
                new ServerEndpoints(sandboxes, neighbours, metrics, probe(system)).all(),
                DocsPage.endpoints(),
                new OperationsEndpoints(Handbook.read()).all(),
                new ScenarioEndpoints(scenarios).all(),
                new SandboxEndpoints(keeper, scenarios, founder, rate).all(skipper),
                new CourseEndpoints(keeper, founder).all(),
                new SweepEndpoints(sweeps, scenarios, founder).all(),
                new SearchEndpoints(new Searches(system, jobs), scenarios, founder).all(),
                new DebtEndpoints(sweeps, new DebtFolder(settings.scenarios()), scenarios, founder)
                    .all(),
                new RuleFileEndpoints(blocking).all(),
                new TuningEndpoints(sweeps, scenarios, founder, blocking).all(),
                events.all(),
                new ObservationEndpoints(sandboxes, settings.limits().queryTime(), sql).all(),
                new SceneEndpoints(sandboxes, runner, blocking).all(),
                new TimelineEndpoints(sandboxes).all(),
                new PrometheusEndpoints(sandboxes, settings.limits().queryTime()).all(),
                new GrafanaDashboardEndpoints(GrafanaDashboards.read(getClass().getClassLoader()))
                    .all(),
                new RunbookEndpoints(sandboxes).all(),
                new ShellEndpoints(skipper, drill, new FinalScores(keeper), sql).all(),
                new HistoryEndpoints(sandboxes, founder, runner, version, blocking).all(),
                new IncidentEndpoints(system, journal(system), founder, blocking).all(),
                new TeamEndpoints(keeper.team(), scenarios).all(),
                new ForkEndpoints(sandboxes, founder, runner, blocking).all(),
                drill.all(skipper))
            .flatMap(List::stream)
            .toList();
    this.door = door(sandboxes, neighbours, metrics);
  }

  private Door door(Sandboxes sandboxes, Neighbours neighbours, ServerMetrics metrics) {
    return new Door(
        Stream.concat(endpoints.stream(), new WebPage().all().stream()).toList(),
        sandboxes,
        neighbours,
        settings,
        metrics,
        Materializer.createMaterializer(system));
  }

  /** Has threads of its own, so that long reports do not delay it. */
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

  /** Everything that programs can ask. */
  List<Endpoint> endpoints() {
    return endpoints;
  }

  /** Answers from now on, until the actor system ends. */
  public CompletionStage<ServerBinding> start() {
    return Http.get(system)
        .newServerAt(settings.host(), settings.port())
        .withSettings(Protocol.settings(system))
        .bind(route())
        .thenApply(binding -> binding.addToCoordinatedShutdown(FAREWELL, system));
  }

  private Route route() {
    return Protocol.refusingInWords(
        () ->
            Directives.encodeResponseWith(
                List.of(Coder.NoCoding, Coder.Gzip),
                () -> Directives.decodeRequest(() -> Directives.handle(door::answer))));
  }
}
