package dev.skew.incidents.analysis;

/** A shop in which a release leaks connections from 30s until its rollback. */
public final class LeakingShop {

  private static final String SHOP =
      """
      name: shop
      duration: 3m
      topology:
        nodes:
          - { role: service, service: ingress }
          - %s
          - { role: service, service: stock }
          - { role: client }
      services:
        graph:
          - { name: ingress, ingress: { routes: [{ path: /, to: web }] } }
          - { name: web }
          - { name: stock }
        edges: [{ from: web, to: stock, timeout: 5s, retry: { attempts: 0 }, pool: { size: 4, wait: 1s } }]
      workloads: [{ name: users, target: services, start: 5s, open: { rate: 4/s } }]
      timeline:
        - { at: 30s, fault: chaos service release --service web --version v2.2.0 --leak-connections 10%% }
        - { at: 170s, fault: chaos service rollback --service web }
      """;

  public static final String MACHINES = SHOP.formatted("{ role: service, service: web, count: 2 }");
  static final String PODS =
      SHOP.formatted("{ role: kubernetes, count: 2 }")
          + "kubernetes: { objects: [{ kind: Deployment, metadata: { name: web }, spec: { replicas: 2 } }] }";

  private LeakingShop() {}
}
