package dev.skew.rehearse.shell;

import dev.skew.observe.table.Machine;
import dev.skew.rehearse.monitor.Monitoring;
import dev.skew.rehearse.scenario.ScrapeJob;
import dev.skew.rehearse.shell.Flags.UnknownFlagException;
import dev.skew.rehearse.shell.Hosts.Reach;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * {@code curl}, for what every process here has under HTTP: its metrics, and for some their health.
 */
record Curl(Hosts hosts, Monitoring monitoring) {

  private static final Pattern URL =
      Pattern.compile("(?:https?://)?([\\w.-]+)(?::(\\d{1,5}))?(/[^?#]*)?.*");

  private static final String PATIENCE_SECONDS = "5";

  Turn run(Call call) {
    try {
      Flags flags =
          Flags.read(
              call.words(), Set.of("m", "max-time", "connect-timeout"), Flags.names("s S f L k"));
      Matcher url = URL.matcher(flags.word(0));
      String patience = flags.get(PATIENCE_SECONDS, "m", "max-time", "connect-timeout");
      if (!url.matches() || !patience.matches("[1-9]\\d{0,2}")) {
        return Turn.fail(2, "usage: curl [-s] [-m SECONDS] http://NODE:PORT/metrics");
      }
      String name = url.group(1);
      Optional<Machine> machine = hosts.named(name);
      if (machine.isEmpty()) {
        return Turn.fail(6, "curl: (6) Could not resolve host: " + name);
      }
      String port = url.group(2) == null ? "80" : url.group(2);
      return ask(
          call, machine.get(), port, url.group(3), Duration.ofSeconds(Long.parseLong(patience)));
    } catch (UnknownFlagException e) {
      return Turn.fail(2, "curl: " + e.getMessage());
    }
  }

  private Turn ask(Call call, Machine machine, String port, String path, Duration patience) {
    Reach reach = hosts.reach(call.host(), machine.id());
    if (reach == Reach.SILENT) {
      return new Turn.Sleep(
          patience,
          () ->
              Turn.fail(
                  28,
                  "curl: (28) Connection timed out after %d milliseconds"
                      .formatted(patience.toMillis())));
    }
    String name = machine.id().name();
    String metrics = monitoring.exporterPage(name + ":" + port).orElse("");
    if (metrics.isEmpty() || (reach == Reach.REFUSES && !port.equals("9100"))) {
      return Turn.fail(
          7, "curl: (7) Failed to connect to %s port %s: Connection refused".formatted(name, port));
    }
    boolean isServer = port.equals(Integer.toString(ScrapeJob.named(machine.role()).port()));
    Optional<String> health =
        isServer && "/health".equals(path)
            ? ToolProvider.of(machine).healthPage(hosts, machine.id())
            : Optional.empty();
    if (health.isPresent()) {
      return Turn.print(health.get());
    }
    return "/metrics".equals(path) ? Turn.print(metrics) : Turn.print("404 page not found");
  }
}
