package dev.skew.rehearse.jepsen;

import dev.skew.world.kv.Operation;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * An operation on one key, in the terms of Jepsen's compare-and-set register. An absent key has the
 * value nil.
 *
 * @param function {@code read}, {@code write} or {@code cas}
 */
record RegisterCall(String key, String function, Edn argument) {

  /** One call for each key of an operation. */
  static List<RegisterCall> of(Operation operation) {
    if (operation instanceof Operation.Put put) {
      return List.of(write(put));
    }
    if (operation instanceof Operation.Delete delete) {
      return List.of(new RegisterCall(delete.key(), "write", Edn.NIL));
    }
    if (operation instanceof Operation.CompareAndSet swap) {
      Edn expected = swap.expected() == null ? Edn.NIL : Edn.string(swap.expected());
      return List.of(
          new RegisterCall(swap.key(), "cas", Edn.vector(expected, Edn.string(swap.value()))));
    }
    if (operation instanceof Operation.Transaction transaction) {
      return lastWrites(transaction);
    }
    return List.of(new RegisterCall(((Operation.Get) operation).key(), "read", Edn.NIL));
  }

  private static List<RegisterCall> lastWrites(Operation.Transaction transaction) {
    Map<String, RegisterCall> byKey = new LinkedHashMap<>();
    transaction.puts().forEach(put -> byKey.put(put.key(), write(put)));
    return List.copyOf(byKey.values());
  }

  private static RegisterCall write(Operation.Put put) {
    return new RegisterCall(put.key(), "write", Edn.string(put.value()));
  }

  /** The result of a read, which is a set if the key has siblings. */
  static Edn resultOf(List<String> values) {
    return switch (values.size()) {
      case 0 -> Edn.NIL;
      case 1 -> Edn.string(values.get(0));
      default -> Edn.setOf(values);
    };
  }
}
