package dev.skew.serve.http.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.serve.cli.connect.Forwarder;
import dev.skew.serve.cli.connect.LoopbackCertificate;
import dev.skew.serve.cli.server.RemoteSandbox;
import dev.skew.serve.http.RunningServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** k9s, stern and the tools of AI agents, against a sandbox that runs in real time. */
@Tag("soak")
class RealClientsIT {

  /** Repeats a command for up to two minutes, until it succeeds. */
  private static final String EVENTUALLY =
      "eventually() { for _ in $(seq 240); do \"$@\" && return; sleep 0.5; done; echo \"never: $*\" >&2; return 1; }";

  private RunningServer server;
  private ClientShell shell;
  private String sandbox;

  @BeforeEach
  void start(@TempDir Path directory) throws Exception {
    ClientShell.require("kubectl");
    server = new RunningServer(directory, "");
    sandbox =
        "/api/sandboxes/"
            + server
                .post("/api/sandboxes", "{\"scenario\": \"kubernetes/shop-on-kubernetes\"}")
                .get("id")
                .asText();
    shell = ClientShell.open(directory.resolve("home"), server.uri(sandbox), "shop");
    shell.run(EVENTUALLY);
    server.runTo(sandbox, 15, "");
    server.post(sandbox + "/clock", "{\"speed\": 1}");
  }

  @AfterEach
  void stop() {
    if (server != null) {
      server.close();
    }
  }

  private String succeed(String command) throws IOException, InterruptedException {
    ShellAnswer answer = shell.run("set -eo pipefail\n" + command);
    assertThat(answer.exitCode()).as("%s%n%s", command, answer.text()).isZero();
    return answer.out();
  }

  private List<String> commands() {
    return server.get(sandbox + "/commands").get("commands").findValuesAsText("command");
  }

  @Test
  void k9sListsPodsShowsLogsAndRestartsADeployment() throws Exception {
    ClientShell.require("k9s");
    succeed(
        """
        mkdir -p .config/k9s; echo 'k9s: { skipLatestRevCheck: true }' >.config/k9s/config.yaml
        term() { tmux -S "$HOME/tmux" "$@"; }
        shows() { term capture-pane -p >screen; grep -qE "$1" screen; }
        term new-session -d -x 200 -y 50 'k9s --splashless'
        """);
    try {
      succeed(
          "eventually shows 'web-[a-z0-9-]+ .* 1/1 +Running +0 +[0-9]+ .*kubernetes-[0-9]' || { cat screen; false; }");
      succeed(
          "term send-keys l; eventually shows 'GET /products.*trace_id=' || { cat screen; false; }");
      succeed(
          "term send-keys Escape; sleep 1; term send-keys :deploy Enter; eventually shows 'ingress +2/2' || { cat screen; false; }");
      succeed(
          "term send-keys r; eventually shows 'Restart deploy' || { cat screen; false; }; term send-keys Tab Enter");
      succeed(
          "restarted() { curl -s $SANDBOX/commands | grep -q restart; }; eventually restarted || { shows .; cat screen; false; }");
      succeed(
          "term send-keys :events Enter; eventually shows 'ScalingReplicaSet +deployment/ingress' || { cat screen; false; }");
    } finally {
      shell.run("term kill-server");
    }

    assertThat(commands()).containsExactly("chaos kube restart --object deployment/ingress");
  }

  @Test
  void sternFollowsARollout() throws Exception {
    ClientShell.require("stern");
    String log =
        succeed(
            """
            stern deployment/orders --color never >stern.log 2>&1 &
            stern=$!
            count() { [ "$(grep -c "^$1 " stern.log)" -ge "$2" ]; }
            served() { new=$(grep '^+ ' stern.log | tail -1 | cut -d' ' -f2); grep -q "^$new .*HTTP/1.1" stern.log; }
            eventually count + 2 && kubectl rollout restart deployment/orders && eventually count + 4 \\
              && eventually count - 2 && eventually served || failed=1
            kill $stern; cat stern.log; [ -z "$failed" ]
            """);

    assertThat(log.lines().filter(line -> line.startsWith("+ ")).distinct()).hasSize(4);
    assertThat(log).doesNotContain("failed to tail", "unexpected error");
  }

  /**
   * The forms of the commands in HolmesGPT's tool sets for Kubernetes, its metrics and its logs.
   */
  @Test
  void anAgentCanReadEveryKind() throws Exception {
    for (String kind :
        succeed("kubectl api-resources --verbs=list,watch -o name").lines().toList()) {
      succeed(
          "kubectl get -A --show-labels -o wide %1$s; kubectl get %1$s --all-namespaces -o json | jq -r '.items[].metadata.uid'"
              .formatted(kind));
      String name =
          succeed(
                  "kubectl get %s -n shop -o jsonpath='{.items[*].metadata.name}' | cut -d' ' -f1"
                      .formatted(kind))
              .strip();
      if (!name.isEmpty()) {
        String object = kind + "/" + name + " -n shop";
        for (String command : List.of("describe", "get --show-labels -o wide", "get -o yaml")) {
          assertThat(succeed("kubectl " + command + " " + object)).as(command).contains(name);
        }
        succeed("kubectl events --for " + object);
      }
    }
    String pod = succeed("kubectl get pods -l app=web -o name | sed -n 1p").strip();

    assertThat(succeed("eventually kubectl top pods -A; kubectl top nodes"))
        .contains("web-", "kubernetes-0");
    assertThat(
            succeed(
                "kubectl logs %s -n shop --all-containers=true --timestamps=true --prefix=true"
                    .formatted(pod)))
        .containsPattern("\\[" + pod + "/web] \\d{4}-\\S+Z .*GET /products");
    assertThat(shell.run("kubectl logs %s -c web --previous".formatted(pod)).err())
        .contains("(BadRequest): previous terminated container \"web\"");
    assertThat(commands()).isEmpty();
  }

  @Test
  void kubectlRunsACommandInAPodThroughTheForwarder() throws Exception {
    LoopbackCertificate certificate = LoopbackCertificate.create();
    Files.writeString(shell.home().resolve("ca.pem"), certificate.pem());
    RemoteSandbox remote = new RemoteSandbox(server.uri("/"), "", sandbox, text -> {});
    try (Forwarder forwarder = new Forwarder(remote, certificate)) {
      String exec =
          "timeout 60 kubectl --server=%s --token=%s --certificate-authority=ca.pem exec deploy/web "
              .formatted(forwarder.clusterUrl(), forwarder.token());

      assertThat(succeed(exec + "-- hostname")).startsWith("web-");
      assertThat(succeed(exec + "-- date -d @0 '+%Y; $HOME \"a\"'"))
          .isEqualTo("1970; $HOME \"a\"\n");
      assertThat(
              succeed(
                  "script -qec '"
                      + exec.replace("timeout", "timeout --foreground")
                      + "-it -- printenv HOME' /dev/null"))
          .contains("/root");
      assertThat(shell.run(exec + "-- sh -c 'exit 7'").exitCode()).isEqualTo(7);
      assertThat(shell.run(exec + "-- top").err()).contains("executable file not found");
      assertThat(shell.run("echo text | " + exec + "-i -- cat").err()).contains("remove -i");
    }
  }

  @Test
  void kubectlExplainsEveryKind() throws Exception {
    assertThat(succeed("kubectl explain deployment.spec.strategy"))
        .contains("FIELD: strategy <DeploymentStrategy>", "How old pods are replaced", "Recreate");
    assertThat(succeed("kubectl explain pods --recursive"))
        .contains("containers\t<[]Container>", "limits\t<map[string]Quantity>");
    for (String kind :
        succeed("kubectl api-resources --verbs=watch -o name | cut -d. -f1").lines().toList()) {
      assertThat(succeed("kubectl explain " + kind)).contains("metadata\t<ObjectMeta>");
    }
  }

  @Test
  void kubectlShowsTheAgesOfTheShellAfterAFastForward() throws Exception {
    succeed("kubectl rollout restart deployment/orders");
    server.runTo(sandbox, 240, "");
    String line = "kubectl get pods -l app=orders";

    String own =
        server.post(sandbox + "/shell", "{\"line\": \"" + line + "\"}").get("out").asText();

    assertThat(succeed(line)).isEqualTo(own).containsPattern(" [23]m");
  }

  @Test
  void kubectlShowsTheReasonForARefusal() throws Exception {
    String pod = succeed("kubectl get pods -l app=web -o name | sed -n 1p").strip();

    for (String command :
        List.of("exec POD -- ls", "debug POD --image=busybox", "port-forward POD :80")) {
      assertThat(shell.run("kubectl " + command.replace("POD", pod)).err())
          .contains("Skew's Kubernetes API does not support");
    }
    assertThat(shell.run("kubectl autoscale deployment web --max=3 --cpu=50%").err())
        .contains("already exists");
  }

  @Test
  void theMcpServerListsGetsReadsLogsAndScales() throws Exception {
    ClientShell.require("kubernetes-mcp-server");
    String pod = succeed("kubectl get pods -l app=web -o jsonpath='{.items[0].metadata.name}'");
    String deployment = "'apiVersion': 'apps/v1', 'kind': 'Deployment', 'namespace': 'shop'";

    assertThat(callTool("pods_list", "")).contains(pod, "Running");
    assertThat(callTool("resources_list", deployment)).contains("orders", "ingress");
    assertThat(callTool("pods_get", "'name': '%s'".formatted(pod)))
        .contains("registry.example/web");
    assertThat(callTool("resources_get", deployment + ", 'name': 'orders'"))
        .contains("replicas: 2");
    assertThat(callTool("pods_log", "'name': '%s'".formatted(pod))).contains("GET /products");
    assertThat(callTool("resources_scale", deployment + ", 'name': 'orders', 'scale': 3"))
        .contains("replicas: 3");
    assertThat(commands())
        .containsExactly("chaos kube scale --object deployment/orders --replicas 3");
  }

  private String callTool(String tool, String arguments) throws Exception {
    String messages =
        """
        {'jsonrpc': '2.0', 'id': 1, 'method': 'initialize', 'params': {'protocolVersion': '2025-03-26', 'capabilities': {}, 'clientInfo': {'name': 'test', 'version': '1'}}}
        {'jsonrpc': '2.0', 'method': 'notifications/initialized'}
        {'jsonrpc': '2.0', 'id': 2, 'method': 'tools/call', 'params': {'name': '%s', 'arguments': {%s}}}"""
            .formatted(tool, arguments)
            .replace('\'', '"');
    JsonNode reply =
        RunningServer.json(
            succeed(
                """
                : >replies
                { echo '%s'; eventually grep -q '"id":2' replies; } | kubernetes-mcp-server >replies || true
                grep '"id":2' replies
                """
                    .formatted(messages)));
    assertThat(reply.at("/result/isError").asBoolean() || reply.has("error"))
        .as("%s", reply)
        .isFalse();
    return reply.at("/result/content/0/text").asText();
  }
}
