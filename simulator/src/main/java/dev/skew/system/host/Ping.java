package dev.skew.system.host;

import dev.skew.kernel.SimTime;
import dev.skew.observe.table.Machine;
import dev.skew.rehearse.shell.Call;
import dev.skew.rehearse.shell.Flags;
import dev.skew.rehearse.shell.Flags.UnknownFlagException;
import dev.skew.rehearse.shell.Hosts;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.Turn;
import java.time.Duration;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;

/**
 * {@code ping}, as iputils prints it: one echo request a second, which a machine's kernel answers.
 */
record Ping(Hosts hosts) {

  private static final int REQUESTS = 3;
  private static final int MOST = 60;

  /** From the bastion, whose own network is sound. */
  private static final long NEAR_NANOS = 400_000;

  Turn run(Call call) {
    try {
      Flags flags = Flags.read(call.words(), Set.of("c", "i"), Set.of("n", "4"));
      String name = flags.word(0);
      String count = flags.get(String.valueOf(REQUESTS), "c");
      String interval = flags.get("1", "i");
      if (flags.rest().size() != 1
          || !count.matches("[1-9]\\d?")
          || Integer.parseInt(count) > MOST
          || !interval.matches("[1-9]\\d?")) {
        return Turn.fail(2, "usage: ping [-c 1..%d] [-i SECONDS] NODE".formatted(MOST));
      }
      Optional<Machine> machine = hosts.named(name);
      return machine.isEmpty()
          ? Turn.fail(2, "ping: " + name + ": Name or service not known")
          : next(
              new Echoes(
                  call,
                  machine.get(),
                  Integer.parseInt(count),
                  Duration.ofSeconds(Long.parseLong(interval)),
                  new ArrayList<>()));
    } catch (UnknownFlagException e) {
      return Turn.fail(2, "ping: " + e.getMessage());
    }
  }

  /** What came of the requests so far; empty for one that nobody answered. */
  private record Echoes(
      Call call, Machine to, int count, Duration interval, List<OptionalLong> taken) {}

  private Turn next(Echoes echoes) {
    echoes.taken.add(ask(echoes));
    return echoes.taken.size() < echoes.count
        ? new Turn.Sleep(echoes.interval, () -> next(echoes))
        : Turn.done(answer(echoes));
  }

  private OptionalLong ask(Echoes echoes) {
    if (echoes.to.handle() == null || !echoes.to.handle().isPowered()) {
      return OptionalLong.empty();
    }
    return echoes.call.host() == null
        ? OptionalLong.of(NEAR_NANOS)
        : hosts.premises().echoNanos(echoes.call.host(), echoes.to.id());
  }

  private static ShellAnswer answer(Echoes echoes) {
    String name = echoes.to.id().name();
    StringBuilder out = new StringBuilder("PING " + name + " 56(84) bytes of data.\n");
    for (int i = 0; i < echoes.count; i++) {
      OptionalLong taken = echoes.taken.get(i);
      if (taken.isPresent()) {
        out.append("64 bytes from %s: icmp_seq=%d ttl=64 time=".formatted(name, i + 1))
            .append(milliseconds(taken.getAsLong()))
            .append(" ms\n");
      }
    }
    double[] answered =
        echoes.taken.stream().flatMapToLong(OptionalLong::stream).asDoubleStream().toArray();
    out.append("\n--- %s ping statistics ---\n".formatted(name))
        .append(
            "%d packets transmitted, %d received, %d%% packet loss, time %dms\n"
                .formatted(
                    echoes.count,
                    answered.length,
                    Math.round(100.0 * (echoes.count - answered.length) / echoes.count),
                    echoes.interval.toMillis() * (echoes.count - 1)));
    if (answered.length > 0) {
      out.append("rtt min/avg/max/mdev = ").append(statistics(answered)).append(" ms\n");
    }
    return ShellAnswer.of(out.toString()).withExitCode(answered.length > 0 ? 0 : 1);
  }

  private static String statistics(double... nanos) {
    DoubleSummaryStatistics taken = DoubleStream.of(nanos).summaryStatistics();
    double mean = taken.getAverage();
    double variance =
        DoubleStream.of(nanos).map(each -> (each - mean) * (each - mean)).average().orElse(0);
    return List.of(taken.getMin(), mean, taken.getMax(), Math.sqrt(variance)).stream()
        .map(each -> String.format(Locale.ROOT, "%.3f", each / SimTime.MILLISECOND))
        .collect(Collectors.joining("/"));
  }

  /** With as many digits as iputils gives: three below a millisecond, fewer above. */
  private static String milliseconds(long nanos) {
    double value = (double) nanos / SimTime.MILLISECOND;
    String format = value < 1 ? "%.3f" : value < 10 ? "%.2f" : value < 100 ? "%.1f" : "%.0f";
    return String.format(Locale.ROOT, format, value);
  }
}
