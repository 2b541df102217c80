package dev.skew.serve.sweep;

import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.JsonText;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.search.Crew;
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

/** Does one search after the other, on a thread that nobody else needs. */
final class SearchWorker {

  private SearchWorker() {}

  /**
   * A search as it was requested.
   *
   * @param order as it was given, as JSON
   */
  record Job(
      String id, String order, SearchRequest request, Scenario scenario, MonitoringNotes notes) {

    /**
     * The status document.
     *
     * @param problem why nothing can be found; null where something can
     * @param result null before the search begins
     */
    JobReply status(boolean isOver, @Nullable String problem, @Nullable SearchResult result) {
      JsonText.Content fields =
          json -> {
            json.writeStringField("id", id);
            json.writeNumberField("model", scenario.model().number());
            json.writeFieldName("order");
            json.writeRawValue(order);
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
   * A search to do.
   *
   * @param isWanted until somebody says no
   * @param desk that is told what is known
   */
  record Work(Job job, AtomicBoolean isWanted, ActorRef<SearchDesk.Command> desk) {

    private void tell(boolean isOver, @Nullable String problem, @Nullable SearchResult result) {
      desk.tell(new SearchDesk.Known(job.status(isOver, problem, result)));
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
    if (!work.isWanted().get()) {
      work.tell(true, null, null);
      return;
    }
    try {
      SearchResult result =
          Search.run(
              work.job().request(),
              work.job().scenario(),
              new Simulation(),
              Crew.ALONE,
              soFar -> {
                work.tell(false, null, soFar);
                return work.isWanted().get();
              });
      work.tell(true, null, result);
    } catch (NothingToSearchException | BadFileException e) {
      work.tell(true, e.getMessage(), null);
    } catch (RuntimeException e) {
      work.tell(true, "the search failed with an internal error; see the server log", null);
      throw e;
    }
  }
}
