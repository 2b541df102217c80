package dev.skew.system.host.tools;

import static dev.skew.world.fault.grammar.ChaosLine.chaos;

import dev.skew.rehearse.shell.Arguments;
import dev.skew.rehearse.shell.OptionException;
import dev.skew.rehearse.shell.Options;
import dev.skew.rehearse.shell.ToolSpec;
import dev.skew.rehearse.shell.Turn;
import dev.skew.world.fault.NetworkFault;
import dev.skew.world.host.NetworkCounters;
import dev.skew.world.host.Qdisc;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** {@code tc qdisc}, for netem at the root of eth0. */
final class Tc {

  private static final Options OPTIONS =
      Options.gnu("tc")
          .flags("-s -stats -statistics", "-d -details")
          .unsupported("-j -json -p -pretty -b -batch")
          .stopAtOperand();

  static final ToolSpec SPEC =
      Node.tool(
          "tc",
          "show and change a node's queueing discipline",
          """
    [-s] qdisc show [dev eth0]
    qdisc add|change|replace dev eth0 root netem delay 500ms [loss 1%] [rate 1mbit]
    qdisc del dev eth0 root
    """,
          OPTIONS,
          Tc::run);

  private Tc() {}

  private static Turn run(Node node, Arguments args) throws OptionException {
    if (args.operand(0).isEmpty() || !"qdisc".startsWith(args.operand(0))) {
      throw args.error("only the object qdisc is supported");
    }
    List<String> words = new ArrayList<>(args.operandsFrom(2));
    int dev = words.indexOf("dev");
    String device = dev >= 0 && dev + 1 < words.size() ? words.remove(dev + 1) : "";
    words.remove("dev");
    if (!List.of("", "lo", "eth0").contains(device)) {
      return Turn.fail(1, "Cannot find device \"" + device + "\"");
    }
    String verb = args.operand(1);
    if (List.of("", "show", "sh", "s", "list", "ls").contains(verb)) {
      return Turn.print(show(node, device, args.has("-s")));
    }
    if (!device.equals("eth0") || !words.remove("root")) {
      throw args.error("only changes to \"dev eth0 root\" are supported");
    }
    int handle = words.indexOf("handle");
    if (handle >= 0) {
      words.subList(handle, Math.min(words.size(), handle + 2)).clear();
    }
    return change(node, verb, String.join(" ", words));
  }

  private static Turn change(Node node, String verb, String netem) {
    boolean exists = !node.os().qdisc().faults().isEmpty();
    String add = "tc qdisc add dev eth0 root " + netem;
    if (!netem.matches("[\\w .%:-]*")) {
      return Turn.fail(1, "tc: invalid netem options: " + netem);
    }
    String replace = exists ? "tc qdisc del dev eth0 root && " + add : add;
    return switch (verb) {
      case "add" ->
          exists && node.hasCauses()
              ? Turn.fail(2, "Error: Exclusivity flag on, cannot modify.")
              : node.hostCommand(add);
      case "change" ->
          exists
              ? node.hostCommand(replace)
              : Turn.fail(2, "Error: Qdisc not found. To create specify NLM_F_CREATE flag.");
      case "replace" -> node.hostCommand(replace);
      case "del", "delete" ->
          exists || !node.hasCauses()
              ? node.run(chaos(new HostAction.DeleteQdisc()))
              : Turn.fail(2, "Error: Cannot delete qdisc with handle of zero.");
      default -> Turn.fail(1, "tc: expected qdisc show, add, change, replace or del, got " + verb);
    };
  }

  private static String show(Node node, String device, boolean hasStatistics) {
    Qdisc qdisc = node.os().qdisc();
    String where = device.isEmpty() ? " dev eth0" : "";
    String lo = "qdisc noqueue 0:" + (device.isEmpty() ? " dev lo" : "") + " root refcnt 2 \n";
    String eth0 =
        qdisc.faults().isEmpty()
            ? "qdisc pfifo_fast 0:"
                + where
                + " root refcnt 2 bands 3 priomap 1 2 2 2 1 2 0 0 1 1 1 1 1 1 1 1\n"
            : Text.format("qdisc netem %x:%s root refcnt 2 limit 1000", qdisc.handle(), where)
                + qdisc.faults().stream()
                    .map(fault -> " " + fault.acceptNetwork(new Netem()))
                    .collect(Collectors.joining())
                + "\n";
    NetworkCounters counters = node.os().network().counters();
    String statistics =
        hasStatistics
            ? Text.format(
                " Sent %d bytes %d pkt (dropped %s, overlimits 0 requeues 0)\n",
                counters.sentBytes(),
                counters.sentPackets(),
                qdisc.faults().isEmpty() ? Long.toString(counters.sendDrops()) : Text.UNKNOWN)
            : "";
    return (device.equals("eth0") ? "" : lo) + (device.equals("lo") ? "" : eth0 + statistics);
  }

  /** Each impairment as tc prints it. */
  private static final class Netem implements NetworkFault.Handler<String> {
    @Override
    public String onPartition(NetworkFault.Partition fault) {
      return "loss 100%";
    }

    @Override
    public String onDelay(NetworkFault.Delay fault) {
      return "delay "
          + time(fault.latency())
          + (fault.jitter().isZero()
              ? ""
              : "  " + time(fault.jitter()) + correlation(fault.correlation()));
    }

    @Override
    public String onLoss(NetworkFault.Loss fault) {
      if (fault.burst() == 1 || fault.probability() == 1) {
        return "loss " + percent(fault.probability()) + correlation(fault.correlation());
      }
      double recovery = 1 / fault.burst();
      return "loss gemodel p "
          + percent(recovery * fault.probability() / (1 - fault.probability()))
          + " r "
          + percent(recovery)
          + " 1-h 100% 1-k 0%";
    }

    @Override
    public String onDuplicate(NetworkFault.Duplicate fault) {
      return "duplicate " + percent(fault.probability()) + correlation(fault.correlation());
    }

    @Override
    public String onReorder(NetworkFault.Reorder fault) {
      return "reorder "
          + percent(fault.probability())
          + correlation(fault.correlation())
          + " gap "
          + fault.gap();
    }

    @Override
    public String onCorrupt(NetworkFault.Corrupt fault) {
      return "corrupt " + percent(fault.probability()) + correlation(fault.correlation());
    }

    @Override
    public String onBandwidth(NetworkFault.Bandwidth fault) {
      long rate = fault.bitsPerSecond();
      int unit = 0;
      while (unit < 3 && rate >= 1000 && (rate % 1000 == 0 || rate >= 1_000_000)) {
        rate /= 1000;
        unit++;
      }
      return "rate " + rate + List.of("", "K", "M", "G").get(unit) + "bit";
    }

    @Override
    public String onHeal(NetworkFault.Heal fault) {
      throw new AssertionError("healing is not part of a qdisc");
    }

    private static String time(Duration time) {
      double micros = (double) time.toNanos() / 1000;
      if (micros >= 1e6) {
        return rounded(micros / 1e6) + "s";
      }
      return micros >= 1000 ? rounded(micros / 1000) + "ms" : rounded(micros) + "us";
    }

    private static String correlation(double ratio) {
      return ratio == 0 ? "" : " " + percent(ratio);
    }

    private static String percent(double ratio) {
      return rounded(100 * ratio) + "%";
    }

    private static String rounded(double value) {
      return Text.format("%.4f", value).replaceFirst("\\.?0+$", "");
    }
  }
}
