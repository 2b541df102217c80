package dev.skew.serve.http.content;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.handbook.Handbook;
import dev.skew.rehearse.handbook.Handbook.Page;
import org.junit.jupiter.api.Test;

class OperationsHtmlTest {

  private final Handbook handbook = Handbook.read();

  @Test
  void markupInAPageIsRenderedAsText() {
    Page page = new Page("a\"b", "<b>title</b>", "# Heading\n\n<i>{{folder}}</i>");

    String html = OperationsHtml.of(handbook, page, "");

    assertThat(html)
        .contains(
            "<title>&lt;b&gt;title&lt;/b&gt;</title>",
            "<body class=\"a&quot;b\">",
            "<h1 id=\"heading\">Heading</h1>",
            "&lt;i&gt;{{folder}}&lt;/i&gt;");
  }

  @Test
  void theNavigationMarksOnlyTheCurrentPage() {
    String html = OperationsHtml.of(handbook, handbook.index(), "operations/");

    assertThat(html)
        .containsOnlyOnce("aria-current=\"page\">")
        .contains("<a href=\"operations/" + handbook.index().name() + "\" aria-current=\"page\">");
  }
}
