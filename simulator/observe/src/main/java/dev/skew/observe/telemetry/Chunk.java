package dev.skew.observe.telemetry;

/** A run of compressed samples, written by {@link ChunkWriter}. */
final class Chunk {

  private final long firstMillis;
  private final int count;
  private final byte[] bytes;
  private final int length;

  /**
   * Wraps encoded tokens without copying them.
   *
   * @param count the number of samples; those after the last token match the prediction
   * @param length the number of bytes in use
   */
  Chunk(long firstMillis, int count, byte[] bytes, int length) {
    this.firstMillis = firstMillis;
    this.count = count;
    this.bytes = bytes;
    this.length = length;
  }

  long firstMillis() {
    return firstMillis;
  }

  int count() {
    return count;
  }

  /** Returns the size of the token buffer, including unused bytes. */
  int allocatedBytes() {
    return bytes.length;
  }

  /** Appends the samples in an inclusive time range. */
  void read(long fromMillis, long toMillis, Samples into) {
    new Reader(this, fromMillis, toMillis, into).read();
  }

  /** Decodes the tokens in one pass. */
  private static final class Reader {

    private final Chunk chunk;
    private final long fromMillis;
    private final long toMillis;
    private final Samples into;
    private final DeltaPredictor predictor = new DeltaPredictor();
    private int position;
    private int scale;
    private long millis;
    private long intervalMillis;
    private int remaining;

    Reader(Chunk chunk, long fromMillis, long toMillis, Samples into) {
      this.chunk = chunk;
      this.fromMillis = fromMillis;
      this.toMillis = toMillis;
      this.into = into;
      this.millis = chunk.firstMillis;
      this.remaining = chunk.count;
    }

    void read() {
      while (position < chunk.length && remaining > 0) {
        long token = varint();
        if ((token & 1) == ChunkToken.STEP) {
          predictor.advance(ChunkToken.zigZagDecode(token >>> 1));
          emit();
        } else if ((token & 3) == ChunkToken.RUN) {
          emitPredicted((int) (token >>> 2));
        } else if ((token & 7) == ChunkToken.INTERVAL) {
          long change = ChunkToken.zigZagDecode(token >>> 3);
          intervalMillis += change;
          millis += change;
        } else {
          scale = (int) (token >>> 3);
          predictor.restart(ChunkToken.zigZagDecode(varint()));
          emit();
        }
      }
      emitPredicted(remaining);
    }

    private void emitPredicted(int count) {
      for (int i = 0; i < count && remaining > 0; i++) {
        predictor.advance(0);
        emit();
      }
    }

    private void emit() {
      if (millis > toMillis) {
        remaining = 0;
        return;
      }
      if (millis >= fromMillis) {
        into.add(millis, DecimalCodec.decode(predictor.last(), scale));
      }
      millis += intervalMillis;
      remaining--;
    }

    private long varint() {
      long value = 0;
      for (int shift = 0; ; shift += 7) {
        byte next = chunk.bytes[position++];
        value |= (long) (next & 0x7f) << shift;
        if (next >= 0) {
          return value;
        }
      }
    }
  }
}
