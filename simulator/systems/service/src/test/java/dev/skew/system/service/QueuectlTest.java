package dev.skew.system.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.shell.Terminal;
import dev.skew.world.host.DamageEvent;
import org.junit.jupiter.api.Test;

class QueuectlTest {

  @Test
  void skipsOnlyAMessageThatHasFailed() {
    try (SmallShop shop = new SmallShop()) {
      assertThat(shop.attempt("queuectl skip emails -p 0")).contains("no delivery has failed");
      assertThat(shop.attempt("queuectl skip emails -p 1")).contains("from 0 to 0");
      assertThat(shop.attempt("chaos service skip --service emails --partition 1"))
          .contains("from 0 to 0");
      assertThat(shop.attempt("queuectl list web")).contains("one of the queues: emails");
      assertThat(shop.attempt("rabbitmqctl list_queues")).contains("use queuectl");

      shop.service("poison --service emails");
      assertThat(shop.run("sleep 3.5; queuectl list"))
          .containsPattern("emails +0 +\\d+ +3s +4 +mailer");
      assertThat(shop.run("queuectl skip emails -p 0; sleep 3; queuectl list emails"))
          .containsPattern("emails +0 +[01] +0s +0 ");

      shop.run("chaos node crash --kind kill --nodes emails-0");
      assertThat(shop.attempt("queuectl list")).contains("emails-0: connection refused");
    }
  }

  @Test
  void skippingAValidMessageIsMinorDamage() {
    String keys = SmallShop.SCENARIO.substring(SmallShop.SCENARIO.indexOf("topology:"));
    try (Terminal terminal = new Terminal(keys)) {
      terminal.type("chaos service fail --service mailer --share 100%; sleep 5");

      assertThat(terminal.effect(terminal.type("queuectl skip emails -p 0"))).isEqualTo("wastes");
      assertThat(terminal.damage())
          .extracting(DamageEvent::action)
          .containsExactly("skipped a valid message");
    }
  }
}
