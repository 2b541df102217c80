package dev.skew.alerts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.skew.rehearse.scenario.Model;
import dev.skew.runs.input.BadInputException;
import dev.skew.runs.input.ScenarioFile;
import dev.skew.runs.job.OptionStyle;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class AnswersTest {
  private static final String SYSTEM =
      """
      name: site
      duration: 1m
      topology: { nodes: [{ role: service, service: web }, { role: service, service: api }] }
      services:
        graph: [{ name: web, endpoints: [{ name: GET /, calls: [api] }] }, { name: api }]
      """;

  @Test
  void onlyAnEarlierVersionOfASystemMayLackTheSettingOfAnAnswer() {
    ScenarioFile system =
        new ScenarioFile(
            Path.of("site.yaml"), SYSTEM, ScenarioFile.parse("site.yaml", SYSTEM, Model.DEFAULT));
    Answers answers =
        Answers.parse(List.of("web:api.timeout=7s", "mail.workers=2"), OptionStyle.FLAGS);

    assertThat(answers.applyToEarlier(system).text())
        .contains("timeout: 7s")
        .doesNotContain("mail");
    assertThatThrownBy(() -> answers.applyTo(system))
        .isInstanceOf(BadInputException.class)
        .hasMessageContaining("mail");
  }

  @Test
  void anAnswerTakesTheNamesOfTheDraftedFilesAndASource() {
    String text = SYSTEM + "draft: { names: { shop-backend: api } }\n";
    ScenarioFile system =
        new ScenarioFile(
            Path.of("site.yaml"), text, ScenarioFile.parse("site.yaml", text, Model.DEFAULT));

    Answers answers =
        Answers.parse(List.of("Web:shop_backend.timeout=7s # a.js:3"), OptionStyle.FLAGS);

    assertThat(answers.applyTo(system).text()).contains("from: web, to: api, timeout: 7s");
  }
}
