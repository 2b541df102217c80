package dev.skew.world.fault.spi;

import dev.skew.world.fault.Fault;
import dev.skew.world.fault.FaultCommand;
import dev.skew.world.plugin.Plugins;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** All declared faults, in the order of the help. */
public final class FaultTypes {

  private static final List<FaultType<?>> ALL =
      Plugins.unique(
          "fault",
          Plugins.of(FaultProvider.class).stream()
              .<FaultType<?>>flatMap(each -> each.faults().stream())
              .toList(),
          type -> type.verb().call());

  private FaultTypes() {}

  public static List<FaultType<?>> all() {
    return ALL;
  }

  public static List<Verb<?>> verbs() {
    return ALL.stream().<Verb<?>>map(FaultType::verb).toList();
  }

  /** The declaration of a fault. */
  @SuppressWarnings("unchecked") // the declaration is for the class of this fault
  public static <F extends Fault> FaultType<F> of(F fault) {
    return (FaultType<F>) declaration(fault.getClass(), fault);
  }

  public static FaultType<?> of(Class<? extends Fault> faultClass) {
    return declaration(faultClass, faultClass);
  }

  private static FaultType<?> declaration(Class<?> faultClass, Object subject) {
    for (FaultType<?> type : ALL) {
      if (type.verb().type() == faultClass) {
        return type;
      }
    }
    throw new IllegalArgumentException("no system declares the fault " + subject);
  }

  /** Whether a command acts once and leaves nothing to clear. */
  public static boolean isInstantaneous(FaultCommand command) {
    return of(command.fault()).isInstantaneous(command.fault());
  }

  /** The drill classes of a fault, the exact one first; none if it makes nothing worse. */
  public static List<FaultClass> classify(Fault fault) {
    return fault.isRemedy() ? List.of() : of(fault).classify(fault);
  }

  /** The drill classes of an operator's change that has hurt users, the exact one first. */
  public static List<FaultClass> classifyMistake(Fault change) {
    List<FaultClass> declared = of(change).faultClasses();
    return declared.isEmpty() ? FaultClass.CHANGE : declared;
  }

  /** The classes that name the specific cause of a fault; its other classes are symptoms. */
  public static List<FaultClass> causes(Fault fault) {
    return of(fault).causes(fault);
  }

  /** The classes that a trainee can claim, each followed by those that refine it. */
  public static List<FaultClass> classes() {
    return ALL.stream()
        .flatMap(type -> type.classes().stream())
        .distinct()
        .sorted(
            Comparator.comparingInt(FaultClass::order)
                .thenComparing(each -> each.general().isPresent()))
        .toList();
  }

  /** The class with this label or alias. */
  public static Optional<FaultClass> classNamed(String word) {
    return ALL.stream()
        .flatMap(type -> type.classes().stream())
        .filter(each -> each.hasName(word))
        .min(Comparator.comparingInt(FaultClass::order));
  }
}
