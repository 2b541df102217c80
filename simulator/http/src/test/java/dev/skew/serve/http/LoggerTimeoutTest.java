package dev.skew.serve.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import org.junit.jupiter.api.Test;

class LoggerTimeoutTest {
  private static final String KEY = "pekko.logger-startup-timeout";

  private final Config defaults = ConfigFactory.parseResources("reference.conf");

  @Test
  void aMinuteReplacesTheDefaultOfPekko() {
    assertThat(defaults.getDuration(KEY)).hasSeconds(5);
    assertThat(Server.withPatientLogger(defaults).getDuration(KEY)).hasMinutes(1);
  }

  @Test
  void theSettingOfAUserRemains() {
    Config own = ConfigFactory.parseString(KEY + " = 3m").withFallback(defaults);

    assertThat(Server.withPatientLogger(own).getDuration(KEY)).hasMinutes(3);
  }
}
