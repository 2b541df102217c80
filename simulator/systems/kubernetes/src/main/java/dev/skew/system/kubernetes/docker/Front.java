package dev.skew.system.kubernetes.docker;

/** The two command lines for the same containers. */
enum Front {
  /** {@code docker compose}, whose operands are services. */
  COMPOSE("docker compose"),

  /** {@code docker}, whose operands are containers. */
  ENGINE("docker");

  private final String command;

  Front(String command) {
    this.command = command;
  }

  String command() {
    return command;
  }

  /** The operand that selects a container. */
  String nameOf(Container container) {
    return this == COMPOSE ? container.service() : container.name();
  }
}
