package dev.skew.system.kubernetes.api;

/** CPU and memory. In requests and limits, zero means that none is set. */
public record Resources(long milliCpu, long memoryBytes) {
  public static final Resources NONE = new Resources(0, 0);

  static Resources read(Fields amounts) {
    return new Resources(amounts.at("cpu").millis(), amounts.at("memory").units());
  }

  public Resources plus(Resources other) {
    return new Resources(milliCpu + other.milliCpu, memoryBytes + other.memoryBytes);
  }
}
