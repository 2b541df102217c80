package dev.skew.system.host;

import dev.skew.kernel.ReasonCode;

/** Errors of the commands for NTP daemons and their sources. */
enum TimeReason implements ReasonCode {
  NO_TIME_DAEMON("{0} has no time daemon; set clocks.default.ntp.enabled"),
  TIME_DAEMON_STOPPED("the time daemon of {0} is not running; start it first"),
  NOT_CHRONY("{0} runs ntpd, which has no makestep; use chaos time ntp --state sync"),
  TIME_SOURCE_NOT_USED("none of the selected nodes uses the time source {0}"),
  TIME_SOURCE_PRESENT("the selected nodes already use the time source {0}"),
  TIME_SOURCE_SILENT("the time source {0} does not answer"),
  TOO_MANY_TIME_SOURCES("cannot add {0}: a cluster can have at most {1} time sources");

  private final String template;

  TimeReason(String template) {
    this.template = template;
  }

  @Override
  public String template() {
    return template;
  }
}
