# The platform on your own Apache Kafka and PostgreSQL. It needs their addresses below, and the Secrets `kafka-login` and
# `postgres-logins`. Manual: ../../README.md
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: highwater
resources: [../../base]
configMapGenerator:
  - name: settings
    behavior: merge
    literals:
      - HIGHWATER_BOOTSTRAP_SERVERS=kafka.example:9092
      - HIGHWATER_POSTGRES_HOST=postgres.example
      - HIGHWATER_POSTGRES_PORT=5432
patches:
  - target: {labelSelector: "app.kubernetes.io/component in (broker, postgres)"}
    patch: |
      $patch: delete
      kind: any
      metadata: {name: any}
  - target: {kind: Deployment, name: runner}
    patch: |
      - {op: add, path: /spec/template/spec/initContainers/0/command/-, value: --external}
      - {op: remove, path: /spec/template/spec/containers/0/env}
  - target: {kind: Deployment|StatefulSet, labelSelector: "app.kubernetes.io/component in (service, runner)"}
    patch: |
      - {op: add, path: /spec/template/spec/containers/0/envFrom/-, value: {secretRef: {name: kafka-login}}}
  - path: postgres-logins.yaml
