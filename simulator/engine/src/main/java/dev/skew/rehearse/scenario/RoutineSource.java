package dev.skew.rehearse.scenario;

import dev.skew.world.plugin.Plugin;
import java.util.List;

/** A system that adds routine events, whose rates a scenario can set. */
public interface RoutineSource extends Plugin {

  List<String> routineNames();
}
