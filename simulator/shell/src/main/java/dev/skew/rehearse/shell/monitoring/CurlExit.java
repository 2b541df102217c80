package dev.skew.rehearse.shell.monitoring;

/** How a transfer of {@code curl} can end, with the exit code of the real program. */
enum CurlExit {
  OK(0),
  UNSUPPORTED_PROTOCOL(1),
  /** The real program has this code for an unknown option. */
  NOT_SIMULATED(2),
  MALFORMED_URL(3),
  UNKNOWN_HOST(6),
  REFUSED(7),
  HTTP_ERROR(22),
  LOOKUP_TIMEOUT(28),
  TIMEOUT(28),
  TLS_HANDSHAKE(35),
  EMPTY_REPLY(52),
  BAD_CERTIFICATE(60),
  BAD_CA_FILE(77);

  private final int code;

  CurlExit(int code) {
    this.code = code;
  }

  int code() {
    return code;
  }

  /** Whether the request could not be simulated, which says nothing about the system. */
  boolean isUnsupported() {
    return this == UNSUPPORTED_PROTOCOL || this == NOT_SIMULATED || this == MALFORMED_URL;
  }

  boolean isFailedLookup() {
    return this == UNKNOWN_HOST || this == LOOKUP_TIMEOUT;
  }

  boolean isTimeout() {
    return this == TIMEOUT || this == LOOKUP_TIMEOUT;
  }
}
