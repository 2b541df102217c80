package dev.skew.system.etcd.etcdctl;

import static dev.skew.system.etcd.etcdctl.CommandError.require;
import static dev.skew.world.fault.grammar.ChaosLine.chaos;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.shell.Acts;
import dev.skew.rehearse.shell.Turn;
import dev.skew.system.etcd.server.EtcdServer;
import dev.skew.system.etcd.server.MemberId;
import dev.skew.world.fault.Fault;
import dev.skew.world.topology.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/** {@code etcdctl lease}. */
record EtcdLeases(EtcdClient client) {

  private static final long MAX_TTL_SECONDS = Duration.ofDays(365).toSeconds();

  /** A member lists its own leases, even without a quorum. */
  Turn list() {
    client.rejectTable();
    return client.withMember(
        member -> {
          Set<Long> ids = member.leases().keySet();
          Fields fields = header(member);
          ids.forEach(id -> fields.add("ID", id));
          return client.print(
              "found "
                  + ids.size()
                  + " leases\n"
                  + EtcdctlText.lines(ids.stream().map(EtcdLeases::hex)),
              json(member).add("leases", ids.stream().map(id -> new Json().add("id", id)).toList()),
              fields);
        });
  }

  Turn timeToLive() {
    require(client.operands().size() == 1, "lease timetolive command needs lease ID as argument");
    long id = id(client.operand(0));
    client.rejectTable();
    return client.withQuorum((member, leader) -> timeToLive(member, leader, id));
  }

  private Turn timeToLive(EtcdServer member, EtcdServer leader, long id) {
    long granted = leader.leases().getOrDefault(id, 0L) / SimTime.SECOND;
    long remaining = granted == 0 ? -1 : leader.leaseRemainingNanos(id) / SimTime.SECOND;
    boolean showsKeys = client.args().has("--keys");
    List<String> keys =
        leader.store().keys().entrySet().stream()
            .filter(each -> showsKeys && granted > 0 && each.getValue().lease() == id)
            .map(Map.Entry::getKey)
            .toList();
    String state =
        granted == 0
            ? "already expired"
            : "granted with TTL(%ds), remaining(%ds)".formatted(granted, remaining)
                + (showsKeys ? ", attached keys([" + String.join(" ", keys) + "])" : "");

    Fields fields = header(member).add("ID", id).add("TTL", remaining).add("GrantedTTL", granted);
    keys.forEach(key -> fields.text("Key", key));
    Json json = json(member).add("id", id).add("ttl", remaining).add("granted-ttl", granted);
    json.add("keys", keys.isEmpty() ? null : keys.stream().map(KeyPrinter::base64).toList());
    return client.print("lease " + hex(id) + " " + state, json, fields);
  }

  Turn grant() {
    require(client.operands().size() == 1, "lease grant command needs TTL argument");
    String word = client.operand(0);
    require(
        word.matches("\\d{1,18}"), "bad TTL (" + CommandError.notANumber("ParseInt", word) + ")");
    long seconds = Long.parseLong(word);
    if (seconds > MAX_TTL_SECONDS) {
      throw CommandError.unsupported("a TTL of more than a year");
    }
    client.rejectTable();
    return client.withQuorum(
        (member, leader) -> {
          NodeId self = member.state().self();
          long id =
              MemberId.leaseId(
                  member.memberId(self),
                  client.hosts().premises().dateNanos(self),
                  member.appliedIndex());
          Fault grant = new EtcdAction.GrantLease(self.name(), id, Duration.ofSeconds(seconds));
          return change(grant, "grant", () -> granted(member, id));
        });
  }

  private Turn granted(EtcdServer member, long id) {
    long ttl = member.leases().getOrDefault(id, 0L) / SimTime.SECOND;
    return client.print(
        "lease %s granted with TTL(%ds)".formatted(hex(id), ttl),
        json(member).add("ID", id).add("TTL", ttl).add("Error", ""),
        header(member).add("ID", id).add("TTL", ttl));
  }

  Turn revoke() {
    require(client.operands().size() == 1, "lease revoke command needs 1 argument");
    long id = id(client.operand(0));
    client.rejectTable();
    return client.withQuorum(
        (member, leader) ->
            leader.leases().containsKey(id)
                ? change(
                    new EtcdAction.RevokeLease(member.state().self().name(), id),
                    "revoke",
                    () -> revoked(member, id))
                : failed("revoke", "etcdserver: requested lease not found"));
  }

  private Turn revoked(EtcdServer member, long id) {
    Json json = Json.header(client.status(member), member.revision());
    return client.print("lease " + hex(id) + " revoked", json, header(member));
  }

  private Turn change(Fault request, String verb, Supplier<Turn> success) {
    return Acts.of(
        chaos(request), outcome -> outcome.isDone() ? success.get() : failed(verb, outcome.said()));
  }

  private Turn failed(String verb, String error) {
    return Turn.fail(
        1, client.rpcWarning(error) + "Error: failed to " + verb + " lease (" + error + ")");
  }

  static long id(String word) {
    require(
        word.matches("[0-7]?\\p{XDigit}{1,15}"),
        "bad lease ID arg ("
            + CommandError.notANumber("ParseInt", word)
            + "), expecting ID in Hex");
    return Long.parseLong(word, 16);
  }

  private Fields header(EtcdServer member) {
    return Fields.header(client.status(member), member.revision());
  }

  private Json json(EtcdServer member) {
    return Json.flatHeader(client.status(member), member.revision());
  }

  private static String hex(long id) {
    return "%016x".formatted(id);
  }
}
