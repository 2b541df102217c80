package dev.skew.system.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.world.fault.Direction;
import dev.skew.world.fault.Fault;
import dev.skew.world.fault.FaultCommand;
import dev.skew.world.fault.FaultScript;
import dev.skew.world.fault.FaultSyntaxException;
import dev.skew.world.fault.NetworkFault;
import dev.skew.world.fault.NetworkFault.Delay;
import dev.skew.world.fault.NetworkFault.Loss;
import dev.skew.world.fault.NetworkFault.Spread;
import dev.skew.world.fault.NodeSelector;
import dev.skew.world.fault.NodeSelector.Share;
import dev.skew.world.fault.Reach;
import dev.skew.world.fault.TimeFault.Jump;
import dev.skew.world.fault.TimeFault.Ntp;
import dev.skew.world.fault.TimeFault.NtpState;
import dev.skew.world.fault.grammar.FaultGrammar;
import dev.skew.world.fault.grammar.FaultGrammar.LineContext;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The commands of a Linux host that a timeline accepts in place of {@code chaos} commands. */
class HostCommandsTest {

  private static final NodeSelector TWENTY_PERCENT = NodeSelector.of(new Share(0.2));
  private static final Reach EGRESS = new Reach(Direction.OUTBOUND, NodeSelector.REST, false);

  @Test
  void theTimeChecklistWorksAsPrinted() throws FaultSyntaxException {
    assertThat(faults("sudo date -s '+30 seconds'"))
        .containsExactly(new Jump(Duration.ofSeconds(30)));
    assertThat(faults("tc qdisc add dev eth0 root netem delay 500ms"))
        .containsExactly(
            new Delay(Duration.ofMillis(500), Duration.ZERO, 0, Spread.UNIFORM, EGRESS));
    assertThat(
            faults(
                """
                iptables -A INPUT -m statistic --mode random
                         --probability 0.1 -j DROP
                """))
        .containsExactly(
            new Loss(0.1, 0, 1, new Reach(Direction.INBOUND, NodeSelector.REST, false)));
    assertThat(faults("tc qdisc add dev eth0 root netem delay 100ms 50ms"))
        .containsExactly(
            new Delay(Duration.ofMillis(100), Duration.ofMillis(50), 0, Spread.UNIFORM, EGRESS));
    FaultScript jump =
        parse(
            """
            sudo date -s '+5 minutes' && sleep 1 &&
            sudo ntpdate -b pool.ntp.org
            """);
    assertThat(jump.steps())
        .containsExactly(
            new FaultScript.Step(
                Duration.ZERO, FaultCommand.of(new Jump(Duration.ofMinutes(5)), TWENTY_PERCENT)),
            new FaultScript.Step(
                Duration.ofSeconds(1),
                FaultCommand.of(new Ntp(NtpState.SYNC, Duration.ZERO), TWENTY_PERCENT)));
  }

  @Test
  void otherNetemOptionsParse() throws FaultSyntaxException {
    assertThat(
            faults(
                "tc qdisc add dev eth0 root netem delay 10ms 2ms 25% distribution normal loss 1%"
                    + " 25% duplicate 2% corrupt 0.1% reorder 25% 50% gap 5 rate 1mbit"))
        .containsExactly(
            new Delay(Duration.ofMillis(10), Duration.ofMillis(2), 0.25, Spread.NORMAL, EGRESS),
            new Loss(0.01, 0.25, 1, EGRESS),
            new NetworkFault.Duplicate(0.02, 0, EGRESS),
            new NetworkFault.Corrupt(0.001, 0, EGRESS),
            new NetworkFault.Reorder(0.25, 0.5, 5, EGRESS),
            new NetworkFault.Bandwidth(1_000_000, EGRESS));
    assertThat(faults("tc qdisc add dev eth0 root netem loss gemodel 1% 19%"))
        .containsExactly(new Loss(0.01 / (0.01 + 0.19), 0, 1 / 0.19, EGRESS));
    assertThat(FaultGrammar.render(parse("tc qdisc del dev eth0 root && iptables -F")))
        .isEqualTo("chaos qdisc delete --nodes 20% && chaos firewall flush --nodes 20%");
    assertThat(faults("date -s '2 hours ago'")).containsExactly(new Jump(Duration.ofHours(-2)));
    assertThat(faults("systemctl stop ntp")).containsExactly(new Ntp(NtpState.OFF, Duration.ZERO));
  }

  private static FaultScript parse(String line) throws FaultSyntaxException {
    return FaultGrammar.parse(line, new LineContext(TWENTY_PERCENT, null));
  }

  private static List<Fault> faults(String line) throws FaultSyntaxException {
    return parse(line).steps().stream().map(step -> step.command().fault()).toList();
  }
}
