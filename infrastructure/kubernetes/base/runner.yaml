# Makes the Secrets, the users and the databases at each start. Then it waits for commands:
#   kubectl -n highwater exec deploy/runner -- highwater token
apiVersion: apps/v1
kind: Deployment
metadata:
  name: runner
  labels: {app.kubernetes.io/component: runner}
spec:
  # Two at a time could each generate keys.
  strategy: {type: Recreate}
  selector:
    matchLabels: {app.kubernetes.io/name: runner}
  template:
    metadata:
      labels: {app.kubernetes.io/name: runner}
      annotations: {kubectl.kubernetes.io/default-container: main}
    spec:
      serviceAccountName: runner
      terminationGracePeriodSeconds: 1
      initContainers:
        - name: secure
          image: highwater/runner
          imagePullPolicy: Never
          command: [highwater, secure-kubernetes]
          env:
            - {name: HIGHWATER_SERVICES_FILE, value: /list/services.yml}
          resources:
            requests: {cpu: 10m, memory: 64Mi}
            limits: {memory: 384Mi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
            - {name: secrets, mountPath: /secrets}
            - {name: list, mountPath: /list, readOnly: true}
            - {name: tmp, mountPath: /tmp}
            - {name: account, mountPath: /var/run/secrets/kubernetes.io/serviceaccount, readOnly: true}
      containers:
        - name: main
          image: highwater/runner
          imagePullPolicy: Never
          command: [sleep, infinity]
          envFrom:
            - configMapRef: {name: settings}
          env:
            - {name: HIGHWATER_KAFKA_PROPERTIES_FILE, value: /secrets/admin.properties}
            - {name: HIGHWATER_SERVICES_FILE, value: /list/services.yml}
          resources:
            requests: {cpu: 10m, memory: 64Mi}
            limits: {memory: 384Mi}
          volumeMounts:
            - {name: secrets, mountPath: /secrets, readOnly: true}
            - {name: list, mountPath: /list, readOnly: true}
      volumes:
        - {name: list, configMap: {name: service-list}}
        - {name: secrets, emptyDir: {medium: Memory}}
        - {name: tmp, emptyDir: {}}
        # By hand, so that only the init container has the token.
        - name: account
          projected:
            sources:
              - serviceAccountToken: {path: token}
              - configMap: {name: kube-root-ca.crt}
              - downwardAPI:
                  items: [{path: namespace, fieldRef: {apiVersion: v1, fieldPath: metadata.namespace}}]
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: runner}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: runner}
rules:
  - apiGroups: [""]
    resources: [secrets]
    verbs: [get, create, patch]
    resourceNames:
      - keys
      - broker
      - postgres
      - redis
      - order-service
      - inventory-service
      - payment-service
      - saga-orchestrator
      - notification-service
      - outbox-relay
      - order-insights
      - notification-dead-letter-worker
      - console
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: runner}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: runner}
subjects:
  - {kind: ServiceAccount, name: runner}
