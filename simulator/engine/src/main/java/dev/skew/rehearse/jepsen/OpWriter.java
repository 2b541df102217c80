package dev.skew.rehearse.jepsen;

import dev.skew.kernel.text.Keyword;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;

/** Numbers the operation maps of a history, and writes one on each line, as in history.edn. */
final class OpWriter {

  /** The stage or outcome of an operation. */
  enum OpType implements Keyword {
    INVOKE,
    OK,
    /** The operation has had no effect. */
    FAIL,
    /** The operation can take effect at any later time, or is not that of a client. */
    INFO
  }

  /**
   * The fields that every operation has, apart from its index and time.
   *
   * @param function the name of its {@code :f}
   */
  record Op(OpType type, Edn process, String function, Edn value) {}

  private final Appendable out;
  private long index;

  OpWriter(Appendable out) {
    this.out = out;
  }

  /** Jepsen's tools ignore the details. */
  void write(long atNanos, Op op, List<Edn.Field> details) {
    List<Edn.Field> fields = new ArrayList<>();
    fields.add(new Edn.Field("index", Edn.number(index++)));
    fields.add(new Edn.Field("time", Edn.number(atNanos)));
    fields.add(new Edn.Field("type", Edn.keyword(op.type().label())));
    fields.add(new Edn.Field("process", op.process()));
    fields.add(new Edn.Field("f", Edn.keyword(op.function())));
    fields.add(new Edn.Field("value", op.value()));
    fields.addAll(details);
    try {
      out.append(Edn.map(fields).text()).append('\n');
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
