package dev.skew.serve.sweep;

import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.search.SearchRequest;
import dev.skew.serve.sandbox.MonitoringNotes;
import dev.skew.serve.sweep.JobStore.Query;
import dev.skew.serve.sweep.JobStore.Resource;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;

/** The searches for faults that a server was asked for. It does one at a time; the others wait. */
public final class Searches {

  private final DurableJobs jobs;
  private final ActorRef<SearchWorker.Work> worker;

  public Searches(ActorSystem<?> system, DurableJobs jobs) {
    this.jobs = jobs;
    this.worker =
        system.systemActorOf(
            SearchWorker.create(),
            "search-worker",
            DispatcherSelector.fromConfig("skew.search-dispatcher"));
  }

  /**
   * Begins, as soon as those before it are over. Done when it can be asked for.
   *
   * @param id under which it is found
   * @param order as it was given, as JSON
   * @param scenario that the request's text says
   */
  public CompletionStage<?> begin(
      String id, String order, SearchRequest request, Scenario scenario, MonitoringNotes notes) {
    AtomicBoolean isWanted = new AtomicBoolean(true);
    SearchWorker.Job job = new SearchWorker.Job(id, order, request, scenario, notes);
    return jobs.begin(
            SearchDesk.keyOf(id),
            onFinished -> SearchDesk.create(job.status(false, null, null), isWanted, onFinished))
        .thenAccept(desk -> worker.tell(new SearchWorker.Work(job, isWanted, desk)));
  }

  public CompletionStage<String> progress(String id) {
    return jobs.read(SearchDesk.keyOf(id), Query.of(Resource.STATUS), SearchDesk.Ask::new);
  }

  /** Lets no more runs begin; what was found stays. */
  public CompletionStage<String> cancel(String id) {
    return jobs.read(SearchDesk.keyOf(id), Query.of(Resource.STATUS), SearchDesk.Cancel::new);
  }
}
