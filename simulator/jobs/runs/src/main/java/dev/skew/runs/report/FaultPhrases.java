package dev.skew.runs.report;

import static dev.skew.world.fault.Quantities.duration;
import static dev.skew.world.fault.Quantities.share;

import dev.skew.world.fault.DeployFault;
import dev.skew.world.fault.Fault;
import dev.skew.world.fault.FaultCommand;
import dev.skew.world.fault.NetworkFault;
import dev.skew.world.fault.NodeFault;
import dev.skew.world.fault.NodeSelector;
import dev.skew.world.fault.Quantities;
import dev.skew.world.fault.Reach;
import dev.skew.world.fault.TimeFault;
import dev.skew.world.fault.grammar.FaultGrammar;
import dev.skew.world.fault.spi.FaultTypes;
import java.time.Duration;

/**
 * A fault as an event, without its nodes and its duration. The faults that every system can have
 * are worded here, and the others as their declaration describes them.
 */
final class FaultPhrases {
  private FaultPhrases() {}

  static String of(Fault fault) {
    if (fault instanceof NetworkFault network) {
      return network.acceptNetwork(new OfNetwork()) + reach(network.reach());
    }
    if (fault instanceof NodeFault node) {
      return node.acceptNode(new OfNode());
    }
    if (fault instanceof TimeFault time) {
      return time.acceptTime(new OfClock());
    }
    return fault instanceof DeployFault deploy ? deploy(deploy) : declared(fault);
  }

  /** Without the remarks of its help, which follow a semicolon or stand in parentheses. */
  private static String declared(Fault fault) {
    if (!fault.summary().isEmpty()) {
      return fault.summary();
    }
    String help = FaultTypes.of(fault).verb().summary();
    String words =
        FaultGrammar.inWords(FaultCommand.of(fault, NodeSelector.ALL))
            .replace(help, help.replaceFirst("(;| \\().*", ""));
    return words.isEmpty() ? words : Character.toUpperCase(words.charAt(0)) + words.substring(1);
  }

  private static String reach(Reach reach) {
    String direction =
        switch (reach.direction()) {
          case BOTH -> "";
          case OUTBOUND -> ", outgoing only";
          case INBOUND -> ", incoming only";
        };
    return direction
        + (reach.peers().equals(NodeSelector.REST) ? "" : ", on the links to " + reach.peers());
  }

  private static String deploy(DeployFault fault) {
    if (fault.aim() instanceof DeployFault.To to) {
      return "Version " + to.version() + " is rolled out";
    }
    return fault.aim() == DeployFault.Whole.MIXED ? "Partial upgrade" : "Rollback";
  }

  private static final class OfNetwork implements NetworkFault.Handler<String> {

    @Override
    public String onPartition(NetworkFault.Partition fault) {
      return "Network partition";
    }

    @Override
    public String onDelay(NetworkFault.Delay fault) {
      return "Messages are delayed by " + duration(fault.latency());
    }

    @Override
    public String onLoss(NetworkFault.Loss fault) {
      return share(fault.probability()) + " of the packets are lost";
    }

    @Override
    public String onDuplicate(NetworkFault.Duplicate fault) {
      return share(fault.probability()) + " of the packets arrive twice";
    }

    @Override
    public String onReorder(NetworkFault.Reorder fault) {
      return "Packets arrive out of order";
    }

    @Override
    public String onCorrupt(NetworkFault.Corrupt fault) {
      return share(fault.probability()) + " of the packets are corrupted";
    }

    @Override
    public String onBandwidth(NetworkFault.Bandwidth fault) {
      return "Bandwidth drops to " + Quantities.bandwidth(fault.bitsPerSecond());
    }

    @Override
    public String onHeal(NetworkFault.Heal fault) {
      return "The network is repaired";
    }
  }

  private static final class OfNode implements NodeFault.Handler<String> {

    @Override
    public String onCrash(NodeFault.Crash fault) {
      return switch (fault.kind()) {
        case KILL -> "The process is killed";
        case POWER -> "Crash, as in a power loss";
        case TORN -> "Crash in the middle of a disk write";
      };
    }

    @Override
    public String onRestart(NodeFault.Restart fault) {
      return "Restart";
    }

    @Override
    public String onPause(NodeFault.Pause fault) {
      return "The process freezes";
    }

    @Override
    public String onSlow(NodeFault.Slow fault) {
      return "The CPU is " + Quantities.number(fault.factor()) + " times slower";
    }

    @Override
    public String onDisk(NodeFault.Disk fault) {
      return switch (fault.trouble()) {
        case SLOW -> "Disk writes take " + duration(fault.latency()) + " longer";
        case STALL -> "The disk hangs";
        case FULL -> "The disk is full";
      };
    }

    @Override
    public String onLie(NodeFault.Lie fault) {
      return "Peers get false answers " + share(fault.probability()) + " of the time";
    }
  }

  private static final class OfClock implements TimeFault.Handler<String> {

    @Override
    public String onDrift(TimeFault.Drift fault) {
      return "The clock drifts by " + Quantities.rate(fault.ppm());
    }

    @Override
    public String onJump(TimeFault.Jump fault) {
      Duration by = fault.by();
      return "The clock jumps " + duration(by.abs()) + (by.isNegative() ? " back" : " ahead");
    }

    @Override
    public String onLeap(TimeFault.Leap fault) {
      return "A leap second is inserted";
    }

    @Override
    public String onNtp(TimeFault.Ntp fault) {
      return switch (fault.state()) {
        case OFF -> "Clock synchronization stops";
        case ON -> "Clock synchronization resumes";
        case SYNC -> "The clock is set to the time of its server";
        case WRONG -> "The time server is off by " + Quantities.signedDuration(fault.error());
      };
    }
  }
}
