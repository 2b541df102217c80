package dev.skew.serve.http.routing;

import dev.skew.observe.exposition.NameEscaping;
import dev.skew.observe.exposition.TextFormat;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.scaladsl.model.MediaRange;
import org.apache.pekko.http.scaladsl.model.headers.Accept;
import scala.jdk.javaapi.CollectionConverters;

/**
 * The format of a page of metrics, as Prometheus' "Scrape protocol content negotiation" picks it.
 */
public record ScrapeFormat(Protocol protocol, NameEscaping escaping) {

  private static final String TEXT = "text/plain";
  private static final String OPEN_METRICS = "application/openmetrics-text";

  private static final NameEscaping DEFAULT_ESCAPING = NameEscaping.UNDERSCORES;
  private static final ScrapeFormat LAST_RESORT =
      new ScrapeFormat(Protocol.TEXT_0_0_4, DEFAULT_ESCAPING);

  /** The supported protocols. A media type without a version selects its first protocol. */
  public enum Protocol {
    TEXT_0_0_4(TEXT, "0.0.4", TextFormat.PROMETHEUS),
    TEXT_1_0_0(TEXT, "1.0.0", TextFormat.PROMETHEUS),
    OPEN_METRICS_1_0_0(OPEN_METRICS, "1.0.0", TextFormat.OPEN_METRICS),
    OPEN_METRICS_0_0_1(OPEN_METRICS, "0.0.1", TextFormat.OPEN_METRICS);

    private final String mediaType;
    private final String version;
    private final TextFormat syntax;

    Protocol(String mediaType, String version, TextFormat syntax) {
      this.mediaType = mediaType;
      this.version = version;
      this.syntax = syntax;
    }
  }

  /** The supported protocol of the highest weight in {@code Accept}; of equal ones, the first. */
  static ScrapeFormat acceptedBy(HttpRequest request) {
    List<MediaRange> ranges =
        request
            .getHeader(Accept.class)
            .map(accept -> CollectionConverters.asJava(accept.mediaRanges()))
            .orElse(List.of());
    return ranges.stream()
        .filter(range -> range.qValue() > 0)
        .sorted(Comparator.comparingDouble(MediaRange::qValue).reversed())
        .flatMap(range -> namedBy(range).stream())
        .findFirst()
        .orElse(LAST_RESORT);
  }

  /** Empty for a wildcard, and for a protocol that is not supported. */
  private static Optional<ScrapeFormat> namedBy(MediaRange range) {
    if (!(range instanceof MediaRange.One one)) {
      return Optional.empty();
    }
    String mediaType = one.mediaType().mainType() + "/" + one.mediaType().subType();
    Map<String, String> parameters = one.getParams();
    NameEscaping escaping =
        NameEscaping.of(parameters.getOrDefault("escaping", "")).orElse(DEFAULT_ESCAPING);
    return Stream.of(Protocol.values())
        .filter(each -> each.mediaType.equals(mediaType))
        .filter(each -> parameters.getOrDefault("version", each.version).equals(each.version))
        .findFirst()
        .map(each -> new ScrapeFormat(each, escaping));
  }

  public TextFormat syntax() {
    return protocol.syntax;
  }

  /** Before version 1.0.0, the default escaping is implied. */
  public String contentType() {
    String type = "%s; version=%s; charset=utf-8".formatted(protocol.mediaType, protocol.version);
    boolean isImplied = protocol.version.startsWith("0.") && escaping == DEFAULT_ESCAPING;
    return isImplied ? type : type + "; escaping=" + escaping.parameter();
  }
}
