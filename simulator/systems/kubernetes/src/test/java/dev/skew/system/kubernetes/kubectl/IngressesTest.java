package dev.skew.system.kubernetes.kubectl;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.shell.Terminal;
import org.junit.jupiter.api.Test;

class IngressesTest {

  @Test
  void anIngressInPodsIsAReadOnlyObject() {
    String shop =
        """
        topology: { nodes: [{ role: kubernetes }] }
        services:
          graph:
            - name: front
              ingress: { host: shop.example.com, certificateExpiresIn: 60d, routes: [{ path: /, to: web }] }
            - { name: web }
        kubernetes:
          objects:
            - { kind: Deployment, metadata: { name: front }, spec: { template: { spec: { containers: [{}] } } } }
            - { kind: Deployment, metadata: { name: web }, spec: { template: { spec: { containers: [{}] } } } }
        """;
    try (Terminal terminal = new Terminal(shop)) {
      assertThat(terminal.text("kubectl get ingress"))
          .containsPattern("front +<none> +shop.example.com +203.0.113.10 +80, 443 ");
      assertThat(
              terminal.text(
                  "kubectl get $(kubectl get ing -o name) -o jsonpath={.spec.rules[0].http.paths[0].backend.service.name}"))
          .isEqualToIgnoringNewLines("web");
      assertThat(terminal.effect(terminal.type("kubectl delete ingresses front")))
          .isEqualTo("refused");
    }
  }
}
