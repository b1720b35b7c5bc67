apiVersion: apps/v1
kind: Deployment
metadata: {name: inventory-service}
spec:
  selector:
    matchLabels: {app.kubernetes.io/name: inventory-service}
  template:
    metadata:
      labels: {app.kubernetes.io/name: inventory-service}
    spec:
      containers:
        - name: main
          image: highwater/inventory-service
          args: []
          env:
            - {name: HIGHWATER_HEAP, value: "96m"}
          # No limit for the processor: a start takes many times what a running service does.
          resources:
            requests: {cpu: 50m, memory: 256Mi}
            limits: {memory: 512Mi}
          volumeMounts: []
      volumes:
        - {name: secrets, secret: {secretName: inventory-service}}
---
apiVersion: v1
kind: Service
metadata: {name: inventory-service}
spec:
  sessionAffinity: None
  selector: {app.kubernetes.io/name: inventory-service}
  ports: [{name: http, port: 8080}]
---
apiVersion: v1
kind: Service
metadata: {name: inventory-service-pods}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app.kubernetes.io/name: inventory-service}
  ports: [{name: http, port: 8080}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: inventory-service}
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: {app.kubernetes.io/name: inventory-service}
