package io.highwater.runner.generator;

import io.highwater.catalog.ServiceCatalog;
import io.highwater.catalog.ServiceDefinition;
import io.highwater.runner.topology.PlatformExtension;
import io.highwater.runner.topology.Ports;
import io.highwater.runner.topology.SharedSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import tools.jackson.databind.json.JsonMapper;

/// How one service runs on Kubernetes.
record ServiceManifest(ServiceDefinition service, String image) {
    /// What a JVM typically uses beside its heap, and what it may use, in MiB.
    private static final int BESIDE_HEAP = 160;

    private static final int MOST_BESIDE_HEAP = 256;
    private static final int LEAST_LIMIT = 512;

    String name() {
        return service.name();
    }

    /// Returns the values for the template `service.yaml`.
    Map<String, String> words(List<ServiceManifest> all) {
        var variables = new ArrayList<>(List.of(variable("HIGHWATER_HEAP", service.heap())));
        var mounts = new ArrayList<String>();
        var volumes = new ArrayList<>(List.of("{name: secrets, secret: {secretName: %s}}".formatted(name())));
        storage().ifPresent(storage -> {
            variables.add(variable("HIGHWATER_DATA", "/data"));
            variables.addAll(storage.variables());
            mounts.add("{name: data, mountPath: /data}");
        });
        if (isConsole() || isRelay()) {
            variables.add(variable(ServiceCatalog.FILE_VARIABLE, "/list/" + ServiceCatalog.FILE));
            mounts.add("{name: list, mountPath: /list, readOnly: true}");
            volumes.add("{name: list, configMap: {name: service-list}}");
        }
        if (isConsole()) {
            variables.add(variable("HIGHWATER_CONSOLE_INSTANCES_BY_DNS", "true"));
            all.stream()
                    .filter(other -> !other.isConsole())
                    .map(ServiceManifest::name)
                    .forEach(other -> variables.add(variable(
                            SharedSettings.variable("HIGHWATER_CONSOLE_", other),
                            "http://%s-pods:8080".formatted(other))));
        }
        return Map.ofEntries(
                Map.entry("@service@", name()),
                Map.entry("@kind@", kind()),
                Map.entry("@image@", image),
                Map.entry("@arguments@", arguments()),
                Map.entry("@variables@", items(variables, 12)),
                Map.entry("@mounts@", String.join(", ", mounts)),
                Map.entry("@volumes@", items(volumes, 8)),
                Map.entry("@request@", String.valueOf(heapMebibytes() + BESIDE_HEAP)),
                Map.entry("@limit@", String.valueOf(Math.max(LEAST_LIMIT, heapMebibytes() + MOST_BESIDE_HEAP))),
                Map.entry(
                        "@stateful@",
                        storage()
                                .map(_ -> "  serviceName: %s-pods\n  podManagementPolicy: Parallel\n".formatted(name()))
                                .orElse("")),
                Map.entry("@claims@", storage().map(ServiceManifest::claim).orElse("")),
                // A sign-in is in the memory of one console.
                Map.entry("@affinity@", isConsole() ? "ClientIP" : "None"));
    }

    /// Returns the patch that gives the service its password for the user's own PostgreSQL; empty if it needs none.
    String loginPatch() {
        if (isRelay()) {
            return loginPatch("HIGHWATER_RELAY_PASSWORD", "relay");
        }
        return service.hasDatabase() ? loginPatch("SPRING_DATASOURCE_PASSWORD", service.database()) : "";
    }

    private String loginPatch(String variable, String role) {
        return """
              - target: {kind: %s, name: %s}
                patch: |
                  - op: add
                    path: /spec/template/spec/containers/0/env/-
                    value: {name: %s, valueFrom: {secretKeyRef: {name: postgres-logins, key: %s}}}
            """.formatted(kind(), name(), variable, quoted(role));
    }

    private static String claim(PlatformExtension.Storage storage) {
        return """
              volumeClaimTemplates:
                - metadata: {name: data}
                  spec:
                    accessModes: [ReadWriteOnce]
                    resources:
                      requests: {storage: %s}
            """.formatted(storage.size());
    }

    private Optional<PlatformExtension.Storage> storage() {
        return isRelay()
                ? Optional.of(new PlatformExtension.Storage(
                        "1Gi", List.of(variable("HIGHWATER_RELAY_DATA_DIRECTORY", "/data"))))
                : PlatformExtension.ALL.stream()
                        .flatMap(extension -> extension.storage(name()).stream())
                        .findFirst();
    }

    private String kind() {
        return storage().isPresent() ? "StatefulSet" : "Deployment";
    }

    /// Kubernetes would replace `$(NAME)` in an argument, and takes `$$` for a dollar sign.
    private String arguments() {
        return new TreeMap<>(service.settings())
                .entrySet().stream()
                        .map(setting -> quoted(("--" + setting).replace("$", "$$")))
                        .collect(Collectors.joining(", "));
    }

    private long heapMebibytes() {
        String heap = service.heap();
        return Long.parseLong(heap.substring(0, heap.length() - 1)) * (heap.endsWith("g") ? 1024 : 1);
    }

    private boolean isRelay() {
        return name().equals(Ports.RELAY);
    }

    private boolean isConsole() {
        return name().equals(Ports.CONSOLE);
    }

    private static String variable(String name, String value) {
        return "{name: %s, value: %s}".formatted(name, quoted(value));
    }

    /// A JSON string is a YAML string too.
    private static String quoted(String text) {
        return JsonMapper.shared().writeValueAsString(text);
    }

    private static String items(List<String> values, int indent) {
        return values.stream()
                .map("- "::concat)
                .collect(Collectors.joining("\n"))
                .indent(indent);
    }
}
