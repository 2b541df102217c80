package dev.skew.observe.telemetry;

import java.util.Arrays;

/**
 * Encodes the samples of a series as tokens. A sample with the predicted time and value takes no
 * space, so a scraped constant takes a few bytes per hour.
 */
final class ChunkWriter {

  /** An hour of scrapes; small enough to decode for a single value. */
  static final int MAX_SAMPLES = 240;

  private static final byte[] NONE = {};

  private final DeltaPredictor predictor = new DeltaPredictor();
  private byte[] bytes = NONE;
  private int length;
  private int count;
  private int runLength;
  private int scale;
  private long firstMillis;
  private long lastMillis;
  private long intervalMillis;

  boolean isEmpty() {
    return count == 0;
  }

  boolean isFull() {
    return count == MAX_SAMPLES;
  }

  long lastMillis() {
    return lastMillis;
  }

  void add(long atMillis, double value) {
    if (count == 0) {
      firstMillis = atMillis;
      intervalMillis = 0;
      restart(value);
    } else {
      moveTo(atMillis);
      put(value);
    }
    lastMillis = atMillis;
    count++;
  }

  private void moveTo(long atMillis) {
    long change = atMillis - lastMillis - intervalMillis;
    if (change != 0) {
      endRun();
      write(ChunkToken.zigZagEncode(change) << 3 | ChunkToken.INTERVAL);
      intervalMillis += change;
    }
  }

  private void put(double value) {
    long encoded = DecimalCodec.encode(value, scale);
    long error = predictor.errorOf(encoded);
    if (!DecimalCodec.isLossless(encoded, value, scale)
        || !ChunkToken.fitsStep(error)
        || shouldLeaveRawBits()) {
      restart(value);
      return;
    }
    if (error == 0) {
      runLength++;
    } else {
      endRun();
      write(ChunkToken.zigZagEncode(error) << 1 | ChunkToken.STEP);
    }
    predictor.advance(error);
  }

  /** Raw bits are a last resort, so a single NaN does not keep the series in that encoding. */
  private boolean shouldLeaveRawBits() {
    return scale == DecimalCodec.RAW_BITS
        && Double.isNaN(Double.longBitsToDouble(predictor.last()));
  }

  private void restart(double value) {
    endRun();
    if (scale == DecimalCodec.RAW_BITS
        || !DecimalCodec.isLossless(DecimalCodec.encode(value, scale), value, scale)) {
      scale = DecimalCodec.scaleOf(value);
    }
    long encoded = DecimalCodec.encode(value, scale);
    write((long) scale << 3 | ChunkToken.RESTART);
    write(ChunkToken.zigZagEncode(encoded));
    predictor.restart(encoded);
  }

  private void endRun() {
    if (runLength > 0) {
      write((long) runLength << 2 | ChunkToken.RUN);
      runLength = 0;
    }
  }

  private void write(long number) {
    int end = length + ChunkToken.bytesOf(number);
    if (end > bytes.length) {
      // Grows by half, rounded up to the 8-byte alignment of arrays.
      bytes = Arrays.copyOf(bytes, (end + end / 2 + 7) & ~7);
    }
    long rest = number;
    while (length < end - 1) {
      bytes[length++] = (byte) (rest | 0x80);
      rest >>>= 7;
    }
    bytes[length++] = (byte) rest;
  }

  /** Returns the samples written so far; later samples do not change the result. */
  Chunk chunk() {
    return new Chunk(firstMillis, count, bytes, length);
  }

  /** Returns the chunk trimmed to size; the next sample begins a new chunk. */
  Chunk seal() {
    Chunk sealed = new Chunk(firstMillis, count, Arrays.copyOf(bytes, length), length);
    length = 0;
    count = 0;
    runLength = 0;
    return sealed;
  }
}
