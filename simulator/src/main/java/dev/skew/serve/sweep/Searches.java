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

/** The fault searches of a server, which run one at a time. */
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
   * Queues a search, and completes once its status can be read.
   *
   * @param requestJson the request body as JSON
   * @param scenario the parsed scenario of the request
   */
  public CompletionStage<?> start(
      String id,
      String requestJson,
      SearchRequest request,
      Scenario scenario,
      MonitoringNotes notes) {
    AtomicBoolean isActive = new AtomicBoolean(true);
    SearchWorker.Job job = new SearchWorker.Job(id, requestJson, request, scenario, notes);
    return jobs.start(
            SearchTracker.keyOf(id),
            onFinished -> SearchTracker.create(job.status(false, null, null), isActive, onFinished))
        .thenAccept(tracker -> worker.tell(new SearchWorker.Work(job, isActive, tracker)));
  }

  public CompletionStage<String> progress(String id) {
    return jobs.read(
        SearchTracker.keyOf(id), Query.of(Resource.STATUS), SearchTracker.GetStatus::new);
  }

  /** Starts no more runs, and keeps the findings so far. */
  public CompletionStage<String> cancel(String id) {
    return jobs.read(SearchTracker.keyOf(id), Query.of(Resource.STATUS), SearchTracker.Cancel::new);
  }
}
