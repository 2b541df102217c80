package dev.skew.system.etcd;

import static dev.skew.system.etcd.EtcdCommands.answered;
import static dev.skew.system.etcd.EtcdCommands.console;
import static dev.skew.system.etcd.EtcdCommands.etcd;
import static dev.skew.system.etcd.EtcdCommands.request;
import static dev.skew.system.etcd.EtcdCommands.sendRequest;

import dev.skew.kernel.Reason;
import dev.skew.kernel.text.PercentEncoding;
import dev.skew.rehearse.cluster.OperatorConsole;
import dev.skew.system.etcd.etcdctl.EtcdAction;
import dev.skew.system.etcd.etcdctl.EtcdAction.Delete;
import dev.skew.system.etcd.etcdctl.EtcdAction.GrantLease;
import dev.skew.system.etcd.etcdctl.EtcdAction.Mirror;
import dev.skew.system.etcd.etcdctl.EtcdAction.Put;
import dev.skew.system.etcd.etcdctl.EtcdAction.RevokeLease;
import dev.skew.system.etcd.server.AdminRequest;
import dev.skew.system.etcd.server.EtcdServer;
import dev.skew.system.etcd.server.KeyRange;
import dev.skew.system.etcd.server.KeyValue;
import dev.skew.world.fault.NodeSelector;
import dev.skew.world.fault.spi.ActiveFault;
import dev.skew.world.fault.spi.FaultType;
import dev.skew.world.fault.spi.Flag;
import dev.skew.world.kv.ClientRequest;
import dev.skew.world.kv.Operation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.LongFunction;

/** An operator's writes to keys and leases. */
final class KeyCommands {

  private static final Reason OK = Reason.verbatim("OK");

  private static final Flag<String> KEY = text("key", "key").withDefault(null);
  private static final Flag<Long> LEASE =
      new Flag<>(
          "lease", "ID", KeyCommands::lease, Long::toHexString, null, "lease ID in hexadecimal");
  private static final Flag<Duration> DEADLINE =
      Flag.duration(
          "timeout",
          Duration.ofNanos(OperatorConsole.COMMAND_TIMEOUT_NANOS),
          "how long to wait for the answer");
  private static final Flag<NodeSelector> SOURCE =
      Flag.node("node", "NODE", "member", "member to read from");

  static final List<FaultType<?>> ALL =
      EtcdCommands.declare(
          answered(
              request("put", Put.class)
                  .withoutNodes()
                  .with(KEY, Put::key)
                  .with(text("value", "value"), Put::value)
                  .with(LEASE.withDefault(0L), Put::lease)
                  .with(DEADLINE, Put::timeout)
                  .makeRecord("write a key that no workload uses (etcdctl put)")
                  .phrase(
                      "set the key {key} to {value}[, with the lease {lease}][, through {via}][, waiting at most {timeout}]"),
              KeyCommands::put),
          answered(
              request("del", Delete.class)
                  .withoutNodes()
                  .with(KEY, Delete::key)
                  .with(text("end", "first key after the range"), Delete::end)
                  .with(DEADLINE, Delete::timeout)
                  .makeRecord("delete keys that no workload uses (etcdctl del)")
                  .phrase(
                      "delete the key {key}[ and those up to {end}][, through {via}][, waiting at most {timeout}]"),
              KeyCommands::delete),
          answered(
              request("lease-grant", GrantLease.class)
                  .withoutNodes()
                  .with(LEASE, GrantLease::lease)
                  .with(Flag.duration("ttl", null, "lifetime of the lease"), GrantLease::ttl)
                  .makeRecord("create a lease (etcdctl lease grant)")
                  .phrase("create the lease {lease} for {ttl}[, through {via}]"),
              KeyCommands::grant),
          answered(
              request("lease-revoke", RevokeLease.class)
                  .withoutNodes()
                  .with(LEASE, RevokeLease::lease)
                  .makeRecord("end a lease and delete its keys (etcdctl lease revoke)")
                  .phrase("end the lease {lease}[, through {via}]"),
              KeyCommands::revoke),
          answered(
              request("mirror", Mirror.class)
                  .on(SOURCE)
                  .with(text("prefix", "prefix of the keys"), Mirror::prefix)
                  .makeRecord(
                      "copy keys to another cluster, overwriting its values (etcdctl make-mirror)")
                  .phrase("copy the keys[ under {prefix}][ from {via}] to another cluster"),
              KeyCommands::mirror));

  private KeyCommands() {}

  private static Flag<String> text(String name, String help) {
    Function<String, String> read =
        word -> PercentEncoding.decode(word, EtcdAction.MAX_TEXT_LENGTH);
    return new Flag<>(name, "TEXT", read, PercentEncoding::encode, "", help + ", percent-encoded");
  }

  private static long lease(String text) {
    if (!text.matches("[0-7]?[0-9a-f]{1,15}")) {
      throw new IllegalArgumentException("must be a hexadecimal lease ID, got " + text);
    }
    return Long.parseLong(text, 16);
  }

  private static void put(ActiveFault<Put> active, EtcdServer via) {
    Put put = active.fault();
    write(
        active,
        via,
        KeyRange.of(put.key()),
        put.timeout(),
        id -> new AdminRequest.PutWithLease(id, put.key(), put.value(), put.lease()));
  }

  private static void delete(ActiveFault<Delete> active, EtcdServer via) {
    KeyRange range = new KeyRange(active.fault().key(), active.fault().end());
    write(
        active,
        via,
        range,
        active.fault().timeout(),
        id -> new AdminRequest.DeleteRange(id, range));
  }

  private static void grant(ActiveFault<GrantLease> active, EtcdServer via) {
    long ttlNanos = active.fault().ttl().toNanos();
    long lease = active.fault().lease();
    sendRequest(active, via, id -> new AdminRequest.GrantLease(id, lease, ttlNanos), OK);
  }

  private static void revoke(ActiveFault<RevokeLease> active, EtcdServer via) {
    sendRequest(active, via, id -> new AdminRequest.RevokeLease(id, active.fault().lease()), OK);
  }

  private static void write(
      ActiveFault<?> active,
      EtcdServer via,
      KeyRange range,
      Duration timeout,
      LongFunction<AdminRequest> request) {
    etcd(active)
        .workloadKeys()
        .prefixIn(range)
        .ifPresentOrElse(
            prefix -> active.answer(/* done= */ false, EtcdReason.WORKLOAD_KEY.with(prefix)),
            () -> {
              if (range.end().isEmpty()) {
                console(active).onKeyWritten(EtcdSystem.ROLE, range.from());
              }
              console(active)
                  .ask(via.state().self(), request, timeout.toNanos(), OK, active::answer);
            });
  }

  /** The values are those of earlier writes, so the checkers recognize them. */
  private static void mirror(ActiveFault<Mirror> active, EtcdServer via) {
    EtcdServer source = etcd(active).group().server(active.nodes().get(0));
    if (source == null) {
      active.answer(/* done= */ false, EtcdReason.MEMBER_DOWN.with(active.nodes().get(0)));
      return;
    }
    List<Operation.Put> puts = new ArrayList<>();
    long valueBytes = 0;
    for (Map.Entry<String, KeyValue> entry : source.store().keys().entrySet()) {
      if (entry.getKey().startsWith(active.fault().prefix())) {
        puts.add(new Operation.Put(entry.getKey(), entry.getValue().value()));
        valueBytes += entry.getValue().valueBytes();
      }
    }
    int meanBytes = (int) (valueBytes / Math.max(1, puts.size()));
    console(active)
        .ask(
            via.state().self(),
            id -> new ClientRequest(id, new Operation.Transaction(puts), "", meanBytes),
            EtcdReason.KEYS_MIRRORED.with(puts.size()),
            active::answer);
  }
}
