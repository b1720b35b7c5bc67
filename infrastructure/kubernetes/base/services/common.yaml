# A patch for every service.
apiVersion: apps/v1
kind: Deployment
metadata: {name: any}
spec:
  replicas: 2
  template:
    spec:
      # The pause before SIGTERM, and 30 s for the requests and messages in progress.
      terminationGracePeriodSeconds: 35
      containers:
        - name: main
          # Whatever a registry has under this name is not ours. See ../../components/registry.
          imagePullPolicy: Never
          envFrom:
            - configMapRef: {name: settings}
          env:
            - {name: SPRING_CONFIG_ADDITIONALLOCATION, value: "file:/secrets/service/"}
          ports:
            - {name: http, containerPort: 8080}
          # Ten minutes, for all JVMs starting together on two cores.
          startupProbe:
            httpGet: {port: http, path: /actuator/health/liveness}
            periodSeconds: 3
            timeoutSeconds: 5
            failureThreshold: 200
          livenessProbe:
            httpGet: {port: http, path: /actuator/health/liveness}
            timeoutSeconds: 10
            failureThreshold: 6
          readinessProbe:
            httpGet: {port: http, path: /actuator/health/readiness}
            periodSeconds: 5
            timeoutSeconds: 5
            failureThreshold: 4
          # Requests still arrive until every node has heard that the pod is going.
          lifecycle:
            preStop:
              sleep: {seconds: 5}
          volumeMounts:
            - {name: secrets, mountPath: /secrets/service, readOnly: true}
      volumes:
        - {name: tmp, emptyDir: {}}
        # With the key named, a pod does not start without it.
        - name: secrets
          secret:
            items: [{key: application.properties, path: application.properties}]
