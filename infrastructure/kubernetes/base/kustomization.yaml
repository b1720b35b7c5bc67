# The secured platform with its own brokers and PostgreSQL. './highwater new deployment' writes this folder from
# services.yml, so your changes belong in ../overlays.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: "highwater"
resources:
  - namespace.yaml
  - runner.yaml
  - broker
  - postgres
  - redis
  - services
configMapGenerator:
  # The environment of all services, and of the runner.
  - name: settings
    literals:
      - HIGHWATER_BOOTSTRAP_SERVERS=broker-1:9092,broker-2:9092,broker-3:9092
      - HIGHWATER_POSTGRES_HOST=postgres
      - HIGHWATER_POSTGRES_PORT=5432
      - HIGHWATER_REDIS_HOST=redis
      - HIGHWATER_REDIS_PORT=6379
      - HIGHWATER_COMPILER=quick
      - HIGHWATER_LOG_FORMAT=short
  # For the runner, the relay and the console.
  - name: service-list
    files: [services.yml]
labels:
  - pairs: {app.kubernetes.io/part-of: "highwater"}
    includeTemplates: true
patches:
  - path: confined.yaml
    target: {kind: Deployment|StatefulSet}
