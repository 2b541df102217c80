package dev.skew.system.kubernetes.init;

import dev.skew.kernel.text.YamlValue;
import dev.skew.system.kubernetes.api.Quantity;
import dev.skew.system.kubernetes.node.ImageSpec;

/** The requests and limits of a container, each 0 if it has none. */
record Amounts(long milliCpu, long milliCpuLimit, long bytes, long bytesLimit) {

  /** An omitted request equals its limit. */
  static Amounts of(YamlValue container) {
    long cpuLimit = read(container, "limits", "cpu");
    long bytesLimit = read(container, "limits", "memory");
    long cpu = read(container, "requests", "cpu");
    long bytes = read(container, "requests", "memory");
    return new Amounts(
        cpu == 0 ? cpuLimit : cpu, cpuLimit, bytes == 0 ? bytesLimit : bytes, bytesLimit);
  }

  private static long read(YamlValue container, String bound, String resource) {
    YamlValue value = container.at("resources", bound, resource);
    if (value == null || value.isEmpty()) {
      return 0;
    }
    try {
      return resource.equals("cpu")
          ? Quantity.parseMillis(value.textAt())
          : Quantity.parseUnits(value.textAt());
    } catch (IllegalArgumentException e) {
      value.reject(String.valueOf(e.getMessage()));
      return 0;
    }
  }

  /** An autoscaler reacts to the use of the request, and throttling begins at the limit. */
  double usableCores(boolean isScaled) {
    if (isScaled && milliCpu > 0) {
      return milliCpu / 1e3;
    }
    return (milliCpuLimit > 0 ? milliCpuLimit : Math.max(milliCpu, 1_000)) / 1e3;
  }

  /** The default of an image, but at most half of the request. */
  long idleBytes() {
    long usual = ImageSpec.DEFAULT.memoryBytes();
    return bytes == 0 ? usual : Math.min(usual, Math.max(1, bytes >> 21) << 20);
  }

  /** The default of an image, but at most a tenth of the request. */
  long idleMilliCpu() {
    long usual = ImageSpec.DEFAULT.milliCpu();
    return milliCpu == 0 ? usual : Math.min(usual, milliCpu / 10);
  }
}
