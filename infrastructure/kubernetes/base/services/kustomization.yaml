# Each file has what is special about one service; common.yaml has the rest. Clients call the Service NAME. The console
# finds the single instances by NAME-pods.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - order-service.yaml
  - inventory-service.yaml
  - payment-service.yaml
  - saga-orchestrator.yaml
  - notification-service.yaml
  - outbox-relay.yaml
  - order-insights.yaml
  - notification-dead-letter-worker.yaml
  - console.yaml
labels:
  - pairs: {app.kubernetes.io/component: service}
    includeTemplates: true
patches:
  - path: common.yaml
    target: {kind: Deployment|StatefulSet}
  # A relay is of use only when it streams or stands by. Until then, an update must not stop the other one.
  - target: {kind: StatefulSet, name: outbox-relay}
    patch: |
      - {op: replace, path: /spec/template/spec/containers/0/readinessProbe/httpGet/path, value: /actuator/health}
