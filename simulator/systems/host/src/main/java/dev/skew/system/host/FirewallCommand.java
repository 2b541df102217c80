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
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Parses commands such as {@code iptables -A INPUT -m statistic --mode random --probability 0.1 -j
 * DROP}.
 */
final class FirewallCommand {

  private static final String USAGE =
      "usage: iptables -A INPUT|OUTPUT [-s|-d NODES] [-m statistic --mode"
          + " random --probability P] -j DROP, or iptables -F";

  private final Words words;
  private @Nullable Direction direction;
  private NodeSelector peers = NodeSelector.REST;
  private @Nullable Double probability;
  private boolean drops;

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
      case "-A", "--append", "-I", "--insert" -> direction = chain(value(option));
      case "-m", "--match" -> expect(option, "statistic");
      case "--mode" -> expect(option, "random");
      case "--probability" -> probability = Flag.probability(value(option));
      case "-s", "--source", "-d", "--destination" -> peers = SelectorText.read(value(option));
      case "-j", "--jump" -> {
        expect(option, "DROP");
        drops = true;
      }
      default ->
          throw new IllegalArgumentException("unknown option \"" + option.text() + "\"; " + USAGE);
    }
  }

  private String value(Word option) {
    if (!words.hasNext()) {
      throw new IllegalArgumentException(option.text() + " requires a value; " + USAGE);
    }
    return words.next().text();
  }

  private void expect(Word option, String expected) {
    String value = value(option);
    if (!value.equals(expected)) {
      throw new IllegalArgumentException(
          option.text() + " must be " + expected + ", got " + value + "; " + USAGE);
    }
  }

  private static Direction chain(String name) {
    return switch (name) {
      case "INPUT" -> Direction.INBOUND;
      case "OUTPUT" -> Direction.OUTBOUND;
      default -> throw new IllegalArgumentException("unknown chain \"" + name + "\"; " + USAGE);
    };
  }

  private Fault fault() {
    if (direction == null || !drops) {
      throw new IllegalArgumentException(USAGE);
    }
    if (probability != null) {
      Cause cause = direction == Direction.INBOUND ? Cause.AUTO : Cause.FIREWALL;
      return new NetworkFault.Loss(probability, 0, 1, new Reach(direction, peers, false, cause));
    }
    // A rule without a match drops everything, clients' packets too.
    return new NetworkFault.Partition(new Reach(direction, peers, peers.equals(NodeSelector.REST)));
  }
}
