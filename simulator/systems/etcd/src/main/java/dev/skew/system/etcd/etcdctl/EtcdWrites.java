package dev.skew.system.etcd.etcdctl;

import static dev.skew.system.etcd.etcdctl.CommandError.require;
import static dev.skew.world.fault.grammar.ChaosLine.chaos;

import dev.skew.kernel.text.PercentEncoding;
import dev.skew.rehearse.meter.Sentences;
import dev.skew.rehearse.shell.Acts;
import dev.skew.rehearse.shell.Hazard;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.Turn;
import dev.skew.system.etcd.server.EtcdServer;
import dev.skew.system.etcd.server.KeyRange;
import dev.skew.system.etcd.server.KeyValue;
import dev.skew.world.fault.grammar.ChaosLine;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** {@code etcdctl put}, {@code del} and {@code make-mirror}. */
record EtcdWrites(EtcdClient client) {

  Turn put() {
    String key = client.operand(0);
    String value =
        client.operands().size() == 1 && client.call().hasInput()
            ? client.call().input()
            : client.operand(1);
    require(
        client.operands().size() > 1 || !value.isEmpty(),
        "put command needs 1 argument and input from stdin or 2 arguments");
    if (key.isEmpty()) {
      throw new CommandError(1, "etcdserver: key is not provided");
    }
    long lease = EtcdLeases.id(client.args().value("--lease", "0"));
    client.rejectTable();
    ChaosLine command =
        chaos(new EtcdAction.Put("", storable(key), storable(value), lease, client.timeout()));
    return client.withProposer(
        (member, leader) -> {
          List<Map.Entry<String, KeyValue>> before = previous(matching(leader, KeyRange.of(key)));
          return client.send(member, command, () -> putResult(member, key, before));
        });
  }

  private Turn putResult(EtcdServer member, String key, List<Map.Entry<String, KeyValue>> before) {
    MemberStatus status = client.status(member);
    KeyValue written = member.store().keys().get(key);
    long revision = written == null ? member.revision() : written.modRevision();
    Json json = Json.header(status, revision);
    printer().json(before).forEach(previous -> json.add("prev_kv", previous));
    return client.print(
        "OK\n" + printer().lines(before),
        json,
        printer().fields(Fields.header(status, revision), "Prev", before));
  }

  Turn delete() {
    KeyRange range = new EtcdKeys(client).range("del");
    client.rejectTable();
    String from = range.from().isEmpty() ? KeyRange.OPEN : range.from();
    ChaosLine command =
        chaos(new EtcdAction.Delete("", storable(from), storable(range.end()), client.timeout()));
    return client.withQuorum(
        (member, leader) -> {
          List<Map.Entry<String, KeyValue>> deleted = matching(leader, range);
          if (deleted.stream()
              .map(Map.Entry::getKey)
              .anyMatch(client.cluster().site()::isWorkloadKey)) {
            return Hazard.serious(
                    member.state().self().name(),
                    "deleted " + Sentences.count(deleted.size(), "key"),
                    "the keys of the applications are gone from all members")
                .refuse("etcdctl del");
          }
          return client.send(member, command, () -> deleteResult(member, deleted));
        });
  }

  private Turn deleteResult(EtcdServer member, List<Map.Entry<String, KeyValue>> deleted) {
    MemberStatus status = client.status(member);
    List<Map.Entry<String, KeyValue>> before = previous(deleted);
    return client.print(
        deleted.size() + "\n" + printer().lines(before),
        Json.header(status, status.revision())
            .optional("deleted", deleted.size())
            .optional("prev_kvs", printer().json(before)),
        printer()
            .fields(
                Fields.header(status, status.revision()).add("Deleted", deleted.size()),
                "Prev",
                before));
  }

  /** Makes the initial copy. The real command then follows changes until it is interrupted. */
  Turn mirror() {
    require(client.operands().size() == 1, "make-mirror takes one destination argument");
    String prefix = storable(client.args().value("--prefix", ""));
    EtcdClient destination = client.at(client.operands());
    return client.withQuorum(
        (member, source) ->
            destination.withQuorum(
                (target, leader) ->
                    Acts.of(
                        chaos(new EtcdAction.Mirror(target.state().self().name(), prefix))
                            .on(source.state().self()),
                        outcome ->
                            outcome.isDone()
                                ? mirrored(source, outcome.said())
                                : destination.rejected(outcome.said()))));
  }

  /** A script has no Ctrl-C, so it ends as {@code watch} does. */
  private static Turn mirrored(EtcdServer source, String copied) {
    ShellAnswer note =
        ShellAnswer.failure(0, "skew: " + copied + "; later changes are not mirrored");
    return source.options().isDetailed()
        ? new Turn.Output(
            note,
            () ->
                new Turn.Sleep(
                    Duration.ofSeconds(30),
                    () ->
                        Turn.fail(
                            0, "skew: make-mirror ends after 30s; the real one runs until Ctrl-C")))
        : Turn.done(note);
  }

  private static List<Map.Entry<String, KeyValue>> matching(EtcdServer member, KeyRange range) {
    return member.store().keys().entrySet().stream()
        .filter(each -> range.contains(each.getKey()))
        .map(Map.Entry::copyOf)
        .toList();
  }

  private List<Map.Entry<String, KeyValue>> previous(List<Map.Entry<String, KeyValue>> entries) {
    return client.args().has("--prev-kv") ? entries : List.of();
  }

  private KeyPrinter printer() {
    return new KeyPrinter(client.args().has("--hex"), false, false);
  }

  private static String storable(String text) {
    if (PercentEncoding.encode(text).length() > EtcdAction.MAX_TEXT_LENGTH) {
      throw CommandError.unsupported("a key or value this long; 600 bytes always fit");
    }
    return text;
  }
}
