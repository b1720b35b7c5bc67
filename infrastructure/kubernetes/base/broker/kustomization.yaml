apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [broker.yaml, addresses.yaml]
configMapGenerator:
  - name: broker-settings
    files: [broker.properties]
labels:
  - pairs: {app.kubernetes.io/component: broker}
    includeTemplates: true
