package dev.skew.system.etcd.etcdctl;

import static dev.skew.system.etcd.etcdctl.CommandError.require;
import static dev.skew.world.fault.grammar.ChaosLine.chaos;
import static java.util.stream.Collectors.joining;

import dev.skew.observe.table.Machine;
import dev.skew.rehearse.shell.Turn;
import dev.skew.system.etcd.etcdctl.EtcdAction.RemoveMember;
import dev.skew.system.etcd.server.EtcdServer;
import dev.skew.world.fault.Fault;
import dev.skew.world.fault.RaftAct;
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
        server ->
            Turn.print(
                EtcdctlText.members(members(server), client.status(server), client.format()));
    boolean isLocal =
        client.minor() < 5
            || (client.minor() >= 6 && client.args().value("--consistency", "l").equals("s"));
    return isLocal
        ? client.withMember(print)
        : client.withQuorum((server, leader) -> print.apply(server));
  }

  /** The machine must exist: a spare, or one that was removed. */
  Turn add() {
    require(!client.operands().isEmpty(), "member name not provided");
    require(client.operands().size() == 1, "too many arguments");
    String url = peerUrl();
    boolean isVoter = !client.args().has("--learner");
    return client.withMember(
        server ->
            ReconfigCheck.refuseAddition(server, isVoter)
                .map(error -> client.rejectedBy(server, error))
                .orElseGet(() -> add(url)));
  }

  private Turn add(String url) {
    Optional<NodeId> node = client.nodeAt(url, "2380");
    return client.withQuorum(
        (server, leader) -> {
          if (node.filter(server.state().configuration()::contains).isPresent()) {
            return client.rejectedBy(server, URL_EXISTS);
          }
          NodeId added = requireSpare(server, node);
          Supplier<Turn> success = () -> added(server, added, url);
          boolean isLearner = client.args().has("--learner");
          Fault add =
              new EtcdAction.AddMember(
                  "", isLearner, client.cluster().site().settings().configFile());
          return server.options().raftOnly() && !isLearner
              ? client.perform(chaos(new RaftAct.AddMember()).on(added), success)
              : client.send(server, chaos(add).on(added), success);
        });
  }

  private NodeId requireSpare(EtcdServer server, Optional<NodeId> atUrl) {
    String name = client.operand(0);
    List<String> spares =
        client.hosts().withRole("etcd").stream()
            .map(Machine::id)
            .filter(each -> !server.state().configuration().contains(each))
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

  private Turn added(EtcdServer server, NodeId node, String url) {
    Member added =
        new Member(
            EtcdCluster.id(server, node),
            node,
            client.args().has("--learner"),
            /* isStarted= */ false,
            client.cluster().scheme());
    String initialCluster =
        members(server).stream()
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
    Json json = Json.header(client.status(server), 0).add("member", EtcdctlText.json(added));
    return print(server, message(server, added, "added to") + variables, json);
  }

  Turn remove() {
    return withTarget(
        (server, leader, member) -> {
          Supplier<Turn> success = () -> changed(server, member, "removed from");
          if (server.options().raftOnly()) {
            return client.perform(chaos(new RaftAct.RemoveMember()).on(member.node()), success);
          }
          EtcdServer via = survivor(server, leader, member);
          return ReconfigCheck.refuseRemoval(via, member.node())
              .map(error -> client.rejectedBy(via, error))
              .orElseGet(
                  () -> client.send(via, chaos(RemoveMember.class).on(member.node()), success));
        });
  }

  /** A member that removes itself can exit before it answers, so another endpoint is preferred. */
  private EtcdServer survivor(EtcdServer server, EtcdServer leader, Member removed) {
    return client.responsiveMembers().stream()
        .filter(each -> !each.state().self().equals(removed.node()))
        .filter(each -> client.leaderOf(each).filter(leader::equals).isPresent())
        .findFirst()
        .orElse(server);
  }

  /** Only the leader knows a learner's progress, so the request is forwarded to it. */
  Turn promote() {
    return withTarget(
        (server, leader, member) ->
            client.send(
                leader,
                chaos(EtcdAction.PromoteMember.class).on(member.node()),
                () -> changed(server, member, "promoted in")));
  }

  /** A machine keeps its address, so the only update that can work changes nothing. */
  Turn update() {
    require(!client.operands().isEmpty(), "member ID is not provided");
    Optional<NodeId> node = client.nodeAt(peerUrl(), "2380");
    return withTarget(
        (server, leader, member) -> {
          if (node.filter(member.node()::equals).isPresent()) {
            return changed(server, member, "updated in");
          }
          if (node.filter(server.state().configuration()::contains).isPresent()) {
            return client.rejectedBy(server, URL_EXISTS);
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
        client.responsiveMembers().stream()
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
    boolean hasOtherLeader =
        client.hosts().withRole("etcd").stream()
            .flatMap(each -> client.cluster().server(each.id()).stream())
            .anyMatch(each -> each.state().isLeader() && !each.equals(leader));
    return hasOtherLeader && !leader.options().raftOnly()
        ? client.send(leader, chaos(EtcdAction.MoveLeader.class).on(to.node()), () -> success)
        : client.perform(chaos(new RaftAct.MoveLeader()).on(to.node()), () -> success);
  }

  @FunctionalInterface
  private interface Request {
    Turn run(EtcdServer server, EtcdServer leader, Member member);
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
        (server, leader) ->
            find(server, word)
                .map(member -> request.run(server, leader, member))
                .orElseGet(() -> client.rejectedBy(server, NOT_FOUND)));
  }

  private Optional<Member> find(EtcdServer server, String hexId) {
    return members(server).stream()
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

  private List<Member> members(EtcdServer server) {
    return client.cluster().members(server);
  }

  private String message(EtcdServer server, Member member, String change) {
    return "Member %16x %s cluster %16x\n"
        .formatted(member.id(), change, client.cluster().clusterId(server));
  }

  private Turn changed(EtcdServer server, Member member, String change) {
    return print(server, message(server, member, change), Json.header(client.status(server), 0));
  }

  private Turn print(EtcdServer server, String simple, Json json) {
    Fields fields = Fields.header(client.status(server), 0);
    return client.print(simple, EtcdctlText.withMembers(json, members(server)), fields);
  }
}
