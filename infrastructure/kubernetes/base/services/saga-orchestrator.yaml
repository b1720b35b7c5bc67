apiVersion: apps/v1
kind: Deployment
metadata: {name: saga-orchestrator}
spec:
  selector:
    matchLabels: {app.kubernetes.io/name: saga-orchestrator}
  template:
    metadata:
      labels: {app.kubernetes.io/name: saga-orchestrator}
    spec:
      containers:
        - name: main
          image: highwater/saga-orchestrator
          args: []
          env:
            - {name: HIGHWATER_HEAP, value: "112m"}
          # No limit for the processor: a start takes many times what a running service does.
          resources:
            requests: {cpu: 50m, memory: 272Mi}
            limits: {memory: 512Mi}
          volumeMounts: []
      volumes:
        - {name: secrets, secret: {secretName: saga-orchestrator}}
---
apiVersion: v1
kind: Service
metadata: {name: saga-orchestrator}
spec:
  sessionAffinity: None
  selector: {app.kubernetes.io/name: saga-orchestrator}
  ports: [{name: http, port: 8080}]
---
apiVersion: v1
kind: Service
metadata: {name: saga-orchestrator-pods}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app.kubernetes.io/name: saga-orchestrator}
  ports: [{name: http, port: 8080}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: saga-orchestrator}
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: {app.kubernetes.io/name: saga-orchestrator}
