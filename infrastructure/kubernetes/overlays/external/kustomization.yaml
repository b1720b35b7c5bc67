# The platform on your own Apache Kafka and PostgreSQL. It needs their addresses below, and the Secrets that the two
# components name. To keep the bundled one of either, delete its component and its settings.
# This file is yours: './highwater new deployment' leaves it as it is.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: "highwater"
resources: [../../base]
components:
  - ../../components/external-kafka
  - ../../components/external-postgres
configMapGenerator:
  - name: settings
    behavior: merge
    literals:
      - HIGHWATER_BOOTSTRAP_SERVERS=kafka.example:9092
      - HIGHWATER_POSTGRES_HOST=postgres.example
      - HIGHWATER_POSTGRES_PORT=5432
