package dev.skew.serve.http;

import static org.apache.pekko.http.javadsl.model.HttpMethods.GET;

import dev.skew.kernel.text.Nearest;
import dev.skew.rehearse.handbook.Handbook;
import dev.skew.rehearse.handbook.Handbook.Page;
import dev.skew.serve.http.Endpoint.Access;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.StatusCodes;

/** The pages for people on call. They know of no sandbox, so that everybody may read them. */
record OperationsEndpoints(Handbook handbook) {

  private static final String MARKDOWN = "text/markdown";
  private static final String ENDING = ".md";

  List<Endpoint> all() {
    return List.of(
        new Endpoint(GET, "/operations", Access.ANYBODY, this::index),
        new Endpoint(GET, "/operations/{page}", Access.ANYBODY, this::page));
  }

  private CompletionStage<HttpResponse> index(Call call) {
    return answer(call, handbook.index(), "operations/");
  }

  private CompletionStage<HttpResponse> page(Call call) {
    String name = call.variable("page").replaceFirst("\\.md$", "");
    if (name.equals(handbook.index().name())) {
      return answer(call, handbook.index(), "");
    }
    List<String> names = handbook.pages().stream().map(Page::name).toList();
    Page page =
        handbook
            .find(name)
            .or(() -> handbook.onAlert(name))
            .orElseThrow(
                () ->
                    new Problem(
                        StatusCodes.NOT_FOUND,
                        "unknown handbook page '" + name + "'" + Nearest.hint(name, names)));
    return answer(call, page, "");
  }

  /**
   * A page as it is wanted.
   *
   * @param folder of the pages, seen from the address that was asked for
   */
  private CompletionStage<HttpResponse> answer(Call call, Page page, String folder) {
    boolean isMarkdown =
        call.variables().getOrDefault("page", "").endsWith(ENDING)
            || call.header("Accept").orElse("").contains(MARKDOWN);
    return isMarkdown
        ? ServerEndpoints.answer(MARKDOWN + "; charset=UTF-8", page.markdown())
        : ServerEndpoints.answer(
            "text/html; charset=UTF-8", OperationsHtml.of(handbook, page, folder));
  }
}
