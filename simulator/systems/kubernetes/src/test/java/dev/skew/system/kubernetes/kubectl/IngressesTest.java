package dev.skew.system.kubernetes.kubectl;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.shell.Terminal;
import org.junit.jupiter.api.Test;

class IngressesTest {

  @Test
  void anIngressOnMachinesIsInTheNamespaceOfItsPods() {
    String shop =
        """
        topology: { nodes: [{ role: kubernetes }, { role: service, service: front }] }
        services:
          graph:
            - { name: front, ingress: { host: shop.example.com, routes: [{ path: /, to: web }] } }
            - { name: web }
        kubernetes:
          namespace: shop
          objects: [{ kind: Deployment, metadata: { name: web }, spec: { replicas: 1 } }]
        """;
    try (Terminal terminal = new Terminal(shop)) {
      assertThat(terminal.text("kubectl get ingress -A"))
          .containsPattern("shop +front +<none> +shop.example.com ");
      assertThat(terminal.text("kubectl describe ingress front")).contains("web:");
    }
  }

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
      assertThat(terminal.text("kubectl describe ingress").replaceAll("10\\.244[\\d.]+", "IP"))
          .isEqualTo(
              """
              Name:             front
              Labels:           <none>
              Namespace:        default
              Address:          203.0.113.10
              Ingress Class:    <none>
              Default backend:  <default>
              TLS:
                SNI routes shop.example.com
              Rules:
                Host              Path  Backends
                ----              ----  --------
                shop.example.com \s
                                  /   web:80 (IP:8080)
              Annotations:        <none>
              Events:             <none>
              """);
      assertThat(terminal.text("kubectl scale deploy/web --replicas 0; kubectl describe ing"))
          .contains("web:80 ()");
      assertThat(terminal.text("kubectl delete svc web; kubectl describe ing"))
          .contains("web:80 (<error: services \"web\" not found>)");
    }
  }
}
