package dev.skew.world.clock;

/**
 * A time server in a node's NTP configuration.
 *
 * @param name the name, as {@code ntpq -p} shows it under remote
 * @param referenceId the server's time source, such as {@code .GPS.}
 * @param stratum 1 for a server attached to a reference clock
 * @param address its IPv4 address
 */
public record NtpServer(String name, String referenceId, int stratum, int address) {

  /** 10.0.0.1, the address of a cluster's first server. */
  static final int FIRST_ADDRESS = 0x0A000001;

  public NtpServer(String name, String referenceId, int stratum) {
    this(name, referenceId, stratum, FIRST_ADDRESS);
  }

  public NtpServer {
    if (stratum < 1 || stratum > 15) {
      throw new IllegalArgumentException("stratum must be from 1 to 15, got " + stratum);
    }
  }

  /** The address in dotted notation. */
  public String addressText() {
    return (address >>> 24)
        + "."
        + (address >> 16 & 255)
        + "."
        + (address >> 8 & 255)
        + "."
        + (address & 255);
  }

  /** The address as a reference ID. */
  public String addressHex() {
    return "%08X".formatted(address);
  }

  /** The address and, if it differs, the name, as chronyd logs them. */
  String describe() {
    return name.equals(addressText()) ? name : addressText() + " (" + name + ")";
  }
}
