package dev.skew.system.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.shell.Terminal;
import dev.skew.system.service.SmallShop;
import java.util.function.Function;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FailedLookupTest {

  @ParameterizedTest
  @CsvSource({
    "payments, payments orders, web ingress mysql shop.example.com pool.ntp.org, orders-0, web-0",
    "shop.example.com, shop.example.com ingress, web payments, ingress-0, mysql-0",
    "mysql, mysql web orders, ingress payments, web-1, mailer-0"
  })
  void aTicketNamesWhatFailsOrADirectCaller(
      String name, String right, String wrong, String rightNode, String wrongNode) {
    String keys =
        SmallShop.SCENARIO.substring(SmallShop.SCENARIO.indexOf("topology:"))
            + "hosts: { escalation: { reply: 1s, repair: 10m } }\n"
            + "timeline: [{ at: 19s, fault: chaos service dns --name %s }]".formatted(name);
    try (Terminal terminal = new Terminal(keys)) {
      Function<String, String> ticket =
          subject ->
              terminal.text(
                  "escalate network %s -e lookups; sleep 1.1; escalate status | tail -n 1"
                      .formatted(subject));

      for (String each : right.split(" ", -1)) {
        assertThat(ticket.apply("-s " + each)).as(each).contains("Confirmed");
      }
      for (String each : wrong.split(" ", -1)) {
        assertThat(ticket.apply("-s " + each)).as(each).contains("opened", "no fault of ours");
      }
      assertThat(ticket.apply("-n " + rightNode)).contains("Confirmed");
      assertThat(ticket.apply("-n " + wrongNode)).contains("no fault of ours");
    }
  }
}
