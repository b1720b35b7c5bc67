# Leaves out PostgreSQL. Run ../../base/postgres/init.sql on your server, and put the password of each of its roles into
# the Secret `postgres-logins`. Each service gets only its own.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
  - target: {labelSelector: app.kubernetes.io/component=postgres}
    patch: |
      $patch: delete
      kind: any
      metadata: {name: any}
  - target: {kind: Deployment, name: runner}
    patch: |
      - {op: add, path: /spec/template/spec/initContainers/0/command/-, value: --external=POSTGRES}
  - target: {kind: Deployment, name: order-service}
    patch: |
      - op: add
        path: /spec/template/spec/containers/0/env/-
        value: {name: SPRING_DATASOURCE_PASSWORD, valueFrom: {secretKeyRef: {name: postgres-logins, key: "orders"}}}
  - target: {kind: Deployment, name: inventory-service}
    patch: |
      - op: add
        path: /spec/template/spec/containers/0/env/-
        value: {name: SPRING_DATASOURCE_PASSWORD, valueFrom: {secretKeyRef: {name: postgres-logins, key: "inventory"}}}
  - target: {kind: Deployment, name: payment-service}
    patch: |
      - op: add
        path: /spec/template/spec/containers/0/env/-
        value: {name: SPRING_DATASOURCE_PASSWORD, valueFrom: {secretKeyRef: {name: postgres-logins, key: "payments"}}}
  - target: {kind: Deployment, name: saga-orchestrator}
    patch: |
      - op: add
        path: /spec/template/spec/containers/0/env/-
        value: {name: SPRING_DATASOURCE_PASSWORD, valueFrom: {secretKeyRef: {name: postgres-logins, key: "sagas"}}}
  - target: {kind: Deployment, name: notification-service}
    patch: |
      - op: add
        path: /spec/template/spec/containers/0/env/-
        value: {name: SPRING_DATASOURCE_PASSWORD, valueFrom: {secretKeyRef: {name: postgres-logins, key: "notifications"}}}
  - target: {kind: StatefulSet, name: outbox-relay}
    patch: |
      - op: add
        path: /spec/template/spec/containers/0/env/-
        value: {name: HIGHWATER_RELAY_PASSWORD, valueFrom: {secretKeyRef: {name: postgres-logins, key: "relay"}}}
  - target: {kind: Deployment, name: notification-dead-letter-worker}
    patch: |
      - op: add
        path: /spec/template/spec/containers/0/env/-
        value: {name: SPRING_DATASOURCE_PASSWORD, valueFrom: {secretKeyRef: {name: postgres-logins, key: "notifications"}}}
