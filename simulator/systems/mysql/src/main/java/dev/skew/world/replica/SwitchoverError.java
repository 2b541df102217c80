package dev.skew.world.replica;

import dev.skew.kernel.ReasonCode;

/** Why a switchover was aborted. */
enum SwitchoverError implements ReasonCode {
  RELAY_LOG_TIMEOUT("timeout reached waiting for received transactions to be applied"),
  PRIMARY_TIMEOUT("the PRIMARY did not respond"),
  CATCH_UP_TIMEOUT("timeout reached waiting for transactions of the PRIMARY to be applied"),
  CANDIDATE_REBUILDING("the instance is being rebuilt");

  private final String template;

  SwitchoverError(String template) {
    this.template = template;
  }

  @Override
  public String template() {
    return template;
  }
}
