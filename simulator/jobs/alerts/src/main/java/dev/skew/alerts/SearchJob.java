package dev.skew.alerts;

import dev.skew.alerts.search.Search;
import dev.skew.alerts.search.SearchRequest;
import dev.skew.alerts.search.SearchResult;
import dev.skew.kernel.text.BadFileException;
import dev.skew.runs.input.BadInputException;
import dev.skew.runs.job.JobContext;
import java.util.function.Predicate;

/** Finds minimal fault schedules that violate a property. */
public final class SearchJob {

  private SearchJob() {}

  /**
   * Runs the search.
   *
   * @param shouldContinue receives partial reports; false ends the search, which keeps its findings
   * @throws BadInputException if no schedule can violate a property, or one is violated without
   *     faults
   */
  public static SearchReport run(
      SearchRequest request, JobContext context, Predicate<SearchReport> shouldContinue) {
    try {
      SearchResult result =
          Search.run(
              request,
              context.runner(),
              context.workers(),
              partial -> shouldContinue.test(new SearchReport(partial, request.runs())));
      return new SearchReport(result, request.runs());

    } catch (BadFileException e) {
      throw new BadInputException(e.problems());
    }
  }
}
