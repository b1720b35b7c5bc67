apiVersion: apps/v1
kind: @kind@
metadata: {name: @service@}
spec:
@stateful@  selector:
    matchLabels: {app.kubernetes.io/name: @service@}
  template:
    metadata:
      labels: {app.kubernetes.io/name: @service@}
    spec:
      containers:
        - name: main
          image: @image@
          args: [@arguments@]
          env:
@variables@          # No limit for the processor: a start takes many times what a running service does.
          resources:
            requests: {cpu: 50m, memory: @request@Mi}
            limits: {memory: @limit@Mi}
          volumeMounts: [@mounts@]
      volumes:
@volumes@@claims@---
apiVersion: v1
kind: Service
metadata: {name: @service@}
spec:
  sessionAffinity: @affinity@
  selector: {app.kubernetes.io/name: @service@}
  ports: [{name: http, port: 8080}]
---
apiVersion: v1
kind: Service
metadata: {name: @service@-pods}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app.kubernetes.io/name: @service@}
  ports: [{name: http, port: 8080}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: @service@}
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: {app.kubernetes.io/name: @service@}
