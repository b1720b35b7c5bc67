# Pulls the platform's images from your registry. The overlay that uses this component names it in the ConfigMap `images`.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
  - target: {kind: Deployment|StatefulSet}
    patch: |
      - {op: add, path: /spec/template/spec/containers/0/imagePullPolicy, value: IfNotPresent}
  - target: {kind: Deployment, name: runner}
    patch: |
      - {op: add, path: /spec/template/spec/initContainers/0/imagePullPolicy, value: IfNotPresent}
replacements:
  - source: {kind: ConfigMap, name: images, fieldPath: data.tag}
    targets:
      - select: {group: apps, labelSelector: "app.kubernetes.io/component in (broker, service, runner)"}
        fieldPaths: [spec.template.spec.containers.0.image]
        options: {delimiter: ":", index: 1}
      - select: {kind: Deployment, name: runner}
        fieldPaths: [spec.template.spec.initContainers.0.image]
        options: {delimiter: ":", index: 1}
  - source: {kind: ConfigMap, name: images, fieldPath: data.registry}
    targets:
      - select: {group: apps, labelSelector: "app.kubernetes.io/component in (broker, service, runner)"}
        fieldPaths: [spec.template.spec.containers.0.image]
        options: {delimiter: "/", index: 0}
      - select: {kind: Deployment, name: runner}
        fieldPaths: [spec.template.spec.initContainers.0.image]
        options: {delimiter: "/", index: 0}
