package dev.skew.training.lesson;

import dev.skew.world.fault.Fault;
import dev.skew.world.fault.FaultCommand;
import dev.skew.world.fault.NetworkFault;
import dev.skew.world.fault.NodeFault;
import dev.skew.world.fault.NodeSelector;
import dev.skew.world.fault.UnitAct;
import dev.skew.world.fault.grammar.FaultGrammar;
import dev.skew.world.fault.nemesis.FaultEvent;
import dev.skew.world.fault.spi.FaultTypes;
import dev.skew.world.topology.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/**
 * A fault or operator action that has succeeded, by whichever tool or button.
 *
 * @param targets the nodes that it selected, or else the service or object that it names
 */
public record Change(long atNanos, FaultCommand command, List<String> targets) {

  /** Commands that differ, but leave a server in the same state. */
  private static final List<Set<Class<? extends Fault>>> FAMILIES =
      List.of(
          Set.of(NodeFault.Crash.class, UnitAct.Stop.class),
          Set.of(UnitAct.Start.class, UnitAct.Restart.class));

  static Change of(long atNanos, FaultEvent.Injected event) {
    FaultCommand command = event.command();
    String place = FaultTypes.of(command.fault()).placeOf(command.fault());
    boolean namesNodes = !event.nodes().isEmpty() && !command.nodes().equals(NodeSelector.ALL);
    return new Change(
        atNanos,
        command,
        namesNodes || place.isEmpty()
            ? event.nodes().stream().map(NodeId::name).sorted().toList()
            : List.of(place));
  }

  /** The change as a {@code chaos} command. */
  public String line() {
    return FaultGrammar.render(command);
  }

  String inWords() {
    return FaultGrammar.inWords(command, targets);
  }

  /** Returns false for a read, and for what only records a tool's effect on metrics. */
  public boolean altersSystem() {
    return !fault().isTelemetryOnly();
  }

  /** Whether it breaks something, as a fault or a stopped server does. */
  boolean isHarmful() {
    return !fault().isOperatorAct() || fault().holdsDown();
  }

  /** Whether it leaves the servers as they are, as a client's write or a ticket does. */
  boolean sparesServers() {
    return fault().isRequest()
        || (!isHarmful()
            && FaultTypes.of(fault()).verb().bindings().stream()
                .anyMatch(each -> each.flag().name().equals("key")));
  }

  boolean isKindOf(Change other) {
    return fault().getClass() == other.fault().getClass() || isInFamilyOf(other);
  }

  boolean hasTargetsOf(Change other) {
    return targets.equals(other.targets);
  }

  boolean staysWithin(Change other) {
    return !targets.isEmpty() && other.targets.containsAll(targets);
  }

  /** Whether it repairs some of the same servers, or is a variation of the same command on all. */
  boolean mayReplace(Change other) {
    return isHarmful()
        ? isKindOf(other) && hasScopeOf(other)
        : !sparesServers() && staysWithin(other);
  }

  /** Whether it does the same by any route. */
  boolean hasEffectOf(Change other) {
    if (fault() instanceof Fault.Clear) {
      return other.fault() instanceof Fault.Clear
          || other.fault() instanceof NetworkFault.Heal
          || other.fault() instanceof UnitAct.Start;
    }
    return hasScopeOf(other) && (fault().equals(other.fault()) || isInFamilyOf(other));
  }

  /** Whether it does the same as another change, although amounts and times may differ. */
  boolean resembles(Change other) {
    return hasEffectOf(other)
        || (hasScopeOf(other)
            && isKindOf(other)
            && settings(fault()).equals(settings(other.fault())));
  }

  private boolean hasScopeOf(Change other) {
    return hasTargetsOf(other)
        && command.duration().isPresent() == other.command.duration().isPresent();
  }

  private boolean isInFamilyOf(Change other) {
    return FAMILIES.stream()
        .anyMatch(
            each -> each.contains(fault().getClass()) && each.contains(other.fault().getClass()));
  }

  private static <F extends Fault> List<Object> settings(F fault) {
    return FaultTypes.of(fault).verb().bindings().stream()
        .<Object>map(each -> each.get().apply(fault))
        .filter(each -> !(each instanceof Number || each instanceof Duration))
        .toList();
  }

  private Fault fault() {
    return command.fault();
  }
}
