package dev.skew.rehearse.shell;

import dev.skew.rehearse.monitor.Monitoring;
import dev.skew.rehearse.monitor.SiteRecorder;
import dev.skew.rehearse.runbook.Checklists;
import dev.skew.rehearse.simulation.AlertHistory;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The state shared by the tools of one shell, with the operations that only the shell may use. */
public final class ToolSession implements ToolSpec.Session {

  private final Hosts hosts;
  private final Queries queries;
  private final Monitoring monitoring;
  private final LongFunction<AlertHistory> alerts;
  private final Checklists checklists;
  private final Map<String, String> variables = new TreeMap<>();
  private final Map<String, Map<String, String>> states = new TreeMap<>();
  private final Tool programs;
  private final VirtualFiles files;
  private final WorkMeter meter = new WorkMeter();
  private @Nullable Foreground foreground;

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
    this.files = new VirtualFiles(hosts, meter);
    ToolSpec.toolboxes().forEach(toolbox -> toolbox.files(this).forEach(files::mount));
  }

  Checklists checklists() {
    return checklists;
  }

  public WorkMeter meter() {
    return meter;
  }

  /** Replaces the default routing, which has no silences. */
  public void connect(Supplier<Alertmanager> alertmanager) {
    queries.connect(alertmanager);
  }

  /** Delegates SQL queries to the shell's caller, and limits CPU time. */
  public void shareThread(LongSupplier threadCpuNanos) {
    queries.offload();
    meter.useClock(threadCpuNanos);
  }

  /** Whether a file shows simulated state. */
  public boolean isSimulated(Call call, String path) {
    return files.isSimulated(call, path);
  }

  /** Stores the output of a process substitution, and returns the action that discards it. */
  public Runnable storePipe(Call call, String path, String text) throws FileException {
    files.store(call, path, text, /* isAppend= */ false);
    return () -> files.discard(call.host(), path);
  }

  /** A view of an input for one tool, which may read it more than once. */
  public static Input viewOf(Input input) {
    return input.forTool();
  }

  /** The program that has the prompt. */
  public Optional<Foreground> foreground() {
    return Optional.ofNullable(foreground).filter(program -> !program.hasEnded());
  }

  @Override
  public void takePrompt(Foreground program) {
    foreground = program;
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

  @Override
  public Map<String, String> state(String name) {
    return states.computeIfAbsent(name, key -> new TreeMap<>());
  }

  /** Saves the files and the state of the tools. */
  public void saveTo(SavedSession saved) {
    files.saveTo(saved);
    states.forEach(
        (name, state) -> state.forEach((key, value) -> saved.put("tool", name + " " + key, value)));
  }

  public void restoreFrom(SavedSession saved) {
    files.restoreFrom(saved);
    saved
        .all("tool")
        .forEach(
            (name, fields) -> {
              String[] parts = name.split(" ", 2);
              state(parts[0]).put(parts[1], fields.get(0));
            });
  }
}
