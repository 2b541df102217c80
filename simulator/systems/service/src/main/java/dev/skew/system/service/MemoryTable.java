package dev.skew.system.service;

import dev.skew.rehearse.scenario.Field;
import dev.skew.rehearse.scenario.ObjectShape;
import dev.skew.rehearse.scenario.Scalars;
import dev.skew.rehearse.scenario.Shape;
import dev.skew.rehearse.scenario.Shapes;
import dev.skew.rehearse.scenario.Values;
import dev.skew.world.application.Heap;
import java.util.List;
import java.util.Optional;

/** The fields for the memory of an application server. */
final class MemoryTable {

  private static final long DEFAULT_IDLE_HEAP_BYTES = 16L << 20;

  /** The settings as written in a scenario or in a runtime. */
  record MemoryParts(
      Optional<Long> resident,
      Optional<Long> perRequest,
      Optional<Long> heap,
      Optional<Long> idleHeap,
      Optional<Heap.OnFull> onHeapFull) {

    static final MemoryParts NONE =
        new MemoryParts(
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty());

    MemoryParts or(MemoryParts other) {
      return new MemoryParts(
          resident.or(other::resident),
          perRequest.or(other::perRequest),
          heap.or(other::heap),
          idleHeap.or(other::idleHeap),
          onHeapFull.or(other::onHeapFull));
    }

    /** Returns empty unless these settings or the runtime limit the heap. */
    Optional<Heap> toHeap(Optional<Heap.Sizing> sizing) {
      return heap.isEmpty() && sizing.isEmpty()
          ? Optional.empty()
          : Optional.of(
              new Heap(heap, sizing, idleHeapBytes(), onHeapFull.orElse(Heap.OnFull.EXIT)));
    }

    private long idleHeapBytes() {
      return idleHeap.orElse(DEFAULT_IDLE_HEAP_BYTES);
    }
  }

  static final Shape<Long> SIZE = Scalars.size(1L << 20, 1L << 40);

  private static final Field<MemoryParts, Optional<Long>> HEAP =
      Field.of(
          "heap",
          Shapes.optional(SIZE),
          MemoryParts::heap,
          "Limit of the heap, as `-Xmx` or `--max-old-space-size` sets it (default: that of the runtime on a machine, otherwise none).");

  static final ObjectShape<MemoryParts> SHAPE =
      ObjectShape.of("memory", MemoryParts.NONE, "")
          .field(
              "memory",
              Shapes.optional(SIZE),
              MemoryParts::resident,
              "Resident memory of an idle instance on a machine; a pod has that of its image (default: 128MiB).")
          .field(
              "requestMemory",
              Shapes.optional(Scalars.size(1L << 10, 1L << 30)),
              MemoryParts::perRequest,
              "Memory that a request holds while it is in progress (default: 256KiB, of which 16KiB are in the heap).")
          .with(HEAP)
          .field(
              "idleHeap",
              Shapes.optional(SIZE),
              MemoryParts::idleHeap,
              "Live data in the heap of an idle instance (default: 16MiB).")
          .field(
              "onHeapFull",
              Shapes.optional(Shapes.choice(List.of(Heap.OnFull.values()), Heap.OnFull::label)),
              MemoryParts::onHeapFull,
              "Whether a process with a full heap exits, or keeps running without answering (default: exit).")
          .makeRecord();

  private MemoryTable() {}

  /** Rejects a heap in which the process could not start. */
  static void checkHeap(Values values, ServiceRuntime runtime) {
    MemoryParts parts = SHAPE.from(values).or(runtime.server().memory());
    if (parts.heap().filter(bytes -> bytes <= parts.idleHeapBytes()).isPresent()) {
      values.reject(
          HEAP,
          "must be larger than idleHeap, %s; raise it, or lower idleHeap"
              .formatted(SIZE.write(parts.idleHeapBytes())));
    }
  }
}
