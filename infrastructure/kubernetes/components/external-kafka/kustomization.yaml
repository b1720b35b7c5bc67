# Leaves out the brokers. The Secret `kafka-login` has the HIGHWATER_KAFKA_* variables for your cluster, and may be empty.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
  - target: {labelSelector: app.kubernetes.io/component=broker}
    patch: |
      $patch: delete
      kind: any
      metadata: {name: any}
  - target: {kind: Deployment, name: runner}
    patch: |
      - {op: add, path: /spec/template/spec/initContainers/0/command/-, value: --external=KAFKA}
  - patch: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: runner}
      spec:
        template:
          spec:
            containers:
              - name: main
                env: [{name: HIGHWATER_KAFKA_PROPERTIES_FILE, $patch: delete}]
  - target: {kind: Deployment|StatefulSet, labelSelector: "app.kubernetes.io/component in (service, runner)"}
    patch: |
      - {op: add, path: /spec/template/spec/containers/0/envFrom/-, value: {secretRef: {name: kafka-login}}}
