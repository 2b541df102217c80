package dev.skew.system.host;

import dev.skew.system.host.tools.HostAction;
import dev.skew.world.fault.Cause;
import dev.skew.world.fault.Direction;
import dev.skew.world.fault.Fault;
import dev.skew.world.fault.NetworkFault;
import dev.skew.world.fault.NodeSelector;
import dev.skew.world.fault.Reach;
import dev.skew.world.fault.SelectorText;
import dev.skew.world.fault.spi.Flag;
import dev.skew.world.fault.spi.Words;
import dev.skew.world.fault.spi.Words.Word;
import dev.skew.world.host.Firewall;
import dev.skew.world.host.Ports;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Parses commands such as {@code iptables -A INPUT -m statistic --mode random --probability 0.1 -j
 * DROP}.
 */
final class FirewallCommand {

  private static final String USAGE =
      "usage: iptables -A INPUT|OUTPUT [-s|-d NODES] [-m statistic --mode"
          + " random --probability P | -p tcp --dport|--sport PORTS] -j DROP, or iptables -F;"
          + " a rule for ports can also be in FORWARD";

  private final Words words;
  private Firewall.@Nullable Chain chain;
  private NodeSelector peers = NodeSelector.REST;
  private @Nullable Double probability;
  private boolean drops;
  private boolean isTcp;
  private String source = "";
  private String destination = "";
  private Ports sourcePorts = Ports.ANY;
  private Ports destinationPorts = Ports.ANY;
  private int position;

  private FirewallCommand(Words words) {
    this.words = words;
  }

  static List<Fault> parse(Words words) {
    if (words.skip("-F") || words.skip("--flush")) {
      if (words.hasNext()) {
        throw new IllegalArgumentException(USAGE);
      }
      return List.of(new HostAction.Flush(HostAction.Chains.ALL));
    }
    FirewallCommand command = new FirewallCommand(words);
    while (words.hasNext()) {
      command.option(words.next());
    }
    return List.of(command.fault());
  }

  private void option(Word option) {
    switch (option.text()) {
      case "-A", "--append" -> chain = chain(value(option));
      case "-I", "--insert" -> {
        chain = chain(value(option));
        position = 1;
      }
      case "-m", "--match" -> expect(option, "statistic", "tcp", "multiport");
      case "-p", "--protocol" -> {
        expect(option, "tcp");
        isTcp = true;
      }
      case "--sport", "--sports", "--source-port" -> sourcePorts = Ports.parse(value(option));
      case "--dport", "--dports", "--destination-port" ->
          destinationPorts = Ports.parse(value(option));
      case "--mode" -> expect(option, "random");
      case "--probability" -> probability = Flag.probability(value(option));
      case "-s", "--source" -> source = readPeers(option);
      case "-d", "--destination" -> destination = readPeers(option);
      case "-j", "--jump" -> {
        expect(option, "DROP");
        drops = true;
      }
      default ->
          throw new IllegalArgumentException("unknown option \"" + option.text() + "\"; " + USAGE);
    }
  }

  private String readPeers(Word option) {
    String text = value(option);
    peers = SelectorText.read(text);
    return text;
  }

  private String value(Word option) {
    if (!words.hasNext()) {
      throw new IllegalArgumentException(option.text() + " requires a value; " + USAGE);
    }
    return words.next().text();
  }

  private void expect(Word option, String... expected) {
    String value = value(option);
    if (!List.of(expected).contains(value)) {
      throw new IllegalArgumentException(
          option.text()
              + " must be "
              + String.join(" or ", expected)
              + ", got "
              + value
              + "; "
              + USAGE);
    }
  }

  private static Firewall.Chain chain(String name) {
    return switch (name) {
      case "INPUT" -> Firewall.Chain.INPUT;
      case "OUTPUT" -> Firewall.Chain.OUTPUT;
      case "FORWARD" -> Firewall.Chain.FORWARD;
      default -> throw new IllegalArgumentException("unknown chain \"" + name + "\"; " + USAGE);
    };
  }

  private Fault fault() {
    if (chain == null || !drops || (chain == Firewall.Chain.FORWARD && !isTcp)) {
      throw new IllegalArgumentException(USAGE);
    }
    if (isTcp == (sourcePorts.isAny() && destinationPorts.isAny())) {
      throw new IllegalArgumentException("-p tcp and --dport or --sport need each other; " + USAGE);
    }
    if (isTcp) {
      return new HostAction.AddRule(
          chain,
          source,
          destination,
          probability == null ? 1 : probability,
          Firewall.Target.DROP,
          position,
          sourcePorts,
          destinationPorts);
    }
    Direction direction = chain == Firewall.Chain.INPUT ? Direction.INBOUND : Direction.OUTBOUND;
    if (probability != null) {
      Cause cause = direction == Direction.INBOUND ? Cause.AUTO : Cause.FIREWALL;
      return new NetworkFault.Loss(probability, 0, 1, new Reach(direction, peers, false, cause));
    }
    // A rule without a match drops everything, clients' packets too.
    return new NetworkFault.Partition(new Reach(direction, peers, peers.equals(NodeSelector.REST)));
  }
}
