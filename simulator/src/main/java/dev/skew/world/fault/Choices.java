package dev.skew.world.fault;

import dev.skew.kernel.RandomSource;
import dev.skew.kernel.Reason;
import dev.skew.world.fault.FaultTargets.Member;
import dev.skew.world.topology.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** What one line has chosen: commands of a line that name the same nodes mean the same nodes. */
final class Choices {

  private final List<Member> members;
  private final Supplier<Optional<NodeId>> leader;
  private final Supplier<List<NodeId>> replicas;
  private final Supplier<List<NodeId>> claimants;
  private final RandomSource random;
  private final Map<NodeSelector, List<NodeId>> chosen = new HashMap<>();

  /**
   * The choices of one line.
   *
   * @param replicas which servers replicate from another when somebody asks
   * @param claimants who believes that it leads then
   */
  Choices(
      List<Member> members,
      Supplier<Optional<NodeId>> leader,
      Supplier<List<NodeId>> replicas,
      Supplier<List<NodeId>> claimants,
      RandomSource random) {
    this.members = members;
    this.leader = leader;
    this.replicas = replicas;
    this.claimants = claimants;
    this.random = random;
  }

  List<NodeId> of(FaultCommand command) {
    if (command.fault() instanceof ServiceFault || command.fault() instanceof RunbookAct) {
      return List.of(); // it is about services or keys, wherever they are
    }
    List<NodeId> nodes = chosen(command);
    NodeSelector.require(command.require(), nodes, members);
    return nodes;
  }

  private List<NodeId> chosen(FaultCommand command) {
    if (command.fault() instanceof RaftAct act) {
      return ofGroup(act, command.nodes());
    }
    if (command.fault() instanceof DeployFault deploy) {
      return deployed(deploy, command.nodes());
    }
    if (command.fault() instanceof NodeFault.Lie lie) {
      return lie.isOfMembers()
          ? ofGroup(command.nodes(), Choices::refusalOfVoter)
          : only(stores(Refusal.NO_STORES_TO_LIE), command.nodes(), Refusal.CANNOT_LIE);
    }
    if (command.fault() instanceof QuarantineAct) {
      return only(
          stores(Refusal.NO_STORES_TO_QUARANTINE), command.nodes(), Refusal.CANNOT_QUARANTINE);
    }
    return command.fault() instanceof ReplicationFault
        ? servers(command.nodes())
        : of(command.nodes());
  }

  List<NodeId> of(NodeSelector selector) {
    List<NodeId> known = chosen.get(selector);
    if (known == null) {
      known = selector.choose(members, leader.get(), random);
      chosen.put(selector, known);
    }
    return known;
  }

  /** Of the servers that replicate those that are meant, or whoever is named, whatever it does. */
  private List<NodeId> servers(NodeSelector selector) {
    List<Member> servers = withRole(ReplicaTargets.ROLE);
    if (servers.isEmpty()) {
      throw new SelectionRefusedException(Refusal.NO_MYSQL.with(ReplicaTargets.ROLE));
    }
    if (selector.amount() instanceof NodeSelector.Named) {
      return only(servers, selector, Refusal.CANNOT_REPLICATE);
    }
    List<NodeId> replicating = replicas.get();
    List<Member> candidates =
        servers.stream().filter(member -> replicating.contains(member.id())).toList();
    return selector.choose(candidates, leader.get(), random);
  }

  /** Members of the consensus group: who is meant, or all who believe that they lead. */
  private List<NodeId> ofGroup(RaftAct act, NodeSelector selector) {
    requireGroup();
    if (act instanceof RaftAct.StepDown && selector.equals(NodeSelector.ALL)) {
      List<NodeId> leaders = claimants.get();
      if (leaders.isEmpty()) {
        throw new SelectionRefusedException(Refusal.NO_CLAIMANT.with());
      }
      return leaders;
    }
    return ofGroup(selector, act::refusalOf);
  }

  /**
   * Members of the consensus group.
   *
   * @param refusal why somebody else cannot be meant
   */
  private List<NodeId> ofGroup(NodeSelector selector, Function<Member, Reason> refusal) {
    List<Member> group = requireGroup();
    boolean named = selector.amount() instanceof NodeSelector.Named;
    List<NodeId> nodes = selector.choose(named ? members : group, leader.get(), random);
    for (Member member : members) {
      if (nodes.contains(member.id()) && !group.contains(member)) {
        throw new SelectionRefusedException(refusal.apply(member));
      }
    }
    return nodes;
  }

  private List<Member> requireGroup() {
    List<Member> group = withRole(ConsensusTargets.ROLE);
    if (group.isEmpty()) {
      throw new SelectionRefusedException(Refusal.NO_CONSENSUS_GROUP.with(ConsensusTargets.ROLE));
    }
    return group;
  }

  private static Reason refusalOfVoter(Member stranger) {
    return Refusal.NOT_A_VOTER.with(stranger.id(), stranger.role());
  }

  /** Of these members those that are meant; whoever else is named is refused. */
  private List<NodeId> only(List<Member> able, NodeSelector selector, Refusal refusal) {
    boolean named = selector.amount() instanceof NodeSelector.Named;
    List<NodeId> nodes = selector.choose(named ? members : able, leader.get(), random);
    for (Member member : members) {
      if (nodes.contains(member.id()) && !able.contains(member)) {
        throw new SelectionRefusedException(refusal.with(member.id(), member.role()));
      }
    }
    return nodes;
  }

  private List<Member> stores(Refusal ifNone) {
    List<Member> stores = withRole(DeployTargets.ROLE);
    if (stores.isEmpty()) {
      throw new SelectionRefusedException(ifNone.with(DeployTargets.ROLE));
    }
    return stores;
  }

  /** Of the stores that are meant all, or as many as a mixed deploy changes. */
  private List<NodeId> deployed(DeployFault deploy, NodeSelector selector) {
    List<Member> stores = stores(Refusal.NO_STORES_TO_DEPLOY);
    List<NodeId> meant = selector.choose(stores, leader.get(), random);
    if (deploy.aim() != DeployFault.Whole.MIXED) {
      return meant;
    }
    stores = stores.stream().filter(member -> meant.contains(member.id())).toList();
    return NodeSelector.of(new NodeSelector.Share(deploy.ratio().freshShare()))
        .choose(stores, leader.get(), random);
  }

  private List<Member> withRole(String role) {
    return members.stream().filter(member -> member.role().equals(role)).toList();
  }

  List<Member> members() {
    return members;
  }
}
