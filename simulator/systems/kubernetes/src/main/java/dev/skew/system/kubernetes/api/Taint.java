package dev.skew.system.kubernetes.api;

import java.util.List;

/** A mark on a node that repels the pods that do not tolerate it. */
public record Taint(String key, String value, String effect) {
  public static final String NO_SCHEDULE = "NoSchedule";
  public static final String PREFER_NO_SCHEDULE = "PreferNoSchedule";
  public static final String NO_EXECUTE = "NoExecute";

  public static final String NOT_READY = "node.kubernetes.io/not-ready";
  public static final String UNREACHABLE = "node.kubernetes.io/unreachable";
  public static final String UNSCHEDULABLE = "node.kubernetes.io/unschedulable";
  public static final String MEMORY_PRESSURE = "node.kubernetes.io/memory-pressure";
  public static final String DISK_PRESSURE = "node.kubernetes.io/disk-pressure";

  static Taint read(Fields taint) {
    return new Taint(
        taint.at("key").required().text(),
        taint.at("value").text(),
        taint.at("effect").required().choice(NO_SCHEDULE, PREFER_NO_SCHEDULE, NO_EXECUTE));
  }

  /** Whether the control plane sets and removes it, according to the state of the node. */
  public boolean isManaged() {
    return List.of(NOT_READY, UNREACHABLE, UNSCHEDULABLE, MEMORY_PRESSURE, DISK_PRESSURE)
        .contains(key);
  }

  @Override
  public String toString() {
    return key + (value.isEmpty() ? "" : "=" + value) + ":" + effect;
  }
}
