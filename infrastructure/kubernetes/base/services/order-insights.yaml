apiVersion: apps/v1
kind: StatefulSet
metadata: {name: order-insights}
spec:
  serviceName: order-insights-pods
  podManagementPolicy: Parallel
  selector:
    matchLabels: {app.kubernetes.io/name: order-insights}
  template:
    metadata:
      labels: {app.kubernetes.io/name: order-insights}
    spec:
      containers:
        - name: main
          image: highwater/order-insights
          args: []
          env:
            - {name: HIGHWATER_HEAP, value: "128m"}
            - {name: HIGHWATER_DATA, value: "/data"}
            - {name: HIGHWATER_INSIGHTS_STATE_DIRECTORY, value: /data}
            - {name: HIGHWATER_INSIGHTS_ADVERTISED_HOST, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
          # No limit for the processor: a start takes many times what a running service does.
          resources:
            requests: {cpu: 50m, memory: 288Mi}
            limits: {memory: 512Mi}
          volumeMounts: [{name: data, mountPath: /data}]
      volumes:
        - {name: secrets, secret: {secretName: order-insights}}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 5Gi}
---
apiVersion: v1
kind: Service
metadata: {name: order-insights}
spec:
  sessionAffinity: None
  selector: {app.kubernetes.io/name: order-insights}
  ports: [{name: http, port: 8080}]
---
apiVersion: v1
kind: Service
metadata: {name: order-insights-pods}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app.kubernetes.io/name: order-insights}
  ports: [{name: http, port: 8080}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: order-insights}
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: {app.kubernetes.io/name: order-insights}
