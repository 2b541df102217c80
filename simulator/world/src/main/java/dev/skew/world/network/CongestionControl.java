package dev.skew.world.network;

/** The congestion control algorithm of all machines: {@code net.ipv4.tcp_congestion_control}. */
public enum CongestionControl {
  /** Linux's default. */
  CUBIC,
  /** The default of some kernels; it does not back off on packet loss. */
  BBR;

  CongestionWindow newWindow() {
    return switch (this) {
      case CUBIC -> new CubicWindow();
      case BBR -> new BbrWindow();
    };
  }
}
