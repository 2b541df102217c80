package dev.skew.observe.telemetry;

/**
 * Encodes doubles as integers, so that small changes have small deltas. A decimal value becomes an
 * integer and a power of ten, and any other keeps its raw bits, as in ALP (Afroozeh, Kuffó, Boncz
 * 2023).
 */
final class DecimalCodec {

  /** The scale of values that are stored as raw bits. */
  static final int RAW_BITS = 15;

  private static final double[] POWERS = {
    1, 1e1, 1e2, 1e3, 1e4, 1e5, 1e6, 1e7, 1e8, 1e9, 1e10, 1e11, 1e12, 1e13, 1e14
  };

  private DecimalCodec() {}

  /** Returns the fewest decimals that represent a value exactly, or {@link #RAW_BITS}. */
  static int scaleOf(double value) {
    for (int scale = 0; scale < POWERS.length; scale++) {
      if (isLossless(encode(value, scale), value, scale)) {
        return scale;
      }
    }
    return RAW_BITS;
  }

  /** Encodes a value at a scale, possibly with loss. */
  static long encode(double value, int scale) {
    if (scale == 0) {
      return (long) value;
    }
    return scale == RAW_BITS
        ? Double.doubleToRawLongBits(value)
        : (long) Math.rint(value * POWERS[scale]);
  }

  /** Whether the encoded value decodes to exactly the same bits. */
  static boolean isLossless(long encoded, double value, int scale) {
    return Double.doubleToRawLongBits(decode(encoded, scale)) == Double.doubleToRawLongBits(value);
  }

  /** Dividing two exactly represented integers gives the double nearest to the decimal number. */
  static double decode(long encoded, int scale) {
    if (scale == 0) {
      return encoded;
    }
    return scale == RAW_BITS ? Double.longBitsToDouble(encoded) : encoded / POWERS[scale];
  }
}
