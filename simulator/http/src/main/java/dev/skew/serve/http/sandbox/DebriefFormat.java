package dev.skew.serve.http.sandbox;

import dev.skew.rehearse.incident.TimelineJson;
import dev.skew.runs.document.HtmlWriter;
import dev.skew.runs.document.MarkdownWriter;
import dev.skew.training.ReviewDepth;
import dev.skew.training.review.Postmortem;
import dev.skew.training.review.PostmortemDocument;
import dev.skew.training.review.PostmortemJson;
import dev.skew.training.review.Review;
import dev.skew.training.review.ReviewDocument;
import dev.skew.training.review.ReviewJson;
import java.util.stream.Stream;

/** The formats of a debrief. If a client accepts several, it gets the first. */
public enum DebriefFormat {
  JSON(".json", "application/json"),
  MARKDOWN(".md", "text/markdown"),
  HTML(".html", "text/html"),
  /** Only the timeline, in the form that {@code skew import} reads. */
  TIMELINE(".jsonl", "application/x-ndjson");

  private final String extension;
  private final String mediaType;

  DebriefFormat(String extension, String mediaType) {
    this.extension = extension;
    this.mediaType = mediaType;
  }

  /** The format for an {@code Accept} header; HTML if it names none. */
  static DebriefFormat accepted(String header) {
    return Stream.of(values())
        .filter(each -> header.contains(each.mediaType))
        .findFirst()
        .orElse(HTML);
  }

  /** The accepted format of a postmortem, which is JSON unless Markdown is asked for. */
  static DebriefFormat acceptedForPostmortem(String header) {
    return accepted(header) == MARKDOWN ? MARKDOWN : JSON;
  }

  public String extension() {
    return extension;
  }

  public String mediaType() {
    return mediaType;
  }

  String contentType() {
    return mediaType.startsWith("text/") ? mediaType + "; charset=UTF-8" : mediaType;
  }

  public ReviewDepth depth() {
    return this == TIMELINE ? ReviewDepth.TIMELINE : ReviewDepth.FULL;
  }

  public String render(Review review) {
    return switch (this) {
      case JSON -> ReviewJson.of(review);
      case MARKDOWN -> MarkdownWriter.page(ReviewDocument.of(review));
      case HTML -> HtmlWriter.page(ReviewDocument.of(review));
      case TIMELINE -> TimelineJson.of(review);
    };
  }

  public String render(Postmortem postmortem) {
    return switch (this) {
      case JSON -> PostmortemJson.of(postmortem);
      case MARKDOWN -> MarkdownWriter.page(PostmortemDocument.of(postmortem));
      case HTML, TIMELINE -> throw new IllegalStateException("a postmortem has no format " + this);
    };
  }
}
