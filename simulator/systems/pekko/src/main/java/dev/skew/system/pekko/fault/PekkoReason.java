package dev.skew.system.pekko.fault;

import dev.skew.kernel.ReasonCode;

/** Why a command for a Pekko cluster is refused. */
enum PekkoReason implements ReasonCode {
  UNKNOWN_PEKKO_NODE("--via must name a Pekko node ({1}), got {0}"),
  PEKKO_NODE_SILENT("{0} is down or paused; name a running node with --via"),
  NO_PEKKO_CLUSTER("{0} runs without Pekko Cluster; set pekko.actor.provider to cluster"),
  UNKNOWN_PEKKO_MEMBER("{0} has no member {1}; name a node with --via that has it as a member");

  private final String template;

  PekkoReason(String template) {
    this.template = template;
  }

  @Override
  public String template() {
    return template;
  }
}
