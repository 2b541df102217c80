package dev.skew.kernel;

/**
 * An order-sensitive 64-bit hash of a trace. It uses only {@code long} arithmetic and {@link
 * String#hashCode}, so it is the same on every JVM. Each step is a bijection of the state, and must
 * be cheap because an event takes about a dozen.
 */
public final class TraceHash implements TraceFields {

  /** Odd, so that multiplication is invertible; from Steele and Vigna's mixers (2021). */
  private static final long MULTIPLIER = 0xd1342543de82ef95L;

  private final TraceHashing hashing;
  private long hash = 0x6a09e667f3bcc908L;

  public TraceHash() {
    this(TraceHashing.RELEASED_TEXT);
  }

  TraceHash(TraceHashing hashing) {
    this.hashing = hashing;
  }

  void begin(long atNanos, String kind) {
    fold(atNanos);
    fold(kind.hashCode());
  }

  void fold(long value) {
    hash = Long.rotateLeft((hash ^ value) * MULTIPLIER, 29) + RandomSource.GOLDEN_GAMMA;
  }

  @Override
  public TraceHash put(String name, long value) {
    fold(value);
    return this;
  }

  @Override
  public TraceHash put(String name, String value) {
    fold(value.hashCode());
    return this;
  }

  @Override
  public TraceHash put(String name, boolean value) {
    fold(value ? 1 : 2);
    return this;
  }

  @Override
  public TraceHash putReason(String name, Reason reason) {
    return put(name, hashing == TraceHashing.CODES ? reason.code() : reason.releasedText());
  }

  public long value() {
    return RandomSource.mix(hash);
  }

  /** Sixteen hexadecimal digits. */
  @Override
  public String toString() {
    return String.format("%016x", value());
  }
}
