package dev.skew.setup.draft;

import dev.skew.rehearse.assume.ComponentNames;
import dev.skew.rehearse.init.InitException;
import dev.skew.world.meter.Signal;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a user says about the monitoring: {@code NAME.metrics=none}, {@code metric/NAME=MEANING} or
 * {@code receiver/NAME=pager}. Like all corrections, they are read in lowercase and without spaces.
 */
sealed interface MonitoringCorrection {

  String METRICS = ".metrics";
  String METRIC = "metric/";
  String RECEIVER = "receiver/";

  /** The subject as it was written, and as it is withdrawn. */
  String subject();

  /** Whether Prometheus has the series of a component, or of an exporter's job. */
  record Scraped(String name, boolean isScraped, Citation citation)
      implements MonitoringCorrection {
    @Override
    public String subject() {
      return name + METRICS;
    }

    private static Scraped parse(String name, String value, Citation citation) {
      if (name.contains(":") || !value.matches("scraped|none")) {
        throw new InitException("expected NAME.metrics with scraped or none");
      }
      return new Scraped(name, value.equals("scraped"), citation);
    }
  }

  /** Whether urgent alerts to a receiver wake someone. */
  record Pager(String receiver, boolean isPager) implements MonitoringCorrection {
    private static final String NAME = "[^\\p{Cc}\\v=#]{1,200}";

    @Override
    public String subject() {
      return RECEIVER + receiver;
    }

    /** Whether a correction can name a receiver. */
    static boolean isName(String receiver) {
      return receiver.matches(NAME) && !receiver.isBlank();
    }

    boolean names(String other) {
      return isName(other) && other.toLowerCase(Locale.ROOT).replaceAll("\\s", "").equals(receiver);
    }

    private static Pager parse(String receiver, String value) {
      if (!isName(receiver) || !value.matches("pager|no-pager")) {
        throw new InitException("expected receiver/NAME with pager or no-pager");
      }
      return new Pager(receiver, value.equals("pager"));
    }
  }

  /**
   * What a metric means.
   *
   * @param signal only for the kind {@code SIGNAL}
   * @param services the services that export it; empty for all
   * @param peer the only dependency that it is about
   */
  record Meaning(
      String metric,
      Kind kind,
      Optional<Signal> signal,
      List<String> services,
      Optional<String> peer)
      implements MonitoringCorrection {

    private static final Pattern VALUE =
        Pattern.compile("([a-z_]+)(?:@([\\w.,-]{1,2000})(?::(" + ComponentNames.FORM + "))?)?");

    /** The attributes that name what a service calls. */
    private static final List<String> PEERS = List.of("peer", "pool", "backend");

    enum Kind {
      /** The binding that Skew has assumed is right. */
      CONFIRMED,
      SIGNAL,
      /** The requests that a service answers with a 5xx status. */
      FAILED_REQUESTS,
      UNAFFECTED,
      ABSENT
    }

    @Override
    public String subject() {
      return METRIC + metric;
    }

    Optional<String> peerAttribute() {
      return PEERS.stream()
          .filter(each -> signal.filter(own -> own.attributes().contains(each)).isPresent())
          .findFirst();
    }

    private static Meaning parse(String metric, String value) {
      if (!metric.matches("[a-z_:][\\w:]{0,199}")) {
        throw new InitException("expected metric/NAME with the name of a metric, without labels");
      }
      if (metric.equals("up")) {
        throw new InitException("every target has up; say which has none with NAME.metrics=none");
      }
      Matcher parts = VALUE.matcher(value);
      if (!parts.matches()) {
        throw new InitException(
            "expected a meaning, such as confirmed, request_duration@web or dependency_up@web:redis");
      }
      String word = parts.group(1);
      Optional<Signal> signal =
          Stream.of(Signal.values()).filter(each -> each.name().equalsIgnoreCase(word)).findFirst();
      List<String> services =
          parts.group(2) == null ? List.of() : List.of(parts.group(2).split(",", -1));
      return new Meaning(
              metric,
              signal.isPresent() ? Kind.SIGNAL : kindOf(word),
              signal,
              services,
              Optional.ofNullable(parts.group(3)))
          .checked(word);
    }

    private static Kind kindOf(String word) {
      return switch (word) {
        case "confirmed" -> Kind.CONFIRMED;
        case "failed_requests" -> Kind.FAILED_REQUESTS;
        case "unaffected" -> Kind.UNAFFECTED;
        case "none" -> Kind.ABSENT;
        default ->
            throw new InitException(
                Stream.of(Signal.values())
                    .map(each -> each.name().toLowerCase(Locale.ROOT))
                    .collect(
                        Collectors.joining(
                            ", ",
                            "expected confirmed, unaffected, none, failed_requests or a signal: ",
                            "")));
      };
    }

    private Meaning checked(String word) {
      if (!services.isEmpty() && (kind == Kind.UNAFFECTED || kind == Kind.ABSENT)) {
        throw new InitException(word + " holds for all services; remove the @ and what follows it");
      }
      if (!services.stream().allMatch(each -> each.matches(ComponentNames.FORM))) {
        throw new InitException("expected names of services after the @, with commas between them");
      }
      if (peer.isPresent() && peerAttribute().isEmpty()) {
        throw new InitException(word + " is not about a dependency; remove :" + peer.get());
      }
      return this;
    }
  }

  /** Whether a subject names a metric or a receiver, instead of a component. */
  static boolean hasPrefix(String subject) {
    return subject.startsWith(METRIC) || subject.startsWith(RECEIVER);
  }

  static boolean isSubject(String subject) {
    return hasPrefix(subject) || subject.endsWith(METRICS);
  }

  /**
   * Reads a correction with such a subject.
   *
   * @throws InitException if it is invalid
   */
  static MonitoringCorrection parse(String subject, String value, Citation citation) {
    if (subject.startsWith(METRIC)) {
      return Meaning.parse(subject.substring(METRIC.length()), value);
    }
    return subject.startsWith(RECEIVER)
        ? Pager.parse(subject.substring(RECEIVER.length()), value)
        : Scraped.parse(subject.substring(0, subject.lastIndexOf('.')), value, citation);
  }
}
