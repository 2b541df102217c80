package dev.skew.rehearse.tune;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Says which alerts a fault tests, and when a plan includes it. A fault without a {@code FaultUse}
 * tests every alert that reads its system.
 *
 * @param aims the series that the fault moves. The fault is <em>aimed</em> at the alerts that read
 *     them.
 * @param choiceGroup a name shared by interchangeable families of faults, of which only the first
 *     that fits is aimed at an alert. For example, an alert on all 5xx responses is tested with
 *     status 500, and not again with 502 and 503.
 * @param inclusion whether a built-in plan runs the fault even if it is aimed at no alert
 * @param obviousFault the name of a more obvious fault, whose alerts tend to miss this one. For
 *     example, an alert on the errors of {@code app-errors} stays silent when no request arrives. A
 *     built-in plan that aims {@code app-errors} at an alert therefore adds {@code
 *     app-traffic-stopped}, unless some alert may notice that.
 * @param buildUpMillis the time from the injection until the fault has reached its full size
 * @param runtime the runtime that the built-in application must have for the fault to be aimed,
 *     such as {@code spring-boot}
 * @param extremes the ends of the range of real incidents at which the fault lies; usually none
 */
public record FaultUse(
    List<Aim> aims,
    Optional<String> choiceGroup,
    Inclusion inclusion,
    Optional<String> obviousFault,
    long buildUpMillis,
    Optional<String> runtime,
    Set<Extreme> extremes) {

  /** When a built-in plan includes a fault that the user has not named. */
  public enum Inclusion {
    /** When the fault is aimed at an alert, or is the blind spot of one. */
    ON_DEMAND,
    /** Whenever its system runs, because every set of rules should detect it, as with an outage. */
    ALWAYS
  }

  /** A size at which the silence of an alert cannot be excused by the size of the fault. */
  public enum Extreme {
    /**
     * The smallest real incident, such as one crashing pod. Every alert that it is aimed at must
     * detect it.
     */
    SMALLEST,
    /**
     * A resource is used up, as on a full disk. No larger fault could reach a threshold that this
     * one does not.
     */
    EXHAUSTING
  }

  public FaultUse {
    aims = List.copyOf(aims);
    extremes = Set.copyOf(extremes); // never iterated
  }

  /** The constructor of the Java API, in which an empty string stands for an absent name. */
  public FaultUse(
      List<Aim> aims, String choice, boolean isAlways, String blindSpotOf, long buildUpMillis) {
    this(
        aims,
        unlessEmpty(choice),
        isAlways ? Inclusion.ALWAYS : Inclusion.ON_DEMAND,
        unlessEmpty(blindSpotOf),
        buildUpMillis,
        Optional.empty(),
        Set.of());
  }

  /** The use of a fault that runs for exactly the alerts that its aims fit. */
  public static FaultUse of(List<Aim> aims, long buildUpMillis) {
    return new FaultUse(
        aims,
        Optional.empty(),
        Inclusion.ON_DEMAND,
        Optional.empty(),
        buildUpMillis,
        Optional.empty(),
        Set.of());
  }

  private static Optional<String> unlessEmpty(String name) {
    return name.isEmpty() ? Optional.empty() : Optional.of(name);
  }

  /**
   * The use on one component of a team's system, without the settings that concern only built-in
   * plans.
   *
   * @param suffix names the component, so that each component has its own choice group
   * @param waitMillis how much later than usual the fault takes effect there
   */
  FaultUse onComponent(String suffix, long waitMillis) {
    return new FaultUse(
        aims,
        choiceGroup.map(group -> group + suffix),
        Inclusion.ON_DEMAND,
        Optional.empty(),
        buildUpMillis + waitMillis,
        Optional.empty(),
        extremes);
  }

  public boolean isAlways() {
    return inclusion == Inclusion.ALWAYS;
  }

  public boolean isSmallest() {
    return extremes.contains(Extreme.SMALLEST);
  }

  public boolean exhausts() {
    return extremes.contains(Extreme.EXHAUSTING);
  }

  /** The {@link #choiceGroup} for the Java API: an empty string if there is none. */
  public String choice() {
    return choiceGroup.orElse("");
  }

  /** The {@link #obviousFault} for the Java API: an empty string if there is none. */
  public String blindSpotOf() {
    return obviousFault.orElse("");
  }
}
