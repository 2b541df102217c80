package dev.skew.observe.telemetry;

/**
 * The varint tokens of a chunk, whose low bits are a type tag. More frequent types have shorter
 * tags.
 */
final class ChunkToken {

  /** Tag 0: the prediction error of the next value. */
  static final int STEP = 0b0;

  /** Tag 01: the number of values that match the prediction. */
  static final int RUN = 0b01;

  /** Tag 011: a change of the sample interval. */
  static final int INTERVAL = 0b011;

  /** Tag 111: a new scale, followed by the value itself. */
  static final int RESTART = 0b111;

  /** The magnitude bits available in a step token. */
  private static final int STEP_BITS = 62;

  private ChunkToken() {}

  /** Maps signed numbers of small magnitude to small unsigned ones. */
  static long zigZagEncode(long number) {
    return (number << 1) ^ (number >> 63);
  }

  static long zigZagDecode(long number) {
    return (number >>> 1) ^ -(number & 1);
  }

  /** Returns the length of a number as a varint. */
  static int bytesOf(long number) {
    return (70 - Long.numberOfLeadingZeros(number | 1)) / 7;
  }

  static boolean fitsStep(long number) {
    return number >> STEP_BITS == number >> 63;
  }
}
