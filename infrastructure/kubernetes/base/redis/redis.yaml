# A cache: it keeps nothing over a restart.
apiVersion: apps/v1
kind: Deployment
metadata: {name: redis}
spec:
  # Two at a time would each miss the changes that the other is told.
  strategy: {type: Recreate}
  selector:
    matchLabels: {app.kubernetes.io/name: redis}
  template:
    metadata:
      labels: {app.kubernetes.io/name: redis}
    spec:
      securityContext: {runAsUser: 10001, runAsGroup: 10001}
      containers:
        - name: main
          image: redis:8
          command: [redis-server, /usr/local/etc/redis/redis.conf, --loglevel, warning, --include, /secrets/password.conf]
          workingDir: /tmp
          ports:
            - {name: redis, containerPort: 6379}
          readinessProbe:
            tcpSocket: {port: redis}
          resources:
            requests: {cpu: 10m, memory: 48Mi}
            limits: {memory: 96Mi}
          volumeMounts:
            - {name: settings, mountPath: /usr/local/etc/redis, readOnly: true}
            - {name: secrets, mountPath: /secrets, readOnly: true}
      volumes:
        - {name: tmp, emptyDir: {}}
        - {name: settings, configMap: {name: redis-settings}}
        - name: secrets
          secret:
            secretName: redis
            items: [{key: password.conf, path: password.conf}]
---
apiVersion: v1
kind: Service
metadata: {name: redis}
spec:
  selector: {app.kubernetes.io/name: redis}
  ports: [{name: redis, port: 6379}]
