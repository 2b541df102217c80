package dev.skew.world.fault.nemesis;

import dev.skew.world.fault.Quantities;
import dev.skew.world.fault.TimelineEntry;
import dev.skew.world.fault.grammar.FaultGrammar;

/** Derives names for unnamed timeline entries from their time and commands. */
final class EntryNames {

  private EntryNames() {}

  static String of(TimelineEntry entry) {
    if (!entry.id().isEmpty()) {
      return entry.id();
    }
    TimelineEntry.Window window = entry.window();
    String at = Quantities.duration(window.from());
    String when =
        window.from().equals(window.to()) ? at : at + ".." + Quantities.duration(window.to());
    // The name seeds the entry's random stream, so the cause must not change the time or the nodes.
    return when + " " + FaultGrammar.render(entry.script().withoutCauses());
  }
}
