package dev.skew.serve.sweep;

import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.JsonText;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.search.BatchExecutor;
import dev.skew.rehearse.search.NothingToSearchException;
import dev.skew.rehearse.search.Search;
import dev.skew.rehearse.search.SearchJson;
import dev.skew.rehearse.search.SearchRequest;
import dev.skew.rehearse.search.SearchResult;
import dev.skew.rehearse.simulation.Simulation;
import dev.skew.serve.sandbox.MonitoringNotes;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.jspecify.annotations.Nullable;

/** Runs searches one at a time on a dedicated thread. */
final class SearchWorker {

  private SearchWorker() {}

  /**
   * A requested search.
   *
   * @param requestJson the request body as JSON
   */
  record Job(
      String id,
      String requestJson,
      SearchRequest request,
      Scenario scenario,
      MonitoringNotes notes) {

    /**
     * The status document.
     *
     * @param problem why the search cannot run; null if it can
     * @param result null before the search starts
     */
    JobReply status(boolean isOver, @Nullable String problem, @Nullable SearchResult result) {
      JsonText.Content fields =
          json -> {
            json.writeStringField("id", id);
            json.writeNumberField("model", scenario.model().number());
            json.writeFieldName("order");
            json.writeRawValue(requestJson);
            json.writeNumberField("runs", request.runs());
            notes.writeTo(json);
            json.writeBooleanField("over", isOver);
            json.writeStringField("problem", problem);
            json.writeFieldName("result");
            json.writeRawValue(
                result == null ? "null" : JsonText.object(out -> SearchJson.write(out, result)));
          };
      return new JobReply(isOver, JsonText.object(fields));
    }
  }

  /**
   * @param isActive false once the search is canceled
   * @param tracker receives progress reports
   */
  record Work(Job job, AtomicBoolean isActive, ActorRef<SearchTracker.Command> tracker) {

    private void report(boolean isOver, @Nullable String problem, @Nullable SearchResult result) {
      tracker.tell(new SearchTracker.Update(job.status(isOver, problem, result)));
    }
  }

  static Behavior<Work> create() {
    Behavior<Work> worker =
        Behaviors.receiveMessage(
            work -> {
              search(work);
              return Behaviors.same();
            });
    return Behaviors.supervise(worker).onFailure(SupervisorStrategy.resume());
  }

  private static void search(Work work) {
    if (!work.isActive().get()) {
      work.report(true, null, null);
      return;
    }
    try {
      SearchResult result =
          Search.run(
              work.job().request(),
              work.job().scenario(),
              new Simulation(),
              BatchExecutor.SEQUENTIAL,
              partial -> {
                work.report(false, null, partial);
                return work.isActive().get();
              });
      work.report(true, null, result);
    } catch (NothingToSearchException | BadFileException e) {
      work.report(true, e.getMessage(), null);
    } catch (RuntimeException e) {
      work.report(true, "the search failed with an internal error; see the server log", null);
      throw e;
    }
  }
}
