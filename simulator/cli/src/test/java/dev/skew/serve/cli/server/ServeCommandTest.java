package dev.skew.serve.cli.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServeCommandTest {

  /** HOCON resolves a variable from a top-level key as it does from the environment. */
  @ParameterizedTest
  @CsvSource({
    "'', '', launcher",
    "'', SKEW_SCENARIOS=variable, variable",
    "skew.scenarios=file, SKEW_SCENARIOS=variable, file"
  })
  void theLaunchersScenariosAreOnlyTheDefault(String file, String variable, String expected) {
    Config loaded =
        ConfigFactory.parseString("skew { scenarios=launcher, http.port=1 }\n" + variable);

    Config config =
        ServeCommand.preferUserScenarios(
            ConfigFactory.parseString("skew.http.port=2\n" + file), loaded);

    assertThat(config.getString("skew.scenarios")).isEqualTo(expected);
    assertThat(config.getInt("skew.http.port")).isEqualTo(1);
  }
}
