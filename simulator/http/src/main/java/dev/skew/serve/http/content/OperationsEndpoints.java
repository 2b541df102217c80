package dev.skew.serve.http.content;

import dev.skew.rehearse.handbook.Handbook;
import dev.skew.rehearse.handbook.Handbook.Page;
import dev.skew.serve.http.routing.Call;
import dev.skew.serve.http.routing.Endpoint;
import dev.skew.serve.http.routing.Endpoint.Access;
import dev.skew.serve.http.routing.HttpProblem;
import dev.skew.serve.http.routing.Responses;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** Serves the operations handbook, which is public because it contains no sandbox data. */
public record OperationsEndpoints(Handbook handbook) {

  private static final String MARKDOWN = "text/markdown";
  private static final String EXTENSION = ".md";

  public List<Endpoint> all() {
    return List.of(
        Access.PUBLIC.get("/operations", this::index),
        Access.PUBLIC.get("/operations/{page}", this::page));
  }

  private CompletionStage<HttpResponse> index(Call call) {
    return render(call, handbook.index(), "operations/");
  }

  private CompletionStage<HttpResponse> page(Call call) {
    String name = call.variable("page").replaceFirst("\\.md$", "");
    if (name.equals(handbook.index().name())) {
      return render(call, handbook.index(), "");
    }
    List<String> names = handbook.pages().stream().map(Page::name).toList();
    Page page =
        handbook
            .find(name)
            .or(() -> handbook.forAlert(name))
            .orElseThrow(() -> HttpProblem.unknown("handbook page", name, names));
    return render(call, page, "");
  }

  /**
   * Renders a page in the requested format.
   *
   * @param basePath the path of the pages relative to the request URL
   */
  private CompletionStage<HttpResponse> render(Call call, Page page, String basePath) {
    boolean isMarkdown =
        call.variables().getOrDefault("page", "").endsWith(EXTENSION)
            || call.header("Accept").orElse("").contains(MARKDOWN);
    return isMarkdown
        ? Responses.text(MARKDOWN + "; charset=UTF-8", page.markdown())
        : Responses.text("text/html; charset=UTF-8", OperationsHtml.of(handbook, page, basePath));
  }
}
