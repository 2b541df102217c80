package dev.skew.system.host;

import dev.skew.kernel.text.Suggestions;
import dev.skew.system.host.tools.HostAction;
import dev.skew.world.fault.Direction;
import dev.skew.world.fault.Fault;
import dev.skew.world.fault.NetworkFault;
import dev.skew.world.fault.NetworkFault.Spread;
import dev.skew.world.fault.NodeSelector;
import dev.skew.world.fault.Quantities;
import dev.skew.world.fault.Reach;
import dev.skew.world.fault.spi.Words;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses {@code tc qdisc add dev eth0 root netem ...}, which impairs a node's outbound traffic,
 * with the options of tc-netem(8).
 */
final class NetemCommand {

  private static final String USAGE =
      "usage: tc qdisc add dev eth0 root netem with any of delay TIME [JITTER"
          + " [CORRELATION]] [distribution NAME], loss P, loss gemodel P R, duplicate"
          + " P, corrupt P, reorder P [gap N], rate RATE; or tc qdisc del dev eth0"
          + " root";

  private static final Reach EGRESS = new Reach(Direction.OUTBOUND, NodeSelector.REST, false);
  private static final Pattern TIME =
      Pattern.compile("([0-9]{1,9}(?:\\.[0-9]{1,9})?)(s|secs?|ms|msecs?|us|usecs?|)");
  private static final Pattern RATE = Pattern.compile("([0-9]{1,9}(?:\\.[0-9]{1,9})?)([kmg]?)bit");
  private static final List<String> OPTIONS =
      List.of("delay", "loss", "duplicate", "corrupt", "reorder", "rate");

  private final Words words;
  private Duration latency = Duration.ZERO;
  private Duration jitter = Duration.ZERO;
  private double correlation;
  private Spread spread = Spread.UNIFORM;
  private boolean delays;
  private boolean reorders;
  private final List<Fault> others = new ArrayList<>();

  private NetemCommand(Words words) {
    this.words = words;
  }

  static List<Fault> parse(Words words) {
    if (!words.skip("qdisc") || !words.hasNext()) {
      throw new IllegalArgumentException(USAGE);
    }
    String verb = words.next().text();
    if (!words.skip("dev") || !words.hasNext()) {
      throw new IllegalArgumentException("missing device; " + USAGE);
    }
    words.next(); // a node has one interface, so the name is ignored
    boolean root = words.skip("root");
    boolean netem = words.skip("netem");
    if (verb.equals("del") && root) {
      return List.of(new HostAction.DeleteQdisc());
    }
    if (!verb.equals("add") || !root || !netem) {
      throw new IllegalArgumentException(USAGE);
    }
    NetemCommand command = new NetemCommand(words);
    while (words.hasNext()) {
      command.option(words.next().text());
    }
    return command.faults();
  }

  private void option(String name) {
    switch (name) {
      case "delay", "latency" -> delay();
      case "loss" -> loss();
      case "duplicate" ->
          others.add(new NetworkFault.Duplicate(fraction("duplicate"), correlation(), EGRESS));
      case "corrupt" ->
          others.add(new NetworkFault.Corrupt(fraction("corrupt"), correlation(), EGRESS));
      case "reorder" -> reorder();
      case "rate" -> others.add(new NetworkFault.Bandwidth(rate(), EGRESS));
      default ->
          throw new IllegalArgumentException(
              "unsupported netem option \""
                  + name
                  + "\""
                  + Suggestions.hint(name, OPTIONS)
                  + " ("
                  + USAGE
                  + ")");
    }
  }

  private void delay() {
    delays = true;
    latency = time("delay");
    if (words.hasNext() && TIME.matcher(words.peek().text()).matches()) {
      jitter = time("jitter");
    }
    correlation = correlation();
    if (words.skip("distribution")) {
      spread = distribution(requireValue("distribution"));
    }
  }

  private static Spread distribution(String name) {
    for (Spread spread : Spread.values()) {
      if (spread.label().equals(name)) {
        return spread;
      }
    }
    throw new IllegalArgumentException(
        "distribution must be uniform, normal, pareto, paretonormal or lognormal, got " + name);
  }

  private void loss() {
    if (!words.skip("gemodel")) {
      words.skip("random");
      others.add(new NetworkFault.Loss(fraction("loss"), correlation(), 1, EGRESS));
      return;
    }
    // Gilbert model: good to bad with probability p, bad to good with r; the bad state drops all
    // packets.
    double p = fraction("gemodel P");
    double r = fraction("gemodel R");
    if (!(p > 0 && r > 0)) {
      throw new IllegalArgumentException("gemodel requires P and R above 0%");
    }
    others.add(new NetworkFault.Loss(p / (p + r), 0, 1 / r, EGRESS));
  }

  private void reorder() {
    reorders = true;
    double probability = fraction("reorder");
    double reorderCorrelation = correlation();
    int gap = words.skip("gap") ? gap(requireValue("gap")) : 1;
    others.add(new NetworkFault.Reorder(probability, reorderCorrelation, gap, EGRESS));
  }

  private static int gap(String text) {
    if (!text.matches("[1-9][0-9]{0,8}")) {
      throw new IllegalArgumentException("gap must be an integer such as 5, got " + text);
    }
    return Integer.parseInt(text);
  }

  /** The optional percentage after most options: the correlation with the previous packet. */
  private double correlation() {
    boolean isPresent = words.hasNext() && words.peek().text().endsWith("%");
    return isPresent ? fraction("correlation") : 0;
  }

  private List<Fault> faults() {
    List<Fault> faults = new ArrayList<>();
    if (delays) {
      faults.add(new NetworkFault.Delay(latency, jitter, correlation, spread, EGRESS));
    }
    faults.addAll(others);
    if (reorders && !delays) {
      throw new IllegalArgumentException(
          "reorder requires delay: netem reorders by sending some packets immediately");
    }
    if (faults.isEmpty()) {
      throw new IllegalArgumentException(USAGE);
    }
    return faults;
  }

  private String requireValue(String option) {
    if (!words.hasNext()) {
      throw new IllegalArgumentException(option + " requires a value; " + USAGE);
    }
    return words.next().text();
  }

  private double fraction(String option) {
    String text = requireValue(option);
    try {
      return Quantities.share(text);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(option + " " + e.getMessage(), e);
    }
  }

  /** As in tc, a bare number is in microseconds. */
  private Duration time(String option) {
    String text = requireValue(option);
    Matcher matcher = TIME.matcher(text);
    if (!matcher.matches()) {
      throw new IllegalArgumentException(option + " must be a duration such as 100ms, got " + text);
    }
    String unit = matcher.group(2);
    return Quantities.duration(matcher.group(1) + unitName(unit));
  }

  private static String unitName(String unit) {
    if (unit.isEmpty() || unit.startsWith("u")) {
      return "us";
    }
    return unit.startsWith("m") ? "ms" : "s";
  }

  private long rate() {
    String text = requireValue("rate").toLowerCase(Locale.ROOT);
    Matcher matcher = RATE.matcher(text);
    if (!matcher.matches()) {
      throw new IllegalArgumentException("rate must be a bandwidth such as 1mbit, got " + text);
    }
    String prefix = matcher.group(2);
    String unit = prefix.equals("k") ? "kbit" : prefix.toUpperCase(Locale.ROOT) + "bit";
    return Quantities.bandwidth(matcher.group(1) + unit);
  }
}
