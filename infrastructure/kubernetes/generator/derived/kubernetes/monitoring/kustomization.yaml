# Prometheus with the platform's alerts, and Grafana with its dashboards. Apply this folder after the platform.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: "@platform@"
resources: [servers.yaml, ../../prometheus, ../../grafana]
configMapGenerator:
  - name: prometheus-settings
    files: [prometheus.yml]
labels:
  - pairs: {app.kubernetes.io/part-of: "@platform@", app.kubernetes.io/component: monitoring}
    includeTemplates: true
