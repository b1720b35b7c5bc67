apiVersion: apps/v1
kind: StatefulSet
metadata: {name: broker}
spec:
  # The voters in broker.properties, and the Services in addresses.yaml, are for exactly these three.
  replicas: 3
  ordinals: {start: 1}
  serviceName: broker
  # No broker gets ready without a second one. An update replaces one at a time, if all are ready at its start.
  podManagementPolicy: Parallel
  # Time for the clients to connect again, before the next broker stops.
  minReadySeconds: 10
  selector:
    matchLabels: {app.kubernetes.io/name: broker}
  template:
    metadata:
      labels: {app.kubernetes.io/name: broker}
      annotations: {prometheus.io/scrape: "true", prometheus.io/port: "9404"}
    spec:
      # On SIGTERM a broker hands its leaders over while it still serves, and then flushes its logs.
      terminationGracePeriodSeconds: 60
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels: {app.kubernetes.io/name: broker}
            - weight: 100
              podAffinityTerm:
                topologyKey: topology.kubernetes.io/zone
                labelSelector:
                  matchLabels: {app.kubernetes.io/name: broker}
      containers:
        - name: main
          image: highwater/broker
          imagePullPolicy: Never
          args:
            - /etc/highwater/broker.properties
            - --override
            - node.id=$(NODE_ID)
            - --override
            - advertised.listeners=CONTAINERS://broker-$(NODE_ID).$(NAMESPACE).svc:9092
          env:
            - {name: HIGHWATER_HEAP, value: 128m}
            - name: NODE_ID
              valueFrom:
                fieldRef: {fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']"}
            - name: NAMESPACE
              valueFrom:
                fieldRef: {fieldPath: metadata.namespace}
          ports:
            - {name: kafka, containerPort: 9092}
            - {name: http, containerPort: 9404}
          # The port opens when the broker has found a quorum and recovered its logs. It gets an hour for that.
          startupProbe:
            httpGet: {port: http, path: /live}
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 1800
          livenessProbe:
            httpGet: {port: http, path: /live}
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet: {port: http, path: /ready}
            periodSeconds: 3
            timeoutSeconds: 5
            failureThreshold: 2
          # Twice what it uses. On a busy node the request is its share, and all services wait for the brokers.
          resources:
            requests: {cpu: 200m, memory: 192Mi}
            limits: {memory: 384Mi}
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: settings, mountPath: /etc/highwater, readOnly: true}
            - {name: secrets, mountPath: /secrets/broker, readOnly: true}
      volumes:
        # In memory, because the entry point joins settings and passwords there.
        - {name: tmp, emptyDir: {medium: Memory}}
        - {name: settings, configMap: {name: broker-settings}}
        - name: secrets
          secret:
            secretName: broker
            items:
              - {key: broker.properties, path: broker.properties}
              - {key: broker.pem, path: broker.pem}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 10Gi}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: broker}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app.kubernetes.io/name: broker}
