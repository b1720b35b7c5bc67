apiVersion: apps/v1
kind: StatefulSet
metadata: {name: outbox-relay}
spec:
  serviceName: outbox-relay-pods
  podManagementPolicy: Parallel
  selector:
    matchLabels: {app.kubernetes.io/name: outbox-relay}
  template:
    metadata:
      labels: {app.kubernetes.io/name: outbox-relay}
    spec:
      containers:
        - name: main
          image: highwater/outbox-relay
          args: []
          env:
            - {name: HIGHWATER_HEAP, value: "256m"}
            - {name: HIGHWATER_DATA, value: "/data"}
            - {name: HIGHWATER_RELAY_DATA_DIRECTORY, value: "/data"}
            - {name: HIGHWATER_SERVICES_FILE, value: "/list/services.yml"}
          # No limit for the processor: a start takes many times what a running service does.
          resources:
            requests: {cpu: 50m, memory: 416Mi}
            limits: {memory: 512Mi}
          volumeMounts: [{name: data, mountPath: /data}, {name: list, mountPath: /list, readOnly: true}]
      volumes:
        - {name: secrets, secret: {secretName: outbox-relay}}
        - {name: list, configMap: {name: service-list}}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 1Gi}
---
apiVersion: v1
kind: Service
metadata: {name: outbox-relay}
spec:
  sessionAffinity: None
  selector: {app.kubernetes.io/name: outbox-relay}
  ports: [{name: http, port: 8080}]
---
apiVersion: v1
kind: Service
metadata: {name: outbox-relay-pods}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app.kubernetes.io/name: outbox-relay}
  ports: [{name: http, port: 8080}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: outbox-relay}
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: {app.kubernetes.io/name: outbox-relay}
