package dev.skew.system.etcd.etcdctl;

import static dev.skew.system.etcd.etcdctl.CommandError.require;
import static java.util.stream.Collectors.joining;

import dev.skew.observe.table.Machine;
import dev.skew.rehearse.shell.Turn;
import dev.skew.system.etcd.server.EtcdServer;
import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** {@code etcdctl member} and {@code move-leader}. */
record EtcdMembers(EtcdClient client) {

  private static final String NOT_FOUND = "etcdserver: member not found";
  private static final String URL_EXISTS = "etcdserver: Peer URLs already exists";

  /** From 3.5, the list is a linearizable read. */
  Turn list() {
    Function<EtcdServer, Turn> print =
        asked ->
            Turn.print(
                EtcdctlText.members(
                    members(asked), client.cluster().status(asked, ""), client.form()));
    boolean isLocal =
        client.minor() < 5
            || (client.minor() >= 6 && client.args().value("--consistency", "l").equals("s"));
    return isLocal
        ? client.withMember(print)
        : client.withQuorum((asked, leader) -> print.apply(asked));
  }

  /** The machine must exist: a spare, or one that was removed. */
  Turn add() {
    require(!client.operands().isEmpty(), "member name not provided");
    require(client.operands().size() == 1, "too many arguments");
    String url = peerUrl();
    boolean isVoter = !client.args().has("--learner");
    return client.withMember(
        asked ->
            ReconfigCheck.refuseAddition(asked, isVoter)
                .map(error -> client.rejectedBy(asked, error))
                .orElseGet(() -> add(url)));
  }

  private Turn add(String url) {
    Optional<NodeId> node = client.nodeAt(url, "2380");
    return client.withQuorum(
        (asked, leader) -> {
          if (node.filter(asked.state().configuration()::contains).isPresent()) {
            return client.rejectedBy(asked, URL_EXISTS);
          }
          NodeId added = requireSpare(asked, node);
          Supplier<Turn> success = () -> added(asked, added, url);
          boolean isLearner = client.args().has("--learner");
          String flags =
              (isLearner ? " --learner" : "")
                  + (client.cluster().site().hasConfigFiles() ? " --manual" : "");
          return asked.options().raftOnly() && !isLearner
              ? client.perform("chaos raft add-member --node " + added, success)
              : client.send(asked, "member-add --node " + added + flags, success);
        });
  }

  private NodeId requireSpare(EtcdServer asked, Optional<NodeId> atUrl) {
    String name = client.operand(0);
    List<String> spares =
        client.hosts().withRole("etcd").stream()
            .map(Machine::id)
            .filter(each -> !asked.state().configuration().contains(each))
            .map(NodeId::name)
            .toList();
    require(
        spares.contains(name),
        "unknown spare node "
            + Fields.quoted(name)
            + (spares.isEmpty()
                ? "; this scenario has no spare etcd nodes"
                : "; expected one of " + String.join(", ", spares)));
    return atUrl
        .filter(each -> each.name().equals(name))
        .orElseThrow(
            () ->
                CommandError.unsupported(
                    "a peer URL for %s other than %s://%s:2380"
                        .formatted(name, client.cluster().scheme(), name)));
  }

  private Turn added(EtcdServer asked, NodeId node, String url) {
    Member added =
        new Member(
            EtcdCluster.id(asked, node),
            node,
            client.args().has("--learner"),
            false,
            client.cluster().scheme());
    String initialCluster =
        members(asked).stream()
            .map(
                each ->
                    each.node().equals(node)
                        ? node + "=" + url
                        : each.name() + "=" + each.peerUrl())
            .collect(joining(","));
    String variables =
        """

        ETCD_NAME="%s"
        ETCD_INITIAL_CLUSTER="%s"
        ETCD_INITIAL_ADVERTISE_PEER_URLS="%s"
        ETCD_INITIAL_CLUSTER_STATE="existing"
        """
            .formatted(node, initialCluster, url);
    return changed(
        asked,
        sentence(asked, added, "added to") + variables,
        "\"member\":" + EtcdctlText.json(added) + ",");
  }

  Turn remove() {
    return withTarget(
        (asked, leader, member) -> {
          Supplier<Turn> success =
              () -> changed(asked, sentence(asked, member, "removed from"), "");
          if (asked.options().raftOnly()) {
            return client.perform("chaos raft remove-member --node " + member.node(), success);
          }
          EtcdServer via = survivor(asked, leader, member);
          return ReconfigCheck.refuseRemoval(via, member.node())
              .map(error -> client.rejectedBy(via, error))
              .orElseGet(() -> client.send(via, "member-remove --node " + member.node(), success));
        });
  }

  /** A member that removes itself can exit before it answers, so another endpoint is preferred. */
  private EtcdServer survivor(EtcdServer asked, EtcdServer leader, Member removed) {
    return client.answering().stream()
        .filter(each -> !each.state().self().equals(removed.node()))
        .filter(
            each ->
                client
                    .cluster()
                    .leaderBehind(each.state().self())
                    .filter(leader::equals)
                    .isPresent())
        .findFirst()
        .orElse(asked);
  }

  /** Only the leader knows how far a learner is, so the request is forwarded to it. */
  Turn promote() {
    return withTarget(
        (asked, leader, member) ->
            client.send(
                leader,
                "member-promote --node " + member.node(),
                () -> changed(asked, sentence(asked, member, "promoted in"), "")));
  }

  /** A machine keeps its address, so the only update that can work changes nothing. */
  Turn update() {
    require(!client.operands().isEmpty(), "member ID is not provided");
    Optional<NodeId> node = client.nodeAt(peerUrl(), "2380");
    return withTarget(
        (asked, leader, member) -> {
          if (node.filter(member.node()::equals).isPresent()) {
            return changed(asked, sentence(asked, member, "updated in"), "");
          }
          if (node.filter(asked.state().configuration()::contains).isPresent()) {
            return client.rejectedBy(asked, URL_EXISTS);
          }
          throw CommandError.unsupported(
              "moving a member to another address; remove it and add the new one");
        });
  }

  Turn moveLeader() {
    require(client.operands().size() == 1, "move-leader command needs 1 argument");
    String word = client.operand(0);
    require(word.matches("\\p{XDigit}{1,16}"), CommandError.notANumber("ParseUint", word));
    EtcdServer leader =
        client.answering().stream()
            .filter(each -> each.state().isLeader())
            .findFirst()
            .orElseThrow(
                () ->
                    CommandError.badArguments(
                        "no leader endpoint given at ["
                            + String.join(" ", client.endpoints())
                            + "]"));
    return find(leader, word)
        .map(to -> transfer(leader, to))
        .orElseGet(() -> client.rejectedBy(leader, "etcdserver: bad leader transferee"));
  }

  private Turn transfer(EtcdServer leader, Member to) {
    NodeId self = leader.state().self();
    Turn success =
        Turn.print("Leadership transferred from " + leader.memberId(self) + " to " + to.hexId());
    if (to.node().equals(self)) {
      return success;
    }
    boolean hasRival =
        client.hosts().withRole("etcd").stream()
            .flatMap(each -> client.cluster().server(each.id()).stream())
            .anyMatch(each -> each.state().isLeader() && !each.equals(leader));
    return hasRival && !leader.options().raftOnly()
        ? client.send(leader, "move-leader --node " + to.node(), () -> success)
        : client.perform("chaos raft move-leader --to " + to.node(), () -> success);
  }

  @FunctionalInterface
  private interface Request {
    Turn run(EtcdServer asked, EtcdServer leader, Member member);
  }

  /** Runs a request about the member whose ID is the operand. */
  private Turn withTarget(Request request) {
    require(client.operands().size() == 1, "member ID is not provided");
    String word = client.operand(0);
    require(
        word.matches("\\p{XDigit}{1,16}"),
        "bad member ID arg ("
            + CommandError.notANumber("ParseUint", word)
            + "), expecting ID in Hex");
    return client.withQuorum(
        (asked, leader) ->
            find(asked, word)
                .map(member -> request.run(asked, leader, member))
                .orElseGet(() -> client.rejectedBy(asked, NOT_FOUND)));
  }

  private Optional<Member> find(EtcdServer asked, String hexId) {
    return members(asked).stream()
        .filter(each -> each.id() == Long.parseUnsignedLong(hexId, 16))
        .findFirst();
  }

  private String peerUrl() {
    String url = client.args().value("--peer-urls", "");
    require(!url.isEmpty(), "member peer urls not provided");
    if (!url.matches("https?://.*")) {
      throw new CommandError(1, "URL scheme must be http, https, unix, or unixs: " + url);
    }
    return url;
  }

  private List<Member> members(EtcdServer asked) {
    return client.cluster().members(asked);
  }

  private String sentence(EtcdServer asked, Member member, String change) {
    return "Member %16x %s cluster %16x\n"
        .formatted(member.id(), change, client.cluster().clusterId(asked));
  }

  private Turn changed(EtcdServer asked, String simple, String jsonField) {
    MemberStatus status = client.cluster().status(asked, "");
    return client.print(
        simple,
        EtcdctlText.membersJson(members(asked), status, jsonField),
        Fields.header(status, 0));
  }
}
