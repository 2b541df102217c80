package dev.skew.system.postgres;

/** One service with two pods and a connection pool in front of PostgreSQL. */
final class Store {

  private Store() {}

  /**
   * @param traffic the fields of the workload's {@code open}
   * @param postgres the section {@code postgres}
   * @param pool the setting {@code pool} of the edge, with a leading comma; or empty
   */
  static String scenario(String traffic, String postgres, String pool) {
    return """
        name: store
        duration: 30m
        topology:
          nodes: [{ role: kubernetes, count: 3 }, { role: postgres, count: 2 }, { role: client }]
        postgres: { %s }
        services:
          defaultEdge: { timeout: 2s, retry: { attempts: 0 } }
          graph:
            - { name: edge, ingress: { host: store.example.com, routes: [{ path: /, to: api }] } }
            - { name: api, endpoints: [{ name: POST /items, calls: [postgres] }] }
          edges:
            - { from: api, to: postgres %s }
        kubernetes:
          namespace: store
          objects:
            - { kind: Deployment, metadata: { name: edge }, spec: { replicas: 2, template: { spec: { containers: [{}] } } } }
            - kind: Deployment
              metadata: { name: api }
              spec:
                replicas: 2
                template:
                  spec:
                    containers:
                      - env: [{ name: DB_PASSWORD, valueFrom: { secretKeyRef: { name: database, key: password } } }]
            - { kind: Secret, metadata: { name: database }, stringData: { password: example-password } }
        workloads:
          - { name: users, target: services, start: 2s, open: { %s }, requests: { timeout: 10s } }
        """
        .formatted(postgres, pool, traffic);
  }
}
