package dev.skew.rehearse.meter;

import dev.skew.observe.telemetry.FloatText;
import dev.skew.rehearse.scenario.Expectation;
import dev.skew.rehearse.scenario.Expectation.Probe;
import dev.skew.rehearse.scenario.MeasureType;
import java.time.Duration;
import java.util.Locale;

/** Formats expectations and measured values as text. */
public final class Sentences {

  private Sentences() {}

  /** A number with its noun: {@code 1 conflict}, {@code 1,200 conflicts}. */
  public static String count(long count, String noun) {
    return String.format(Locale.ROOT, "%,d %s%s", count, noun, count == 1 ? "" : "s");
  }

  public static String of(Expectation expectation) {
    StringBuilder sentence = new StringBuilder();
    if (expectation.probe() instanceof Probe.OfInvariant probe) {
      sentence.append(probe.invariant().label()).append(' ').append(probe.verdict().label());
    } else if (expectation.probe() instanceof Probe.Compared probe) {
      sentence
          .append(subject(probe))
          .append(' ')
          .append(probe.condition().comparator().label())
          .append(' ')
          .append(value(probe));
    }
    if (expectation.workload() != null) {
      sentence.append(" for ").append(expectation.workload());
    }
    appendSpan(sentence, expectation.span());
    if (expectation.seeds() == Expectation.Seeds.SOME) {
      sentence.append(" in at least one run of a sweep");
    }
    return sentence.toString();
  }

  private static String subject(Probe.Compared compared) {
    if (compared instanceof Probe.OfMeasure probe) {
      String metrics = probe.reads().isEmpty() ? "" : " on " + String.join(" or ", probe.reads());
      return probe.type().label() + metrics;
    }
    if (compared instanceof Probe.OfAlert probe) {
      return "alert " + probe.alert();
    }
    if (compared instanceof Probe.OfMetric probe) {
      return probe.expression().strip().replaceAll("\\s+", " ");
    }
    StringBuilder events = new StringBuilder("events ");
    if (compared instanceof Probe.OfEvent probe) {
      events.append(probe.kind());
      probe.where().forEach((name, value) -> events.append(' ' + name + "=" + value));
    }
    return events.toString();
  }

  private static String value(Probe.Compared compared) {
    double value = compared.condition().value();
    if (compared instanceof Probe.OfMeasure probe) {
      return amount(probe.type(), value);
    }
    return compared instanceof Probe.OfMetric ? FloatText.plain(value) : plain(value);
  }

  /**
   * A report value in its unit, such as {@code 96.3 s}.
   *
   * @param name the name of a measure or of a checker's count
   */
  public static String amount(String name, Number value) {
    return MeasureType.labelled(name)
        .map(measure -> amount(measure, value.doubleValue()))
        .orElseGet(() -> plain(value.doubleValue()));
  }

  /** A measured value in its unit. */
  public static String amount(MeasureType measure, double value) {
    if (Double.isInfinite(value)) {
      return "never";
    }
    return switch (measure.unit()) {
      case COUNT -> plain(value);
      case DURATION -> seconds(value);
      case SHARE -> String.format(Locale.ROOT, "%s %%", plain(value * 100));
      case RATE -> plain(value) + "/s";
      case FACTOR -> plain(value) + " times";
    };
  }

  private static void appendSpan(StringBuilder sentence, Expectation.Span span) {
    boolean whole = span.start().isZero() && span.end() == null;
    switch (span.edge()) {
      case END -> {}
      case ANY -> sentence.append(" at some point");
      case ALWAYS -> sentence.append(" at all times");
    }
    if (!whole) {
      sentence.append(" from ").append(formatTime(span.start())).append(" to ");
      Duration end = span.end();
      sentence.append(end == null ? "the end" : formatTime(end));
    }
  }

  private static String formatTime(Duration duration) {
    return seconds(duration.toNanos() / 1e9);
  }

  private static String seconds(double seconds) {
    if (seconds != 0 && Math.abs(seconds) < 1) {
      return plain(seconds * 1000) + " ms";
    }
    return plain(seconds) + " s";
  }

  private static String plain(double value) {
    if (value == Math.rint(value) && Math.abs(value) < 1e15) {
      return Long.toString((long) value);
    }
    String text = String.format(Locale.ROOT, "%.3f", value);
    return text.replaceAll("\\.?0+$", "");
  }
}
