package dev.skew.rehearse.adopt;

import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.monitor.Stack;
import java.util.regex.Pattern;

/** Recognizes the requests that come from probes and scrapers instead of users. */
public final class CheckRequests {

  private static final Pattern CHECK =
      Pattern.compile(
          "(?i)(.*/)?_?(health(z|check|y)?|metrics|ready[z]?|readiness|livez?|liveness|ping)"
              + "|/actuator.*|grpc\\.health\\..*");

  private CheckRequests() {}

  /** Whether a series counts health checks or scrapes. */
  public static boolean areCountedBy(Labels series) {
    return series.toMap().values().stream().anyMatch(CheckRequests::isCheck);
  }

  /** Whether a series counts the health checks of a runtime. */
  public static boolean areOfRuntime(Labels series) {
    return series.toMap().values().stream().anyMatch(Stack::isHealthPath);
  }

  static boolean isCheck(String value) {
    return (value.startsWith("/") || value.startsWith("grpc")) && CHECK.matcher(value).matches();
  }
}
