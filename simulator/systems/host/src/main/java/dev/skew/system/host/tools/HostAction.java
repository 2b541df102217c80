package dev.skew.system.host.tools;

import dev.skew.kernel.text.Keyword;
import dev.skew.world.fault.Fault;
import dev.skew.world.fault.NetworkFault;
import dev.skew.world.fault.Reach;
import dev.skew.world.fault.UnitAct;
import dev.skew.world.host.ConnectionState;
import dev.skew.world.host.Firewall;
import dev.skew.world.host.Ports;
import dev.skew.world.host.Team;

/** The operator actions that the tools of a host record. */
public interface HostAction extends Fault {
  @Override
  default boolean isRemedy() {
    return true;
  }

  record Stop(String process) implements HostAction {}

  record Restart(String process) implements HostAction {}

  record Remove(String path) implements HostAction {}

  record Truncate(String path) implements HostAction {}

  /** Gives a file another path, or a copy there. */
  interface Transfer extends HostAction {
    String path();

    String to();

    /** Whether a path is absolute, normalized, on a disk, and fit for a command. */
    static boolean isTarget(String path) {
      return path.length() <= 200
          && path.matches("(/(?!\\.\\.?(/|$))[\\w.-]+)+")
          && !path.matches("/(dev|proc|sys|run)(/.*)?");
    }
  }

  record Move(String path, String to) implements Transfer {}

  /** A copy only takes space, so a drill does not count it as a change. */
  record Copy(String path, String to, boolean keepsTime) implements Transfer {
    @Override
    public boolean isTelemetryOnly() {
      return true;
    }
  }

  record FreeDisk() implements HostAction {}

  record ResetNic() implements HostAction {}

  record ChangeUnitFile(String unit, UnitAct.Install change) implements HostAction {}

  /** The limits of the kernel that can be changed. */
  enum Limit implements Keyword {
    CONNECTIONS,
    FILES
  }

  record SetLimit(Limit limit, int value) implements HostAction {
    public SetLimit {
      if (value < 1) {
        throw new IllegalArgumentException("to must be at least 1, got " + value);
      }
    }
  }

  /** Replaces the text of a server's configuration file. */
  record WriteFile(String path, String text) implements HostAction {}

  /**
   * Opens a ticket.
   *
   * @param service the service or time server concerned; empty if the ticket is about its nodes
   */
  record Escalate(Team team, String evidence, String service) implements HostAction {

    public static final int MAX_EVIDENCE = 2000;

    /** Evidence in the form that fits between the double quotes of a command. */
    public static String oneLine(String text) {
      return text.replace('"', '\'').replaceAll("[\\s\\p{Cntrl}]+", " ").strip();
    }

    @Override
    public boolean isRequest() {
      return true;
    }
  }

  /**
   * Installs a firewall rule. An empty address matches any.
   *
   * @param position its number in the chain; 0 appends it
   */
  record AddRule(
      Firewall.Chain chain,
      String source,
      String destination,
      double probability,
      Firewall.Target target,
      int position,
      Ports sourcePorts,
      Ports destinationPorts,
      ConnectionState state)
      implements HostAction {

    public AddRule {
      if (target == Firewall.Target.ACCEPT && probability != 1) {
        throw new IllegalArgumentException("--probability requires --target drop");
      }
      if (probability != 1 && !(sourcePorts.isAny() && destinationPorts.isAny())) {
        throw new IllegalArgumentException("--probability is not supported in a rule for ports");
      }
      if (probability != 1 && state != ConnectionState.ANY) {
        throw new IllegalArgumentException("--probability is not supported in a rule for a state");
      }
      if (probability != 1 && chain == Firewall.Chain.FORWARD) {
        throw new IllegalArgumentException("--probability is not supported in the chain forward");
      }
    }

    public boolean hasPorts() {
      return !sourcePorts.isAny() || !destinationPorts.isAny();
    }

    @Override
    public boolean isRemedy() {
      return target == Firewall.Target.ACCEPT;
    }

    @Override
    public boolean isNeutral() {
      return probability == 0;
    }

    public NetworkFault effect() {
      return probability == 1
          ? new NetworkFault.Partition(Reach.BOTH_WAYS)
          : new NetworkFault.Loss(probability, 0, 1, Reach.BOTH_WAYS);
    }
  }

  record DeleteRule(Firewall.Chain chain, int number) implements HostAction {}

  /** The chains to flush. */
  enum Chains implements Keyword {
    ALL,
    INPUT,
    OUTPUT,
    FORWARD
  }

  record Flush(Chains chains) implements HostAction {
    @Override
    public Fault withoutCause() {
      return new NetworkFault.Heal();
    }
  }

  record DeleteQdisc() implements HostAction {
    @Override
    public Fault withoutCause() {
      return new NetworkFault.Heal();
    }
  }
}
