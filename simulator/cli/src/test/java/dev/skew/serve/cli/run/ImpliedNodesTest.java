package dev.skew.serve.cli.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.Simulation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ImpliedNodesTest {
  private static final String WEB = "{ role: service, service: web }";
  private static final String IMPLIED =
      ", { role: service, service: pay }, { role: service, service: mail }, { role: client }";
  private static final String USERS =
      "workloads: [{ name: users, target: services, open: { rate: 5/s } }]\n";
  private static final String PODS =
      """
      kubernetes:
        objects:
          - kind: Deployment
            metadata: { name: web }
            spec: { template: { spec: { containers: [{ name: web, image: "web:v2.1.0" }] } } }
      """;

  private static String text(String nodes, String rest) {
    return """
        name: a
        duration: 5s
        topology: { regions: [eu, us, asia], nodes: [%s] }
        services:
          graph:
            - { name: web, endpoints: [{ name: GET /, calls: [mail, pay] }] }
            - { name: pay, external: {} }
            - { name: mail, external: {} }
        """
            .formatted(nodes)
        + rest;
  }

  private static Scenario read(String nodes, String rest) throws ScenarioException {
    return ScenarioReader.read("a.yaml", text(nodes, rest));
  }

  private static List<String> nodes(Scenario scenario) {
    return scenario.topology().nodes().stream()
        .map(node -> node.id().name() + " " + node.region().name())
        .toList();
  }

  private static String hash(Scenario scenario) {
    return new Simulation()
        .run(RunRequest.of(scenario, 1), RunListener.NONE)
        .traceHash()
        .toString();
  }

  @Test
  void runEqualsThatWithTheNodesWrittenLast() throws ScenarioException {
    String rest = USERS + "timeline: [{ at: 2s, fault: 'chaos node crash --nodes pay-0' }]";
    assertThat(hash(read(WEB, rest))).isEqualTo(hash(read(WEB + IMPLIED, rest)));
  }

  @Test
  void podsNeedOnlyTheirMachines() throws ScenarioException {
    String machines = "{ role: kubernetes }";
    assertThat(hash(read(machines, USERS + PODS)))
        .isEqualTo(hash(read(machines + IMPLIED, USERS + PODS)));
  }

  @Test
  void writtenNodesKeepTheirPlaces() throws ScenarioException {
    assertThat(
            nodes(
                read(
                    "{ role: client }, { role: service, service: mail, count: 2 }, " + WEB, USERS)))
        .containsExactly("client-0 eu", "mail-0 eu", "mail-1 us", "web-0 eu", "pay-0 eu");
  }

  @Test
  void regionOfAWorkloadGetsAClient() throws ScenarioException {
    assertThat(nodes(read(WEB, USERS.replace("open:", "region: asia, open:"))))
        .endsWith("mail-0 eu", "client-0 eu", "client-1 asia");
  }

  @Test
  void nothingIsAddedWithoutWorkloadsOrInstances() throws ScenarioException {
    assertThat(nodes(read("{ role: etcd }", ""))).containsExactly("etcd-0 eu");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void earlierModelsGetAClientToo(int model) throws ScenarioException {
    String text =
        "name: a\nduration: 5s\ntopology: { nodes: [{ role: etcd }] }\n"
            + USERS.replace("services", "consensus, mix: { write: 1 }");
    assertThat(nodes(ScenarioReader.read("a.yaml", text, Model.of(model))))
        .containsExactly("etcd-0 local", "client-0 local");
  }

  @Test
  void workloadsCanUseTheTopologyOfABase(@TempDir Path directory)
      throws IOException, ScenarioException {
    Files.writeString(directory.resolve("system.yaml"), text(WEB, ""));
    Path file = Files.writeString(directory.resolve("b.yaml"), "base: system.yaml\n" + USERS);
    assertThat(ScenarioReader.read(file).topology())
        .isEqualTo(read(WEB + IMPLIED, USERS).topology());
  }

  @Test
  void addedNodesCountTowardTheLimit() {
    assertThatThrownBy(() -> read("{ role: service, service: web, count: 1998 }", USERS))
        .hasMessageContaining("has 2001 nodes");
  }

  @Test
  void externalServiceCannotHaveTheNameOfTheAddedClient() {
    assertThatThrownBy(
            () -> ScenarioReader.read("a.yaml", text(WEB, USERS).replace("pay", "client")))
        .isInstanceOf(ScenarioException.class);
  }
}
