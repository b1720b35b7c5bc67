apiVersion: apps/v1
kind: Deployment
metadata: {name: order-service}
spec:
  selector:
    matchLabels: {app.kubernetes.io/name: order-service}
  template:
    metadata:
      labels: {app.kubernetes.io/name: order-service}
    spec:
      containers:
        - name: main
          image: highwater/order-service
          args: []
          env:
            - {name: HIGHWATER_HEAP, value: "192m"}
          # No limit for the processor: a start takes many times what a running service does.
          resources:
            requests: {cpu: 50m, memory: 352Mi}
            limits: {memory: 512Mi}
          volumeMounts: []
      volumes:
        - {name: secrets, secret: {secretName: order-service}}
---
apiVersion: v1
kind: Service
metadata: {name: order-service}
spec:
  sessionAffinity: None
  selector: {app.kubernetes.io/name: order-service}
  ports: [{name: http, port: 8080}]
---
apiVersion: v1
kind: Service
metadata: {name: order-service-pods}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app.kubernetes.io/name: order-service}
  ports: [{name: http, port: 8080}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: order-service}
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: {app.kubernetes.io/name: order-service}
