package dev.skew.observe.pager;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.Problem;
import org.junit.jupiter.api.Test;

class RoutingTest {

  @Test
  void reportsEveryProblemWithItsPosition() {
    String text =
        """
        global: {resolve_timeout: 5m}
        route:
          receiver: on-cal
          group_by: ['...', job]
          group_intervall: 5m
          repeat_interval: 0s
          matchers: [job="a"]
          routes:
          - {matchers: [severity]}
          - {match_re: {job: "("}, group_wait: soon}
        receivers:
        - {name: on-call, webhook_configs: [{url: "http://localhost"}]}
        - name: on-call
        - webhook_configs: []
        """;

    assertThatThrownBy(() -> Routing.read("am.yml", text))
        .isInstanceOfSatisfying(
            BadFileException.class,
            e ->
                assertThat(e.problems())
                    .extracting(Problem::toString)
                    .containsExactly(
                        "am.yml:3:3: route: the root route must not have matchers; move them"
                            + " to a child route",
                        "am.yml:3:13: route.receiver: unknown receiver on-cal;"
                            + " did you mean on-call?",
                        "am.yml:4:13: route.group_by: '...' groups by all labels and cannot be"
                            + " combined with other labels",
                        "am.yml:5:3: route.group_intervall: unknown key; did you mean"
                            + " group_interval?",
                        "am.yml:6:20: route.repeat_interval: must be greater than 0",
                        "am.yml:9:17: route.routes[0].matchers[0]: must be matchers such as"
                            + " severity=\"page\" or team=~\"data|infra\", got severity",
                        "am.yml:10:22: route.routes[1].match_re.job: invalid regular"
                            + " expression: error parsing regexp: missing closing ): `^(?:()$`",
                        "am.yml:10:40: route.routes[1].group_wait: must be a duration such as 30s"
                            + " or 1h30m, got soon",
                        "am.yml:13:9: receivers[1].name: duplicate receiver name;"
                            + " names must be unique",
                        "am.yml:14:3: receivers[2]: name is required;"
                            + " routes refer to receivers by name"));
  }

  @Test
  void aRouteInheritsUnsetFields() throws BadFileException {
    Routing routing =
        Routing.read(
            "am.yml",
            """
            route:
              receiver: a
              group_by: [job]
              group_wait: 10s
              routes: [{group_interval: 1m}]
            receivers: [{name: a}]
            """);

    Route child = routing.root().routes().get(0);
    assertThat(child.receiver()).isEqualTo("a");
    assertThat(child.grouping().labels()).containsExactly("job");
    assertThat(child.grouping().waitMillis()).isEqualTo(10_000);
    assertThat(child.grouping().intervalMillis()).isEqualTo(60_000);
    assertThat(child.grouping().repeatMillis()).isEqualTo(4 * 3_600_000);
  }
}
