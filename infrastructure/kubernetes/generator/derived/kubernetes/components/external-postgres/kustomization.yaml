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
@logins@