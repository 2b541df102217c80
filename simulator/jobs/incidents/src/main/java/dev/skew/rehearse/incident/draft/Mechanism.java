package dev.skew.rehearse.incident.draft;

import dev.skew.rehearse.incident.impact.Ending;
import dev.skew.rehearse.incident.impact.InvalidAnswerException;
import dev.skew.rehearse.incident.impact.Severity;
import dev.skew.rehearse.incident.impact.Topic;
import dev.skew.world.fault.Quantities;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A fault that can be named as the cause of an incident.
 *
 * @param component the service or data store that it hits
 * @param command can have the variable {@code ${duration}}
 * @param every the interval at which it repeats; empty if it is injected once
 * @param buildUp the longest time that it takes to have its effect
 */
public record Mechanism(
    String name,
    String description,
    String component,
    String command,
    String every,
    Duration buildUp) {

  /** Long enough for the {@code for} of most warnings. */
  private static final Duration LEAD_UP = Duration.ofHours(2);

  private static final Pattern SIZE =
      Pattern.compile(
          "(?<=--(?:fail|share|leak-connections|slow|factor|takes|latency) )[\\d.]+[%a-z]*");
  private static final Pattern EXPIRY = Pattern.compile("(?<=--expires-in )[01]s");
  private static final Pattern GROWTH =
      Pattern.compile("(?<=(?:log-growth|inode-leak|fd-leak|memory-leak) --rate )[\\d.]+");

  /** The value of the flag that sets its size; empty if it has none. */
  public Optional<String> size() {
    return SIZE.matcher(command).results().map(each -> each.group()).findFirst();
  }

  boolean hasShare() {
    return command.matches(".*--(fail|share) .*");
  }

  Mechanism withSize(String size) {
    if (size().isEmpty()) {
      throw new InvalidAnswerException(
          Topic.CAUSE, "" + name + " has no size; remove size=" + size);
    }
    return withCommand(SIZE.matcher(command).replaceFirst(size));
  }

  /**
   * Gives the fault the recorded share of errors or the recorded latency, if it has such a size.
   *
   * @param work how long the healthy component takes for a request, which a slowdown multiplies
   */
  Mechanism sizedFor(Severity severity, Duration work) {
    if (severity instanceof Severity.Errors errors) {
      return hasShare() ? withSize(Quantities.share(errors.share())) : this;
    }
    Duration latency = ((Severity.Latency) severity).typical();
    if (command.matches(".*--service .*--(slow|factor) .*")) {
      return withSize(Long.toString(Math.max(2, latency.toNanos() / Math.max(1, work.toNanos()))));
    }
    return command.matches(".*--(takes|latency) .*") ? withSize(latency.toMillis() + "ms") : this;
  }

  /** Whether its failed requests can get any status. */
  boolean hasStatus() {
    return hasShare() && command.contains(" --service ");
  }

  Mechanism withStatus(int status) {
    return hasStatus() && (status != 500 || command.contains("--status"))
        ? withCommand(command.replaceFirst(" --status \\d+", "") + " --status " + status)
        : this;
  }

  /** How long before the impact it begins by default; zero unless it is a slow cause. */
  public Duration leadUp() {
    return EXPIRY.matcher(command).find() || isGrowing() ? LEAD_UP : Duration.ZERO;
  }

  private boolean isGrowing() {
    return !buildUp.isZero() && GROWTH.matcher(command).find();
  }

  /** Makes a certificate last for the lead, and a leak slow enough to take about the lead-up. */
  Mechanism leadingUp(Duration lead) {
    Matcher growth = GROWTH.matcher(command);
    if (isGrowing() && growth.find()) {
      double rate = Double.parseDouble(growth.group()) * buildUp.toSeconds() / LEAD_UP.toSeconds();
      return withCommand(
          growth.replaceFirst(new BigDecimal(rate, new MathContext(3)).toPlainString()));
    }
    return withCommand(EXPIRY.matcher(command).replaceFirst(Quantities.duration(lead)));
  }

  /** Whether a response at the affected service would end it. */
  boolean isEndedBy(Ending response, String service) {
    String quoted = Pattern.quote(service);
    return switch (response) {
      case ROLLBACK ->
          isChangeOf(quoted) || isRolloutWith(quoted, "\\w+-(image|probe|key|limit|request)");
      case RESTART -> stopsProcessOf(quoted) || isRolloutWith(quoted, "stale-secret");
      case SCALING -> commandHas(" workload --factor ");
      case FAILOVER -> commandHas("--nodes \\w+-0$"); // node 0 is the first primary
      default -> false;
    };
  }

  private boolean isChangeOf(String servicePattern) {
    return commandHas("service (release|configure) --service " + servicePattern + " ");
  }

  private boolean isRolloutWith(String servicePattern, String defectPattern) {
    return commandHas("/" + servicePattern + " .*--with " + defectPattern);
  }

  private boolean stopsProcessOf(String servicePattern) {
    return commandHas("(pause|--kind kill) --nodes " + servicePattern + "-");
  }

  private boolean commandHas(String pattern) {
    return Pattern.compile(pattern).matcher(command).find();
  }

  private Mechanism withCommand(String other) {
    return new Mechanism(name, description, component, other, every, buildUp);
  }
}
