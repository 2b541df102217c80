package dev.skew.observe.pager;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.text.BadFileException;
import dev.skew.observe.promql.Quotes;
import dev.skew.observe.telemetry.Labels;
import dev.skew.oracle.RealTools;
import dev.skew.testkit.Soak;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares seeded random configurations with amtool, in syntax that versions since 0.25 share. */
class AmtoolIT {

  private static final int SEEDS = Soak.ENABLED ? 300 : 15;
  private static final String[] VALUES = {
    "x", "y", "x1", "x y", "x,y", "x\"y", "x\\d", "x\ny", "yes", "01"
  };

  private Path directory;
  private final Random random = new Random(1);

  @BeforeEach
  void requireAmtool(@TempDir Path temporary) throws InterruptedException {
    directory = temporary;
    RealTools.require("amtool");
  }

  @Test
  void routesAlertsToTheSameReceivers() throws Exception {
    for (int i = 0; i < SEEDS; i++) {
      String text = configuration("routes: " + routes(3), "", "");
      Files.writeString(directory.resolve("am.yml"), text);
      Routing routing = Routing.read("am.yml", text);
      assertThat(Routing.read("stored", Routing.withoutCredentials("am.yml", text)))
          .isEqualTo(routing);
      for (int alert = 0; alert < 3; alert++) {
        Labels labels = Labels.of("a", pick(VALUES), pick("b", "c"), pick(VALUES));
        List<String> command =
            new ArrayList<>(List.of("config", "routes", "test", "--config.file=am.yml"));
        labels.toMap().forEach((name, value) -> command.add(name + "=" + Quotes.quote(value)));

        assertThat(String.join(",", routing.receiversOf(labels)))
            .as("%s in %s", labels, text)
            .isEqualTo(amtool(command).strip());
      }
    }
  }

  @Test
  void acceptsAndRejectsTheSameFiles() throws Exception {
    Map<String, String> files = new LinkedHashMap<>();
    for (int i = 0; i < SEEDS * 30; i++) {
      String text = possiblyInvalidConfiguration();
      files.put(i + ".yml", text);
      Files.writeString(directory.resolve(i + ".yml"), text);
    }
    String verdicts =
        amtool(Stream.concat(Stream.of("check-config"), files.keySet().stream()).toList());

    Set<String> disagreements = new TreeSet<>();
    files.forEach(
        (name, text) -> {
          if (isAccepted(text) != verdicts.contains("'" + name + "'  SUCCESS")) {
            disagreements.add(text);
          }
        });
    assertThat(verdicts).contains("SUCCESS", "FAILED");
    assertThat(disagreements).isEmpty();
  }

  private static boolean isAccepted(String text) {
    try {
      Routing routing = Routing.read("am.yml", text);
      assertThat(Routing.read("stored", RoutingWriter.write(routing)).root())
          .isEqualTo(routing.root());
      return true;
    } catch (BadFileException e) {
      return false;
    }
  }

  private static String configuration(String root, String period, String receiver) {
    return """
        route: {receiver: r0, %s}
        time_intervals: [{name: t, time_intervals: [{%s}]}]
        receivers: [{name: r0, webhook_configs: [{url: 'http://127.0.0.1/'}]}, {name: r1},
          {name: r2}, {name: r3}, {name: 'no'}, %s]
        """
        .formatted(root, period, receiver);
  }

  private String routes(int depth) {
    List<String> routes = new ArrayList<>();
    for (int i = depth == 0 ? 0 : random.nextInt(3) + depth - 1; i > 0; i--) {
      routes.add(
          "{%s receiver: %s, continue: %s, %s, routes: %s, %s}"
              .formatted(
                  pick("", "", "<<: [{group_wait: 1s}, {receiver: r2}],"),
                  pick("r1", "r2", "r3", "no", "''", "~"),
                  pick("true", "True", "yes", "ON", "y", "false", "No", "off", "null"),
                  condition(),
                  routes(depth - 1),
                  pick("", "", "", "<<: {receiver: r3}")));
    }
    return routes.toString();
  }

  private String condition() {
    String name = pick("a", "b");
    String regex =
        pick("x.*", "x|y", "x\\d", "x\\\\d", ".+", "", "(?i)X", "x.y", "[[:alpha:]]+", "\\w{2}.?");
    String equality =
        name + pick("=", " = ", "!=") + pick(Quotes.quote(pick(VALUES)), "x", "x y", "x\\d", "");
    String match = pick("a", "b") + pick("=~", " !~ ") + pick(regex, '"' + regex + '"');
    return pick(
        "match: {%s: %s}".formatted(name, pick("x", "yes", "01", "''", "~")),
        "match_re: {%s: '%s'}".formatted(name, regex),
        "matchers: ['%s']".formatted(equality),
        "matchers: ['%s']".formatted(match),
        "matchers: ['{%s, %s,}']".formatted(equality, match));
  }

  private String possiblyInvalidConfiguration() {
    String receiver =
        pick(
            "name: r1",
            "name: null",
            "name: 'null'",
            "name: ''",
            "name: n, webhook_config: []",
            "name: n, slack_configs: ~",
            "name: n, email_configs: {}",
            "name: n, webhook_configs: [{url: 'http://127.0.0.1/', send_resolved: "
                + bool()
                + "}]");
    return switch (random.nextInt(8)) {
      case 0 -> configuration(routeSetting(), "", "");
      case 1, 2 -> configuration("routes: [{" + routeSetting() + "}]", "", "");
      case 3, 4 -> configuration("routes: [{mute_time_intervals: [t]}]", period(), "");
      case 5 -> configuration("", "", "{" + receiver + "}");
      case 6 -> configuration("routes: [{matchers: ['" + matcher() + "']}]", "", "");
      default ->
          configuration("", "", "")
              + "inhibit_rules: [{%s: ['%s'], equal: %s}]"
                  .formatted(
                      pick("source_matchers", "target_matchers", "source_match"),
                      matcher(),
                      pick("[a]", "[a, a]", "~", "a", "['']"));
    };
  }

  private String bool() {
    return pick("yes", "N", "TRUE", "tRue", "'true'", "1", "~", "Off", "[]");
  }

  private String matcher() {
    StringBuilder text =
        new StringBuilder(pick("a", "{a", " a ") + pick("=", "=~", "!=", "!~", "==", "!"));
    for (int i = random.nextInt(6); i > 0; i--) {
      text.append(pick("\"", "\"", "\\", "n", "d", ",", ",b=", "}", "(", ")", "*", " x"));
    }
    return text.toString();
  }

  private String routeSetting() {
    return pick(
        "continue: " + bool(),
        pick("group_wait: ", "group_interval: ", "repeat_interval: ")
            + pick("0", "0s", "5", "1h30m", "30m1h", "1.5h", "-1s", "1w", "''", "~", "300y"),
        "group_by: " + pick("[]", "[a, a]", "['...']", "['...', a]", "['...', '...']", "a", "['']"),
        pick("mute", "active") + "_time_intervals: " + pick("[t]", "[u]", "[]", "t"),
        pick("match: ", "match_re: ")
            + pick("{}", "{a: ~}", "{a-b: x}", "{a: '('}", "{a: [x]}", "{a: x, a: y}"),
        "matchers: " + pick("[]", "['']", "['{}']", "[~]", "a=b", "[{a: b}]"),
        pick("receiver: r1", "receiver: missing", "reciever: r1", "routes: {}"));
  }

  private String period() {
    String[] times = {"00:00", "09:00", "9:00", "17:60", "23:59", "24:00", "24:01"};
    return pick(
        "times: [{start_time: '%s', end_time: '%s'}]".formatted(pick(times), pick(times)),
        "weekdays: " + range("sunday", "Monday", "saturday", "mon", "1"),
        "days_of_month: " + range("1", "27", "28", "31", "32", "0", "-1", "-31"),
        "months: " + range("1", "May", "december", "13", "jan"),
        "years: " + range("2026", "2030", "next", ""),
        "location: " + pick("UTC", "Local", "Europe/Berlin", "EST", "Berlin", "'+02:00'", "''"));
  }

  private String range(String... members) {
    return "['" + pick(members) + pick("", ":" + pick(members)) + "']";
  }

  private String pick(String... choices) {
    return choices[random.nextInt(choices.length)];
  }

  private String amtool(List<String> arguments) throws IOException, InterruptedException {
    ProcessBuilder builder =
        new ProcessBuilder("amtool")
            .directory(directory.toFile())
            .redirectError(ProcessBuilder.Redirect.DISCARD);
    builder.command().addAll(arguments);
    Process process = builder.start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    process.waitFor();
    return output;
  }
}
