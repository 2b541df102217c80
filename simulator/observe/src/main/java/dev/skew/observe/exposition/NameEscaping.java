package dev.skew.observe.exposition;

import dev.skew.observe.promql.Quotes;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The escaping schemes of Prometheus, for names such as {@code service.name} that older scrapers
 * cannot read. As in its client library, no scheme changes a name that needs no escaping.
 */
public enum NameEscaping {
  /** Keeps the name, which the page then quotes. */
  ALLOW_UTF_8,
  /** Writes {@code service_name}. */
  UNDERSCORES,
  /** Writes {@code service_dot_name}. */
  DOTS,
  /** Writes {@code U__service_2E_name}. */
  VALUES;

  private static final Pattern ILLEGAL_IN_METRIC = Pattern.compile("^[0-9]|[^a-zA-Z0-9_:]");
  private static final Pattern ILLEGAL_IN_LABEL = Pattern.compile("^[0-9]|[^a-zA-Z0-9_]");

  /** The scheme with this value of the parameter {@code escaping}. */
  public static Optional<NameEscaping> of(String parameter) {
    // The document on content negotiation has this spelling, unlike Prometheus itself.
    return parameter.equals("allow-utf8")
        ? Optional.of(ALLOW_UTF_8)
        : Stream.of(values()).filter(each -> each.parameter().equals(parameter)).findFirst();
  }

  /** The value of the parameter {@code escaping} in a media type. */
  public String parameter() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  String metricName(String name) {
    return Quotes.isLegacyMetricName(name) ? name : escape(name, ILLEGAL_IN_METRIC);
  }

  String labelName(String name) {
    return Quotes.isLegacyLabelName(name) ? name : escape(name, ILLEGAL_IN_LABEL);
  }

  private String escape(String name, Pattern illegal) {
    return switch (this) {
      case ALLOW_UTF_8 -> name;
      case UNDERSCORES -> illegal.matcher(name).replaceAll("_");
      case DOTS -> illegal.matcher(name.replace("_", "__").replace(".", "_dot_")).replaceAll("_");
      case VALUES ->
          "U__" + illegal.matcher(name.replace("_", "__")).replaceAll(NameEscaping::codePoint);
    };
  }

  private static String codePoint(MatchResult character) {
    return "_%X_".formatted(character.group().codePointAt(0));
  }
}
