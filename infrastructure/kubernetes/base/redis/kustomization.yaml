apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [redis.yaml]
configMapGenerator:
  - name: redis-settings
    files: [redis.conf]
labels:
  - pairs: {app.kubernetes.io/component: redis}
    includeTemplates: true
