package dev.skew.observe.alert;

import dev.skew.observe.promql.PromqlEngine;
import dev.skew.observe.telemetry.SeriesSource;
import dev.skew.observe.template.TemplateFacts.Server;

/**
 * The dependencies of rule evaluation.
 *
 * @param source all series, including those written by rules
 * @param sink receives the output of rules
 * @param server the server details that templates can read
 * @param downtime the Prometheus downtime of a finished run, whose rules are not evaluated while
 *     Prometheus was down
 */
public record RuleSetup(
    PromqlEngine engine,
    SeriesSource source,
    SampleAppender sink,
    Phases phases,
    Server server,
    Downtime downtime) {

  /** Creates a setup for a server that is never down. */
  public RuleSetup(
      PromqlEngine engine, SeriesSource source, SampleAppender sink, Phases phases, Server server) {
    this(engine, source, sink, phases, server, Downtime.NONE);
  }

  /** A copy that reads and writes other series. */
  public RuleSetup with(SeriesSource otherSource, SampleAppender otherSink) {
    return new RuleSetup(engine, otherSource, otherSink, phases, server, downtime);
  }

  /** Creates a setup without group offsets or server details. */
  public static RuleSetup of(PromqlEngine engine, SeriesSource source, SampleAppender sink) {
    return new RuleSetup(engine, source, sink, Phases.NONE, Server.NAMELESS);
  }
}
