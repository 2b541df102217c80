package dev.skew.rehearse.shell;

import dev.skew.rehearse.monitor.Monitoring;
import dev.skew.rehearse.monitor.SiteRecorder;
import dev.skew.rehearse.runbook.Checklists;
import dev.skew.rehearse.simulation.AlertHistory;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongFunction;

/** The state shared by the tools of one shell. */
public final class ToolSession implements ToolSpec.Session {

  private final Hosts hosts;
  private final Queries queries;
  private final Monitoring monitoring;
  private final LongFunction<AlertHistory> alerts;
  private final Checklists checklists;
  private final Map<String, String> variables = new TreeMap<>();
  private final Tool programs;
  private final VirtualFiles files;
  private final WorkMeter meter = new WorkMeter();

  public ToolSession(
      SiteRecorder site,
      Monitoring monitoring,
      Checklists checklists,
      LongFunction<AlertHistory> alerts,
      Tool programs) {
    this.hosts = new Hosts(site.premises());
    this.queries = new Queries(site, monitoring, meter);
    this.monitoring = monitoring;
    this.checklists = checklists;
    this.alerts = alerts;
    this.programs = programs;
    this.files = new VirtualFiles(host -> hosts.premises().dateNanos(host), meter);
    ToolSpec.toolboxes().forEach(toolbox -> toolbox.files(this).forEach(files::mount));
  }

  Checklists checklists() {
    return checklists;
  }

  public WorkMeter meter() {
    return meter;
  }

  @Override
  public void charge(long steps) {
    meter.add(steps);
  }

  @Override
  public Hosts hosts() {
    return hosts;
  }

  @Override
  public Queries queries() {
    return queries;
  }

  @Override
  public Monitoring monitoring() {
    return monitoring;
  }

  @Override
  public AlertHistory alerts() {
    return alerts.apply(hosts.premises().nowNanos());
  }

  @Override
  public VirtualFiles files() {
    return files;
  }

  @Override
  public Map<String, String> variables() {
    return variables;
  }

  @Override
  public Turn run(Call call) {
    return programs.run(call);
  }
}
