package dev.skew.rehearse.tune;

import dev.skew.world.plugin.Plugins;
import java.util.List;

/**
 * Something harmless that real systems have, such as a container without limits or one failed
 * probe. It runs only for the rules that it is aimed at, and none of them should fire.
 *
 * @param plan the label of the built-in system that has it; empty if only a team's own can
 * @param isOnOwnSystems whether it is also aimed at a team's own system
 * @param entry its command and aims. Its description completes the sentence "fires when ...".
 * @param millis how long it lasts; 0 if it never ends
 * @param spares a rule is about this very condition, and is not held to it, if any of these fit it
 */
public record CatalogEvent(
    String plan,
    boolean isOnOwnSystems,
    CatalogEntry entry,
    double perWeek,
    long millis,
    List<Aim> spares,
    Blame blame) {

  /** What it shows about a rule. */
  public enum Blame {
    /** A rule that fires is too sensitive. */
    SETTINGS,
    /** A rule that fires is wrong at any threshold and {@code for}. */
    LOGIC,
    /** A rule may fire, but must still evaluate. */
    ERRORS
  }

  private static final class Catalogs {
    static final List<CatalogEvent> ALL =
        Plugins.of(TuningSupport.class).stream().flatMap(each -> each.routines().stream()).toList();
  }

  /** Those of all systems. */
  public static List<CatalogEvent> all() {
    return Catalogs.ALL;
  }

  public String name() {
    return entry.fault().name();
  }

  public boolean isStanding() {
    return millis == 0;
  }
}
