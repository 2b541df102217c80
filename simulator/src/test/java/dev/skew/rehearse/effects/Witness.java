package dev.skew.rehearse.effects;

import dev.skew.observe.telemetry.Labels;

/** The series in which an effect must show. Each witness also sees those of the ones before it. */
enum Witness {
  /** The latency and errors of client requests. */
  CLIENTS,

  /** Not the node exporter, which shows a busy CPU even if no server is slowed by it. */
  SERVERS,

  /** Any scraped series. */
  MONITORING;

  boolean sees(Labels series) {
    return switch (this) {
      case CLIENTS -> series.get("job").equals("client");
      case SERVERS -> !series.get("job").equals("node");
      case MONITORING -> true;
    };
  }

  Witness orWider(Witness other) {
    return compareTo(other) >= 0 ? this : other;
  }
}
