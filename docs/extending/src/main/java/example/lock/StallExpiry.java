package example.lock;

import dev.skew.world.fault.Fault;
import dev.skew.world.fault.spi.ActiveFault;
import dev.skew.world.fault.spi.FaultClass;
import dev.skew.world.fault.spi.FaultType;
import dev.skew.world.fault.spi.SearchEntry;
import dev.skew.world.topology.NodeId;
import java.util.List;

/** Leases no longer expire. */
record StallExpiry() implements Fault {

  private static final FaultClass STUCK_LOCKS =
      new FaultClass(200, "stuck-locks", "list the held locks twice (lockctl)", List.of())
          .describedAs("leases do not expire");

  static final FaultType<StallExpiry> TYPE =
      FaultType.of("lock", "stall-expiry", StallExpiry.class)
          .make("stop leases from expiring", args -> new StallExpiry())
          .select((fault, selector, choices) -> choices.ofRole("lock", selector))
          .reconcile(StallExpiry::update)
          .drill(STUCK_LOCKS)
          .search(SearchEntry.onEachNode("stalled expiry", "lock", ""));

  private static void update(ActiveFault<StallExpiry> active) {
    for (NodeId node : active.nodes()) {
      boolean isStalled = !active.activeOn(node, StallExpiry.class).isEmpty();
      active.get(LockDeployment.class).setStalled(node, isStalled);
    }
  }
}
