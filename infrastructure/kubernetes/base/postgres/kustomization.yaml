apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [postgres.yaml]
configMapGenerator:
  - name: postgres-settings
    files: [postgresql.conf]
labels:
  - pairs: {app.kubernetes.io/component: postgres}
    includeTemplates: true
