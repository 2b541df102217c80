package dev.skew.world.fault;

import dev.skew.world.fault.Mitigation.ClientTimeout;
import dev.skew.world.fault.Mitigation.Cordon;
import dev.skew.world.fault.Mitigation.StoreTimeout;
import dev.skew.world.fault.Mitigation.Uncordon;
import java.util.List;

/** The commands that keep clients served while something is broken. */
final class MitigationVerbs {

  private static final Flag<String> WORKLOAD = Flag.name("name", "workload name (default: all)");
  private static final Flag<Double> FACTOR =
      Flag.number("factor", null, "timeout multiplier, at least 1");

  static final List<Verb<?>> ALL =
      List.of(
          Verb.of("client", "timeout", ClientTimeout.class)
              .withoutNodes()
              .with(WORKLOAD, ClientTimeout::workload)
              .with(FACTOR, ClientTimeout::factor)
              .make(
                  "increase client timeouts",
                  args -> new ClientTimeout(args.get(WORKLOAD), args.get(FACTOR))),
          Verb.of("store", "timeout", StoreTimeout.class)
              .withoutNodes()
              .with(FACTOR, StoreTimeout::factor)
              .make(
                  "increase the time that coordinators wait for replicas",
                  args -> new StoreTimeout(args.get(FACTOR))),
          Verb.of("node", "cordon", Cordon.class)
              .make("remove nodes from all load balancers", args -> new Cordon()),
          Verb.of("node", "uncordon", Uncordon.class)
              .atOnce()
              .make("return nodes to the load balancers", args -> new Uncordon()));

  private MitigationVerbs() {}
}
