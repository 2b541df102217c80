package dev.skew.world.host;

import dev.skew.world.fault.NetworkFault;
import java.util.ArrayList;
import java.util.List;

/** The root queueing discipline of a host's interface: netem while any fault is part of it. */
public final class Qdisc {

  private record Part(NetworkFault fault, Runnable onDeleted) {}

  private final List<Part> parts = new ArrayList<>(0);
  private int handle = 0x8000;

  /** The impairments that netem applies; none for the default discipline. */
  public List<NetworkFault> faults() {
    return parts.stream().map(Part::fault).toList();
  }

  /** The kernel numbers new disciplines from 0x8001. */
  public int handle() {
    return handle;
  }

  /**
   * Adds an impairment.
   *
   * @param onDeleted runs when an operator deletes the discipline
   * @return an action that removes only this impairment
   */
  public Runnable add(NetworkFault fault, Runnable onDeleted) {
    handle += parts.isEmpty() ? 1 : 0;
    Part part = new Part(fault, onDeleted);
    parts.add(part);
    return () -> parts.remove(part);
  }

  public void delete() {
    List<Part> deleted = List.copyOf(parts);
    parts.clear();
    deleted.forEach(each -> each.onDeleted().run());
  }
}
