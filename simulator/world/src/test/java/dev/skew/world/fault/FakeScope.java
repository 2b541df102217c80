package dev.skew.world.fault;

import dev.skew.world.fault.FaultTargets.Member;
import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.Optional;

/** A scope before a run: the members and the sections of a scenario. */
public record FakeScope(List<Member> members, List<Object> sections) implements FaultScope {

  public static FakeScope of(List<Member> members, Object... sections) {
    return new FakeScope(members, List.of(sections));
  }

  @Override
  public Optional<NodeId> leader() {
    return withRole("etcd").stream().map(Member::id).findFirst();
  }

  @Override
  public List<String> workloads() {
    return List.of();
  }

  @Override
  public <T> Optional<T> find(Class<T> type) {
    return sections.stream().filter(type::isInstance).map(type::cast).findFirst();
  }
}
