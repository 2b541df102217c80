package dev.skew.incidents.read;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.skew.kernel.text.BadFileException;
import dev.skew.rehearse.incident.Passage;
import dev.skew.rehearse.incident.Row;
import dev.skew.rehearse.incident.Timeline;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HtmlPageTest {

  /**
   * In the styles of Confluence, Notion, MediaWiki and Google Docs; in Markdown; and a fragment.
   */
  @ParameterizedTest
  @ValueSource(
      strings = {
        """
        <!DOCTYPE html><html><head><title>Ops : Outage 2024-03-05</title></head><body><ol id="breadcrumbs"><li>10:00 Standup</li></ol>
        <div id="main-content"><div class="toc-macro"><ul><li>Timeline</li></ul></div><h2>Impact</h2><p>Orders failed.</p><h2>Timeline</h2>
        <table><tr><th><p>Date</p></th><th><p>Time (UTC)</p></th><th>Event</th></tr>
        <tr><td rowspan="2"><time datetime="2024-03-05"></time></td><td>14:32</td><td><p>A <em>switch</em></p><p>fails</p></td></tr>
        <tr><td>14:35</td><td>a &lt; b</td></tr></table></div></body></html>""",
        """
        <html><body><article><header><h1>Outage</h1><table><tr><th>Date</th><td><time>@March 5, 2024</time></td></tr></table></header>\
        <p><strong>Impact: </strong>Orders failed.</p><h2>Timeline (UTC)</h2><ul><li><strong>14:32</strong>&nbsp;A switch fails</li></ul>\
        <ul><li><p>14:35 a &lt; b</p></li></ul></article></body></html>""",
        """
        <!DOCTYPE html><title>Incidents/2024-03-05 switch</title><script>document.write("14:00 x")</script><div id="mw-content-text">
        <h2><span>Impact</span><span class="mw-editsection">[edit]</span></h2><p>Orders failed.</p><h2>Timeline</h2><p><i>All times in UTC.</i></p>
        <ul><li>14:32 A switch fails<sup class="reference">[1]</sup></li>
        <li>14:35 a &lt; b</li></ul></div>""",
        """
        <html><head><style>.c1{font-weight:700}</style></head><body><p class="title"><span>Outage of 5 March 2024</span></p>\
        <h1><span>Impact</span></h1><p><span>Orders </span><span>failed.</span></p><h1>Timeline</h1>\
        <ul class="lst-kix_a-0"><li><span class="c1">14:</span><span>32 UTC A switch fails</span></li></ul><p>14:35 UTC a &lt; b</p></body></html>""",
        "## Timeline 2024-03-05 UTC\n<table>\n<tr><td>14:32</td><td>A switch fails</td></tr><tr><td>14:35</td><td>a &lt; b</td></tr></table>\n## Impact\nOrders failed.",
        "<h2>Impact</h2><p>Orders failed.</p><h2>Timeline 2024-03-05 UTC</h2><p>14:32 A switch fails<br>14:35 a &lt; b</p>"
      })
  void aSavedPageGivesRowsAndProse(String html) throws BadFileException {
    TimelineReader.Result result = read(html);
    Timeline timeline = result.incidents().get(0);

    assertThat(timeline.rows())
        .extracting(row -> String.valueOf(row.datetime()), Row::message)
        .containsExactly(
            tuple("2024-03-05T14:32:00Z", "A switch fails"),
            tuple("2024-03-05T14:35:00Z", "a < b"));
    assertThat(timeline.prose())
        .extracting(Passage::section, Passage::text)
        .contains(tuple("Impact", "Orders failed."));
    assertThat(result.warnings()).isEmpty();
  }

  @Test
  void rowsHaveTheLinesOfTheFile() throws BadFileException {
    String html =
        "<html>\n<h2>Timeline 2024-03-05 UTC</h2>\n\n<ul>\n<li>14:32 a</li>\n\n<li>\n14:35 b</li><li>14:36 c</li></ul>";

    assertThat(read(html).incidents().get(0).rows()).extracting(Row::line).containsExactly(5, 8, 9);
  }

  @Test
  void aPageWithTooManyTagsIsRejected() {
    assertThatThrownBy(() -> read("<html>" + "<b>".repeat(HtmlPage.MAX_TAGS)))
        .hasMessageContaining("200000 tags");
  }

  private static TimelineReader.Result read(String html) throws BadFileException {
    return TimelineReader.read(
        List.of(new TimelineFile("a", html)),
        new TimelineReader.Options(null, null, Instant.parse("2026-01-01T00:00:00Z")));
  }
}
