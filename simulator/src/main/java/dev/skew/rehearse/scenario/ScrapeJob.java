package dev.skew.rehearse.scenario;

import java.util.Locale;

/** The scrape jobs of a simulated cluster. Each label is the default job name. */
public enum ScrapeJob implements Labelled {
  NODE(9100),
  ETCD(2379),
  MYSQL(9104),
  STORE(7070),
  SERVICE(8080),
  CLIENT(8080);

  private final int port;

  ScrapeJob(int port) {
    this.port = port;
  }

  @Override
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** The metrics port. Clients on the same node use consecutive ports from this one. */
  public int port() {
    return port;
  }
}
