package dev.skew.system.store;

import dev.skew.kernel.Reason;
import dev.skew.kernel.text.PercentEncoding;
import dev.skew.system.store.KeyAction.Delete;
import dev.skew.system.store.KeyAction.Get;
import dev.skew.system.store.KeyAction.Put;
import dev.skew.world.fault.NodeSelector;
import dev.skew.world.fault.spi.ActiveFault;
import dev.skew.world.fault.spi.FaultType;
import dev.skew.world.fault.spi.Flag;
import dev.skew.world.fault.spi.Verb;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The commands with which {@code cqlsh} writes and reads a key. */
final class KeyCommands {

  private static final Flag<NodeSelector> COORDINATOR =
      Flag.node("node", "NODE", "store node", "node that coordinates the request");
  private static final Flag<String> KEY = text("key", "keyspace, colon and key").withDefault(null);
  private static final Flag<String> VALUE = text("value", "value");
  private static final Flag<ConsistencyLevel> LEVEL =
      Flag.choice(
          "consistency",
          ConsistencyLevel.values(),
          ConsistencyLevel.ONE,
          "replicas that must answer");
  private static final Flag<Long> TIMESTAMP =
      new Flag<>(
          "timestamp",
          "MICROSECONDS",
          KeyCommands::timestamp,
          Object::toString,
          0L,
          "the client's timestamp, since 1970; 0 leaves it to the coordinator");

  static final List<FaultType<?>> ALL =
      StorageFaults.onStores(
          answered(
              request("put", Put.class)
                  .with(VALUE, Put::value)
                  .with(TIMESTAMP, Put::timestampMicros)
                  .make(
                      "write a key that no workload uses (INSERT in cqlsh)",
                      args ->
                          new Put(
                              args.get(KEY), args.get(VALUE), args.get(LEVEL), args.get(TIMESTAMP)))
                  .phrase(
                      "write {value} to the key {key} at consistency {consistency}[, with the timestamp {timestamp}]")),
          answered(
              request("del", Delete.class)
                  .with(TIMESTAMP, Delete::timestampMicros)
                  .make(
                      "delete a key that no workload uses (DELETE in cqlsh)",
                      args -> new Delete(args.get(KEY), args.get(LEVEL), args.get(TIMESTAMP)))
                  .phrase(
                      "delete the key {key} at consistency {consistency}[, with the timestamp {timestamp}]")),
          answered(
              request("get", Get.class)
                  .make(
                      "read a key (SELECT in cqlsh); it is no action in a drill",
                      args -> new Get(args.get(KEY), args.get(LEVEL)))
                  .phrase("read the key {key} at consistency {consistency}")));

  private KeyCommands() {}

  private static <F extends KeyAction> Verb.Builder<F> request(String name, Class<F> type) {
    return FaultType.of(StoreSystem.ROLE, name, type)
        .on(COORDINATOR)
        .atOnce()
        .with(KEY, KeyAction::key)
        .with(LEVEL, KeyAction::level);
  }

  private static <F extends KeyAction> FaultType<F> answered(FaultType<F> type) {
    return type.refuse(KeyCommands::refusal)
        .apply(active -> client(active).send(active.nodes().get(0), active.fault(), active::answer))
        .answered();
  }

  private static Optional<Reason> refusal(ActiveFault<? extends KeyAction> active) {
    return client(active).refusal(active.fault()).or(() -> StorageFaults.requireUp(active));
  }

  private static TerminalClient client(ActiveFault<?> active) {
    return active.get(StoreDeployment.class).terminal();
  }

  private static Flag<String> text(String name, String help) {
    Function<String, String> read = word -> PercentEncoding.decode(word, KeyAction.MAX_TEXT_LENGTH);
    return new Flag<>(name, "TEXT", read, PercentEncoding::encode, "", help + ", percent-encoded");
  }

  private static long timestamp(String text) {
    if (!text.matches("[0-9]{1,16}") || Long.parseLong(text) > KeyAction.MAX_TIMESTAMP_MICROS) {
      throw new IllegalArgumentException(
          "must be microseconds since 1970, such as 1793955600000000, got " + text);
    }
    return Long.parseLong(text);
  }
}
