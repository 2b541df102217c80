package dev.skew.serve.job;

import dev.skew.alerts.search.BatchExecutor;
import dev.skew.alerts.search.NothingToSearchException;
import dev.skew.alerts.search.Search;
import dev.skew.alerts.search.SearchJson;
import dev.skew.alerts.search.SearchRequest;
import dev.skew.alerts.search.SearchResult;
import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.JsonText;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.Simulation;
import dev.skew.serve.sandbox.MonitoringNotes;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A fault search. A server runs one at a time, and a canceled one keeps its findings. */
public final class SearchTask extends StatusTask {

  private final String id;
  private final String requestJson;
  private final SearchRequest request;
  private final Scenario scenario;
  private final MonitoringNotes notes;
  private volatile String status;
  private volatile boolean isCanceled;

  /**
   * @param requestJson the request body as JSON
   * @param scenario the parsed scenario of the request
   */
  public SearchTask(
      String id,
      String requestJson,
      SearchRequest request,
      Scenario scenario,
      MonitoringNotes notes) {
    super(name(id), "skew.search-dispatcher");
    this.id = id;
    this.requestJson = requestJson;
    this.request = request;
    this.scenario = scenario;
    this.notes = notes;
    this.status = document(false, null, null);
  }

  public static String name(String id) {
    return "search " + id;
  }

  @Override
  protected void step() {
    try {
      finish(document(true, null, isCanceled ? null : search()));
    } catch (NothingToSearchException | BadFileException e) {
      finish(document(true, e.getMessage(), null));
    }
  }

  private SearchResult search() throws NothingToSearchException, BadFileException {
    return Search.run(
        request,
        scenario,
        new Simulation(),
        BatchExecutor.SEQUENTIAL,
        partial -> {
          status = document(false, null, partial);
          return !isCanceled;
        });
  }

  @Override
  protected String internalError() {
    return document(true, "the search failed with an internal error; see the server log", null);
  }

  @Override
  String status() {
    return status;
  }

  @Override
  void cancel() {
    isCanceled = true;
  }

  private String document(boolean isOver, @Nullable String problem, @Nullable SearchResult found) {
    return JsonText.object(
        json -> {
          json.put("id", id)
              .put("model", scenario.model().number())
              .putRaw("order", requestJson)
              .put("runs", request.runs());
          notes.writeTo(json);
          json.put("over", isOver)
              .put("problem", problem)
              .putObject("result", Optional.ofNullable(found), SearchJson::write);
        });
  }
}
