package dev.skew.system.host;

import dev.skew.kernel.ReasonCode;

/** Errors of the commands for hosts and their clocks. */
enum HostReason implements ReasonCode {
  PROCESS_EXISTS("{0} already has a process {1}; choose another name with --process"),
  NO_SUCH_PROCESS("{0} runs no process {1}; list its processes with ps"),
  DISK_WITHOUT_LATENCY("--fault slow requires a latency, as in --latency 200ms"),
  NTP_WITHOUT_ERROR("--state wrong requires an error, as in --error +30s"),
  CLIENT_CLOCK_UNUSED(
      "{0} is a client, and nothing in this scenario reads its clock; select a server"),
  NO_OWN_TIMESTAMPS(
      "only the series of containers have their own timestamps, and this scenario has no node that runs pods; add one, or remove the fault"),
  NO_SCRAPE_TARGETS("the scenario has no such scrape target; query up for its jobs and nodes"),
  NOT_A_FIREWALL_FAULT(
      "a firewall can only drop packets, without correlation or bursts; use --cause qdisc or switch"),
  NO_SUCH_RULE("{0} has no rule {1} in that chain; list its rules with iptables -L --line-numbers"),
  TOO_MANY_RULES("{0} already has {1} rules in that chain; delete some first"),
  LOCKS_OUT(
      "dropping port {0} would end all logins, which is not supported; name one other node in the rule"),
  PORT_NOT_SIMULATED(
      "rules for port {0} are not supported, because its server's connections are not simulated by port; match a node instead"),
  NO_FORWARD_CHAIN("model {0} has no chain FORWARD; use a later model"),
  FORWARDS_NOTHING(
      "{0} runs no pods, so no packet passes its chain forward; use --chain input or output"),
  UNUSED_PORT(
      "the rule would match no packet of {0}, which listens on {1}; name a port that is in use"),
  UNUSED_PORT_OF_PODS(
      "the rule would match no packet of {0}; use --chain forward for its pods, whose ports are {1}"),
  RESIZES_NO_PODS(
      "{0} runs pods, so it cannot be resized; change the CPU limit of a workload, or use chaos node slow"),
  MACHINE_DOWN("the machine of {0} is down, so no process can run on it"),
  NO_SUCH_UNIT("{0} has no unit {1} that can be changed; list its units with systemctl"),
  UNIT_MASKED("the unit of {0} is masked; run systemctl unmask first"),
  NOT_RUNNING("the server of {0} is not running"),
  NO_SILENCE_COMMANDS("silences are commands from model 7; raise the model of the scenario"),
  TOO_MANY_TICKETS("a run is limited to {0} tickets"),
  NO_CONFIG_FILE("{0} has no configuration file {1}"),
  UNSUPPORTED_SETTING("not supported: {0}"),
  NO_SUCH_FILE("{0} has no removable file {1}; list its files with du"),
  NO_MOVABLE_FILES("files can be moved and copied from model 7; raise the model of the scenario"),
  PATH_IN_USE("{0} cannot put the file at {1}, because that path is in use; choose another"),
  TOO_MANY_FILES("{0} already has {1} moved or copied files; delete some first"),
  NO_TIME_DAEMON("{0} has no time daemon; set clocks.default.ntp.enabled"),
  TIME_DAEMON_STOPPED("the time daemon of {0} is not running; start it first"),
  NOT_CHRONY("{0} runs ntpd, which has no makestep; use chaos time ntp --state sync"),
  TIME_SOURCE_NOT_USED("none of the selected nodes uses the time source {0}"),
  TIME_SOURCE_PRESENT("the selected nodes already use the time source {0}"),
  TIME_SOURCE_SILENT("the time source {0} does not answer"),
  TOO_MANY_TIME_SOURCES("cannot add {0}: a cluster can have at most {1} time sources");

  private final String template;

  HostReason(String template) {
    this.template = template;
  }

  /** All are, except those that depend on the state of the run. */
  @Override
  public boolean isUnsupported() {
    return switch (this) {
      case PROCESS_EXISTS, NO_SUCH_PROCESS, NO_SUCH_FILE, NO_SUCH_RULE -> false;
      case MACHINE_DOWN, NOT_RUNNING, UNIT_MASKED, TIME_DAEMON_STOPPED -> false;
      case TIME_SOURCE_NOT_USED, TIME_SOURCE_PRESENT, TIME_SOURCE_SILENT -> false;
      case TOO_MANY_RULES, TOO_MANY_TICKETS, TOO_MANY_TIME_SOURCES -> false;
      case PATH_IN_USE, TOO_MANY_FILES -> false;
      default -> true;
    };
  }

  @Override
  public String template() {
    return template;
  }
}
