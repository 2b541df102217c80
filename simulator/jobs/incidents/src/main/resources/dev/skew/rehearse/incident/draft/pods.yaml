kubernetes:
  objects:
    - kind: Deployment
      metadata: { name: "FRONT" }
      spec:
        replicas: 2
        strategy: { type: Recreate }
        template: { spec: { containers: [{ resources: { limits: { memory: 512Mi } } }] } }
