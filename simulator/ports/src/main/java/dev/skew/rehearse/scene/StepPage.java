package dev.skew.rehearse.scene;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** The steps nearest to a time. Those of one instant stay together, so that paging skips none. */
final class StepPage {

  private static final int INSTANTS = 60;

  private final boolean isForward;
  private final TreeMap<Long, List<SceneStep>> byTime = new TreeMap<>();

  StepPage(boolean isForward) {
    this.isForward = isForward;
  }

  boolean hasRoomAt(long nanos) {
    return !isForward || byTime.size() < INSTANTS || byTime.containsKey(nanos);
  }

  boolean isEmpty() {
    return byTime.isEmpty();
  }

  void add(SceneStep step) {
    byTime.computeIfAbsent(step.atNanos(), first -> new ArrayList<>()).add(step);
    if (byTime.size() > INSTANTS) {
      byTime.pollFirstEntry();
    }
  }

  List<SceneStep> steps() {
    return byTime.values().stream().flatMap(List::stream).toList();
  }
}
