# The kinds of action items. The first of a kind's `edits` that fits the scenario is merged into it.
# In a list, a map with `where` is merged into each matching element, and fits only if there is one;
# another map is appended. The texts in `where` are regular expressions, and ${old} is the text
# that is replaced. The last edit of a kind must fit every scenario.
- form: pool SERVICE[:DEPENDENCY]=SIZE
  pattern: 'pool [\w.-]+(:[\w.-]+)?=[1-9]\d{0,5}'
  suggestion: pool ${service}=50
  edits: |
    - timeline: [{ at: 0s, benign: true, fault: "chaos service pool --edge ${edge} --size ${value}" }]

- form: timeout SERVICE[:DEPENDENCY]=DURATION
  pattern: 'timeout [\w.-]+(:[\w.-]+)?=\d[\w.]*'
  suggestion: timeout ${service}=500ms
  edits: |
    - timeline: [{ at: 0s, benign: true, fault: "chaos service timeout --edge ${edge} --to ${value}" }]

- form: replicas SERVICE=COUNT
  pattern: 'replicas [\w.-]+=[1-9]\d{0,3}'
  suggestion: replicas ${service}=4
  edits: |
    - kubernetes:
        objects:
          - where: { kind: Deployment|StatefulSet, metadata: { name: "${service}" } }
            spec: { replicas: ${value} }
    - topology: { nodes: [{ where: { service: "${service}" }, count: ${value} }] }
    - refusal: the scenario has no service ${service}

- form: probe SERVICE=PATH
  pattern: 'probe [\w.-]+=/[\w./-]*'
  suggestion: probe ${service}=/health
  edits: |
    - services: &service
        graph: [{ where: { name: "${service}" }, health: { path: "${value}", calls: [${dependencies}] } }]
      kubernetes:
        objects:
          - where: &workload { kind: Deployment|StatefulSet, metadata: { name: "${service}" } }
            spec:
              template:
                spec:
                  containers:
                    - where: {}
                      readinessProbe: &probe { httpGet: { path: "${value}", port: 8080 } }
                      livenessProbe: *probe
    - services: *service
      kubernetes:
        objects:
          - where: *workload
            spec: { template: { spec: { containers: [{ readinessProbe: *probe, livenessProbe: *probe }] } } }
    - services:
        graph:
          - { where: { name: "${service}" }, health: { path: "${value}", calls: [${dependencies}] } }
          - where: { ingress: { routes: { to: "${service}" } } }
    - refusal: nothing probes ${service}; it must run in pods or behind an ingress

- form: canary SERVICE
  pattern: 'canary [\w.-]+'
  suggestion: canary ${service}
  edits: |
    - timeline:
        - where: &change
            fault: 'chaos service (configure|release(?=.* --(fail|slow|leak|calls|wrong)))(?!.*--canary).* --service ${service}( .*)?'
      # The rollout stops at one extra pod, which is ready but does not count as available for a week.
      kubernetes:
        objects:
          - where: { kind: Deployment, metadata: { name: "${service}" } }
            spec:
              strategy: { type: RollingUpdate, rollingUpdate: { maxSurge: 1, maxUnavailable: 0 } }
              minReadySeconds: 604800
              progressDeadlineSeconds: 605400
    - kubernetes: { objects: [{ where: { kind: StatefulSet, metadata: { name: "${service}" } } }] }
      refusal: ${service} is a StatefulSet, which cannot start an extra pod
    - timeline: [{ where: *change, fault: "${old} --canary 1" }]
    - refusal: the incident has no bad release or setting that reaches all of ${service}

- form: postgres PARAMETER=VALUE
  pattern: 'postgres [a-z_]+=[\w.]+'
  suggestion: postgres lock_timeout=5s
  edits: |
    - topology: { nodes: [{ where: { role: postgres } }] }
      postgres: { parameters: { "${parameter}": "${value}" } }
    - refusal: the scenario has no PostgreSQL

- form: alert EXPRESSION [for DURATION]
  pattern: 'alert .+'
  suggestion: alert probe_success == 0 for 1m
  edits: '[{}]'

- form: chaos COMMAND
  pattern: 'chaos .+'
  edits: |
    - timeline: [{ at: 0s, benign: true, fault: ${item} }]
