package dev.skew.world.fault.spi;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A category of fault, as an on-call engineer diagnoses it. The constants apply to any system; a
 * system can add its own.
 *
 * @param order its position in lists and reports
 * @param whereToLook the first hint of a drill
 * @param alerts the built-in alerts that such a fault triggers
 * @param aliases other words that a claim may use
 * @param description shown in the claim form; empty to show the aliases instead
 * @param general the class that this one refines; empty if it is general itself
 */
public record FaultClass(
    int order,
    String label,
    String whereToLook,
    List<String> alerts,
    List<String> aliases,
    String description,
    Optional<FaultClass> general) {

  static final FaultClassTable SHARED = FaultClassTable.shared();

  public static final FaultClass PARTITION = SHARED.named("partition");
  public static final FaultClass DELAY = SHARED.named("delay");
  public static final FaultClass LOSS = SHARED.named("message-loss");
  public static final FaultClass DUPLICATES = SHARED.named("duplicates");
  public static final FaultClass REORDERING = SHARED.named("reordering");
  public static final FaultClass CLOCK = SHARED.named("clock-skew");
  public static final FaultClass VERSIONS = SHARED.named("mixed-versions");
  public static final FaultClass LIAR = SHARED.named("lying-node");
  public static final FaultClass CRASH = SHARED.named("crash");
  public static final FaultClass PAUSE = SHARED.named("pause");
  public static final FaultClass SLOW_NODE = SHARED.named("slow-node");
  public static final FaultClass DISK = SHARED.named("disk");
  public static final FaultClass DISK_FULL = SHARED.named("disk-full");
  public static final FaultClass CERTIFICATE = SHARED.named("certificate");
  public static final FaultClass OVERLOAD = SHARED.named("overload");
  public static final FaultClass SLOW_SERVICE = SHARED.named("slow-service");
  public static final FaultClass FAILING_SERVICE = SHARED.named("failing-service");
  public static final FaultClass RETRY_STORM = SHARED.named("retry-storm");
  public static final FaultClass RELEASE = SHARED.named("bad-release");
  public static final FaultClass SETTING = SHARED.named("bad-setting");

  /** The classes of a wrong setting, which is first seen as a deploy. */
  public static final List<FaultClass> CHANGE = List.of(SETTING, RELEASE, VERSIONS);

  public static final FaultClass DNS = SHARED.named("dns");

  public FaultClass(
      int order, String label, String whereToLook, List<String> alerts, String... aliases) {
    this(order, label, whereToLook, alerts, List.of(aliases));
  }

  public FaultClass(
      int order, String label, String whereToLook, List<String> alerts, List<String> aliases) {
    this(order, label, whereToLook, alerts, aliases, "");
  }

  public FaultClass(
      int order,
      String label,
      String whereToLook,
      List<String> alerts,
      List<String> aliases,
      String description) {
    this(order, label, whereToLook, alerts, aliases, description, Optional.empty());
  }

  /** A more specific cause with the same symptoms, which course drills tell apart from this one. */
  public FaultClass refinedAs(String specificLabel, String text, String... specificAliases) {
    return new FaultClass(
        order,
        specificLabel,
        whereToLook,
        alerts,
        List.of(specificAliases),
        text,
        Optional.of(this));
  }

  /** The same class with a description, such as "a node is down". */
  public FaultClass describedAs(String text) {
    return new FaultClass(order, label, whereToLook, alerts, aliases, text, general);
  }

  /** Systems that declare the same label share the class, each with its own hint and alerts. */
  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof FaultClass that && label.equals(that.label);
  }

  @Override
  public int hashCode() {
    return label.hashCode();
  }

  boolean hasName(String word) {
    return label.equals(word) || aliases.contains(word);
  }
}
