package dev.skew.world.fault.spi;

import dev.skew.kernel.RecordFactory;
import dev.skew.world.fault.Fault;
import dev.skew.world.fault.FaultCommand.Require;
import dev.skew.world.fault.NodeSelector;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * The syntax of a command, and its conversion to and from a fault.
 *
 * @param group the group, such as {@code network}; empty for a command without subcommands
 * @param name the name, such as {@code partition}
 * @param nodes whether it selects nodes
 * @param who the flag that selects them
 * @param filtered whether it accepts {@code --role}, {@code --region} and {@code --require}
 * @param lifetime how long the fault stays active
 */
public record Verb<F extends Fault>(
    String group,
    String name,
    Class<F> type,
    String summary,
    Nodes nodes,
    Flag<NodeSelector> who,
    boolean filtered,
    Lifetime lifetime,
    List<Binding<F, ?>> bindings,
    Function<Arguments, F> make) {

  public static final Flag<NodeSelector> NODES =
      Flag.nodes(
          "nodes",
          null,
          "target nodes: 40%, 2, etcd-0,etcd-1, leader, follower, followers,"
              + " minority, majority, all, role:store, region:eu-west");

  public static final Flag<String> ROLE = Flag.name("role", "select only nodes of this role");

  public static final Flag<String> REGION = Flag.name("region", "select only nodes in this region");

  public static final Flag<Require> REQUIRE =
      Flag.choice(
          "require",
          Require.values(),
          Require.ANY,
          "require a minority or majority of each selected role");

  public static final Flag<Duration> DURATION =
      Flag.duration("duration", null, "time until it is cleared (default: no limit)");

  /** Whether a command selects nodes. */
  public enum Nodes {
    /** A selection is required. */
    NEEDED,
    /** A selection is optional and defaults to all nodes. */
    ALL,
    /** It takes no selection. */
    NONE
  }

  /** How long a fault stays active after it is applied. */
  public enum Lifetime {
    /** The fault is active until its duration ends or it is cleared. */
    LASTING,
    /** The fault stays active only if the command has a duration. */
    IF_TIMED,
    /** The fault is active until it ends itself; the command takes no duration. */
    UNTIL_DONE,
    /** The command acts at once, and leaves no active fault. */
    AT_ONCE
  }

  /** Whether the command takes a duration. */
  public boolean lasts() {
    return lifetime == Lifetime.LASTING || lifetime == Lifetime.IF_TIMED;
  }

  /** A flag and the accessor of its value in a fault. */
  public record Binding<F, T>(Flag<T> flag, Function<F, T> get) {

    boolean isDefault(F fault) {
      return get.apply(fault).equals(flag.fallback());
    }

    /** Its value as written in a command; empty for a switch. */
    String valueOf(F fault) {
      return flag.isSwitch() ? "" : flag.write().apply(get.apply(fault));
    }

    void write(F fault, StringBuilder line) {
      if (isDefault(fault)) {
        return;
      }
      line.append(" --").append(flag.name());
      if (!flag.isSwitch()) {
        line.append(' ').append(valueOf(fault));
      }
    }
  }

  /** The command's full name. */
  public String call() {
    return ("chaos " + group + " " + name).strip().replace("  ", " ");
  }

  /** Writes the flags that differ from their defaults. */
  public void writeFlags(Fault fault, StringBuilder line) {
    F typed = type.cast(fault);
    bindings.forEach(binding -> binding.write(typed, line));
  }

  /** The values of the flags that hold text, such as names, including the defaults. */
  public List<String> textValues(Fault fault) {
    return bindings.stream()
        .map(binding -> binding.get().apply(type.cast(fault)))
        .filter(String.class::isInstance)
        .map(String.class::cast)
        .toList();
  }

  /** Declares the syntax of a fault. */
  public static final class Builder<F extends Fault> {

    private final String group;
    private final String name;
    private final Class<F> type;
    private final FaultType.Layer layer;
    private final List<Binding<F, ?>> bindings = new ArrayList<>();
    private Nodes nodes = Nodes.NEEDED;
    private Flag<NodeSelector> nodeFlag = NODES;
    private boolean filtered = true;
    private boolean isServerSetup;
    private Lifetime lifetime = Lifetime.LASTING;

    Builder(
        String group, String name, Class<F> type, FaultType.Layer layer, boolean isServerSetup) {
      this.group = group;
      this.name = name;
      this.type = type;
      this.layer = layer;
      this.isServerSetup = isServerSetup;
    }

    /** Marks a change of start-up settings, which a repair may also make on healthy servers. */
    public Builder<F> asServerSetup() {
      isServerSetup = true;
      return this;
    }

    public Builder<F> onAllNodes() {
      nodes = Nodes.ALL;
      return this;
    }

    public Builder<F> withoutNodes() {
      nodes = Nodes.NONE;
      return this;
    }

    /** Replaces the default and help of {@code --nodes}. */
    public Builder<F> onNodes(NodeSelector fallback, String help) {
      nodeFlag = Flag.nodes("nodes", fallback, help);
      return onAllNodes();
    }

    /** Selects the nodes with another flag. */
    public Builder<F> on(Flag<NodeSelector> flag) {
      nodeFlag = flag;
      filtered = false;
      return this;
    }

    public Builder<F> atOnce() {
      return active(Lifetime.AT_ONCE);
    }

    public Builder<F> active(Lifetime value) {
      lifetime = value;
      return this;
    }

    public <T> Builder<F> with(Flag<T> flag, Function<F, T> get) {
      bindings.add(new Binding<>(flag, get));
      return this;
    }

    /** Completes the syntax of a record whose components are the flags, in order. */
    public FaultType<F> makeRecord(String summary) {
      List<Function<Arguments, ?>> readers = new ArrayList<>();
      bindings.forEach(binding -> readers.add(args -> args.get(binding.flag())));
      return make(summary, RecordFactory.of(type, readers));
    }

    public FaultType<F> make(String summary, Function<Arguments, F> make) {
      return new FaultType<>(
          new Verb<>(
              group,
              name,
              type,
              summary,
              nodes,
              nodeFlag,
              filtered,
              lifetime,
              List.copyOf(bindings),
              make),
          layer,
          isServerSetup);
    }
  }
}
