package dev.skew.system.host;

import dev.skew.rehearse.shell.Acts;
import dev.skew.rehearse.shell.Call;
import dev.skew.rehearse.shell.Dates;
import dev.skew.rehearse.shell.Hosts;
import dev.skew.rehearse.shell.Turn;
import dev.skew.world.fault.FaultScript;
import dev.skew.world.fault.FaultSyntaxException;
import dev.skew.world.fault.grammar.FaultGrammar;
import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What is typed on a machine itself and changes it: its clock, its time daemon, its packet queues.
 * The fault grammar understands such lines; here they get their machine, and the answer that the
 * real tool gives.
 */
record HostCommands(Hosts hosts) {

  /** {@code date}, and {@code date -s}. */
  Turn date(Call call) {
    List<String> words = call.words().stream().filter(each -> !each.matches("-u|--utc")).toList();
    long nowNanos = hosts.premises().dateNanos(call.host());
    if (words.isEmpty()) {
      return Turn.print(Dates.unix(nowNanos));
    }
    if (words.size() == 1 && words.get(0).startsWith("+")) {
      try {
        return Turn.print(Dates.format(nowNanos, words.get(0).substring(1)));
      } catch (IllegalArgumentException e) {
        return Turn.fail(1, "date: " + e.getMessage());
      }
    }
    return change(call, () -> Dates.unix(hosts.premises().dateNanos(call.host())));
  }

  /** {@code ntpdate -b}: says by how much it has moved the clock. */
  Turn ntpdate(Call call) {
    NodeId host = call.host();
    long offNanos = host == null ? 0 : offNanos(host);
    return change(
        call,
        () -> {
          long now = hosts.premises().dateNanos(host);
          double movedSeconds = (offNanos(host) - offNanos) / 1e9;
          return String.format(
              Locale.ROOT,
              "%s ntpdate[4711]: step time server %s offset %+.6f sec",
              Dates.humanLog(now),
              call.words().get(call.words().size() - 1),
              movedSeconds);
        });
  }

  private long offNanos(@Nullable NodeId host) {
    return hosts.premises().dateNanos(host) - hosts.premises().dateNanos(null);
  }

  /** Those that say nothing when they have done it: {@code tc}, {@code iptables}. */
  Turn silently(Call call) {
    return change(call, () -> "");
  }

  /** Has a change made, and prints what there is to say of it then. */
  private Turn change(Call call, Supplier<String> afterwards) {
    NodeId host = call.host();
    if (host == null) {
      return onAMachine(call);
    }
    String typed =
        call.tool()
            + " "
            + call.words().stream().map(HostCommands::quoted).collect(Collectors.joining(" "));
    try {
      FaultScript script =
          FaultGrammar.parse(
              typed, new FaultGrammar.Given(FaultGrammar.selector(host.name()), null));
      return Acts.of(
          script,
          outcome ->
              outcome.isDone()
                  ? Turn.print(afterwards.get())
                  : Turn.fail(1, call.tool() + ": " + outcome.said()));
    } catch (FaultSyntaxException e) {
      return Turn.fail(1, String.valueOf(e.getMessage()));
    }
  }

  private static String quoted(String word) {
    char quote = word.indexOf('\'') < 0 ? '\'' : '"';
    return word.matches("\\S+") ? word : quote + word + quote;
  }

  /** The bastion is nobody's patient. */
  static Turn onAMachine(Call call) {
    return Turn.fail(
        1,
        call.tool() + ": not available on the bastion; run it on a node: ssh NODE " + call.tool());
  }
}
