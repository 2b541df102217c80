package dev.skew.system.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.SimTime;
import dev.skew.kernel.TraceEvent;
import dev.skew.kernel.TraceListener;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.session.SingleUserShell;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.TestScenarios;
import dev.skew.world.fault.nemesis.FaultEvent;
import dev.skew.world.host.DamageEvent;
import dev.skew.world.host.TicketEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** An on-call shell on three etcd nodes, 20 seconds after their faults have begun. */
final class HostSession implements AutoCloseable {

  private final List<TraceEvent> events = new ArrayList<>();
  private final SingleUserShell session;

  /**
   * @param keys further top-level keys of the scenario
   * @param faults {@code chaos} commands without that word
   */
  HostSession(String keys, String... faults) {
    String scenario =
        """
      name: hosts
      start: 2026-11-01T09:00:00Z
      duration: 1h
      topology: { nodes: [{ role: etcd, count: 3 }, { role: client }] }
      workloads: [{ name: config, target: consensus, open: { rate: 1/s }, mix: { write: 1 } }]
      timeline: [%s]
      %s
      """
            .formatted(
                Stream.of(faults)
                    .map(fault -> "{ at: 10s, fault: 'chaos " + fault + "' }")
                    .collect(Collectors.joining(", ")),
                keys);
    RunListener listener =
        new RunListener() {
          @Override
          public Optional<TraceListener> traceListener() {
            return Optional.of(
                (atNanos, event) -> {
                  if (event instanceof FaultEvent
                      || event instanceof TicketEvent
                      || event instanceof DamageEvent) {
                    events.add(event);
                  }
                });
          }
        };
    session =
        new SingleUserShell(
            RunRequest.of(TestScenarios.read(scenario), 1),
            30 * SimTime.SECOND,
            List.of(),
            listener);
  }

  ShellAnswer type(String line) {
    return session.type(line);
  }

  /** Runs lines that must succeed, and returns the output of the last. */
  String run(String... lines) {
    String out = "";
    for (String line : lines) {
      ShellAnswer answer = type(line);
      assertThat(answer.exitCode()).as(line + ": " + answer.text()).isZero();
      out = answer.out();
    }
    return out;
  }

  /** The round-trip time in whole milliseconds, or -1 if the packet is lost. */
  long ping(String from, String to) {
    Matcher time =
        Pattern.compile("time=([\\d.]+)").matcher(type("ssh " + from + " ping -c 1 " + to).out());
    return time.find() ? Math.round(Double.parseDouble(time.group(1))) : -1;
  }

  /** The commands of the faults that have ended. */
  List<String> cleared() {
    return events(FaultEvent.Cleared.class).stream().map(FaultEvent::line).toList();
  }

  <T> List<T> events(Class<T> type) {
    return events.stream().filter(type::isInstance).map(type::cast).toList();
  }

  @Override
  public void close() {
    session.close();
  }
}
