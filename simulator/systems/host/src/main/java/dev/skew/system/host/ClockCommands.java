package dev.skew.system.host;

import dev.skew.system.host.tools.HostTools;
import dev.skew.world.fault.Fault;
import dev.skew.world.fault.TimeFault;
import dev.skew.world.fault.TimeFault.NtpState;
import dev.skew.world.fault.spi.Words;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** {@code date -s}, {@code ntpdate} and {@code systemctl} on the NTP daemon. */
final class ClockCommands {

  private static final Pattern RELATIVE =
      Pattern.compile(
          "([+-]?)\\s*([0-9]{1,9})\\s*(sec|second|min|minute|hour|day|week)s?(\\s+ago)?");

  /** The faults that implement {@code systemctl restart ntp}. */
  private static final List<Fault> RESTART =
      List.of(
          new TimeFault.Ntp(NtpState.ON, Duration.ZERO),
          new TimeFault.Ntp(NtpState.SYNC, Duration.ZERO));

  private ClockCommands() {}

  /** {@code date -s '+30 seconds'}, as GNU date reads relative items. */
  static List<Fault> date(Words words) {
    String usage = "expected a relative time such as date -s '+30 seconds'";
    if (!words.skip("-s") && !words.skip("--set") && !isJoined(words)) {
      throw new IllegalArgumentException(usage);
    }
    StringBuilder text = new StringBuilder();
    while (words.hasNext()) {
      text.append(text.isEmpty() ? "" : " ").append(words.next().text());
    }
    String relative = text.toString().replaceFirst("^(-s|--set=)", "").strip();
    Matcher matcher = RELATIVE.matcher(relative.toLowerCase(Locale.ROOT));
    if (!matcher.matches()) {
      throw new IllegalArgumentException(usage + ", got " + relative);
    }
    Duration size = unit(matcher.group(3)).multipliedBy(Long.parseLong(matcher.group(2)));
    boolean back = matcher.group(1).equals("-") != (matcher.group(4) != null);
    return List.of(new TimeFault.Jump(back ? size.negated() : size));
  }

  private static boolean isJoined(Words words) {
    return words.hasNext()
        && (words.peek().text().startsWith("--set=")
            || (words.peek().text().startsWith("-s") && words.peek().text().length() > 2));
  }

  private static Duration unit(String name) {
    return switch (name) {
      case "min", "minute" -> Duration.ofMinutes(1);
      case "hour" -> Duration.ofHours(1);
      case "day" -> Duration.ofDays(1);
      case "week" -> Duration.ofDays(7);
      default -> Duration.ofSeconds(1);
    };
  }

  /** {@code ntpdate -b pool.ntp.org}; without {@code -b} a small offset would be slewed. */
  static List<Fault> ntpdate(Words words) {
    boolean steps = false;
    boolean hasServer = false;
    while (words.hasNext()) {
      String word = words.next().text();
      // The source port (-u) and verbosity (-v) have no effect here.
      if (word.startsWith("-") && !List.of("-b", "-u", "-v").contains(word)) {
        throw new IllegalArgumentException(
            "unsupported option \""
                + word
                + "\"; expected -b, -u or -v, as in ntpdate -b pool.ntp.org");
      }
      steps |= word.equals("-b");
      hasServer |= !word.startsWith("-");
    }
    if (!steps || !hasServer) {
      throw new IllegalArgumentException(
          "requires -b (step the clock) and a server, as in ntpdate -b pool.ntp.org");
    }
    return List.of(new TimeFault.Ntp(NtpState.SYNC, Duration.ZERO));
  }

  /** {@code systemctl stop|start|restart ntp}. */
  static List<Fault> systemctl(Words words) {
    String usage = "expected stop, start or restart of ntp or chronyd, as in systemctl restart ntp";
    if (!words.hasNext()) {
      throw new IllegalArgumentException(usage);
    }
    String verb = words.next().text();
    String unit = words.hasNext() ? words.next().text().replaceFirst("\\.service$", "") : "";
    if (!HostTools.TIME_DAEMONS.contains(unit) || words.hasNext()) {
      throw new IllegalArgumentException(usage);
    }
    return switch (verb) {
      case "stop" -> List.of(new TimeFault.Ntp(NtpState.OFF, Duration.ZERO));
      case "start" -> List.of(new TimeFault.Ntp(NtpState.ON, Duration.ZERO));
      case "restart" -> RESTART;
      default -> throw new IllegalArgumentException(usage + ", got " + verb);
    };
  }
}
