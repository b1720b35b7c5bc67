package io.highwater.runner.generator;

import io.highwater.catalog.ServiceCatalog;
import io.highwater.runner.PlatformException;
import io.highwater.runner.topology.Ports;
import io.highwater.runner.topology.Project;
import io.highwater.runner.topology.Versions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Writes the Kubernetes manifests, alerts and dashboards of a project or of Highwater's checkout from its
/// `services.yml`. Both get the same folder `infrastructure`.
///
/// @param installation a checkout or an unpacked archive
/// @param root the folder that has `services.yml`
public record DeploymentGenerator(Path installation, Path root) {
    private static final String FOLDER = "infrastructure";
    private static final String TEMPLATE = FOLDER + "/kubernetes/generator";

    /// What does not depend on the services. A project gets copies of Highwater's own files.
    private static final List<String> FIXED = List.of(
            "kubernetes/base/broker",
            "kubernetes/base/confined.yaml",
            "kubernetes/base/postgres/kustomization.yaml",
            "kubernetes/base/postgres/postgres.yaml",
            "kubernetes/base/postgres/postgresql.conf",
            "kubernetes/base/redis",
            "kubernetes/base/services/common.yaml",
            "kubernetes/components/external-kafka",
            "kubernetes/components/registry",
            "kubernetes/monitoring/servers.yaml",
            "prometheus/alerts.yml",
            "prometheus/kustomization.yaml",
            "grafana/dashboards/broker.json",
            "grafana/dashboards/platform.json",
            "grafana/provisioning");

    private static final String END_OF_GENERAL_ALERTS = "\n  # The sample application.";
    private static final String TAKEN_NAMES =
            "broker|common|grafana|keys|kustomization|postgres|prometheus|redis|runner"
                    + "|kafka-login|postgres-logins|.*-pods|.{59,}";

    /// Returns whether a deployment has been written here.
    public boolean hasWritten() {
        return new GeneratedFiles(folder()).exist();
    }

    /// Writes what has changed, and the overlays if they are missing.
    ///
    /// @return the files that were written or deleted
    /// @throws PlatformException before any file is written, if that would undo a change by hand
    public List<Path> write() throws IOException {
        var overlays = template().copyContent(folder(), "once");
        overlays.keySet().removeIf(Files::exists);
        return new GeneratedFiles(folder()).replaceWith(files(), overlays);
    }

    /// Returns what [#write] keeps up to date, by path.
    public Map<Path, String> files() throws IOException {
        var files = new TreeMap<Path, String>();
        if (isProject()) {
            files.putAll(Template.in(installation, FOLDER).copy(folder(), FIXED.toArray(String[]::new)));
            files.computeIfPresent(
                    folder().resolve("prometheus/alerts.yml"), (_, all) -> all.split(END_OF_GENERAL_ALERTS, 2)[0]);
        }
        List<ServiceManifest> manifests = manifests();
        Template template = template();
        files.putAll(template.replacing(lists(manifests))
                .replacing(Map.of("@dashboards@", dashboards()))
                .copyContent(folder(), "derived"));
        Path base = folder().resolve("kubernetes/base");
        files.put(base.resolve(ServiceCatalog.FILE), FileChanges.read(list()).replace("\r\n", "\n"));
        for (ServiceManifest manifest : manifests) {
            files.put(
                    base.resolve("services/" + manifest.name() + ".yaml"),
                    template.replacing(manifest.words(manifests)).text("service.yaml"));
        }
        return files;
    }

    /// Returns the name of the namespace, and of the images' repository.
    public String name() {
        String name = isProject() ? new Project(root).name() : "highwater";
        if (!name.matches("(?!kube-|default$)[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?")) {
            throw new PlatformException(
                    "'%s' cannot name a namespace; change the artifactId in pom.xml".formatted(name));
        }
        return name;
    }

    /// Kafka Connect is left out, because it runs only on request.
    private List<ServiceManifest> manifests() {
        var manifests = new ArrayList<ServiceManifest>();
        for (var service : ServiceCatalog.read(list()).withoutExternal().applications()) {
            if (service.name().matches(TAKEN_NAMES)) {
                throw new PlatformException("on Kubernetes, the name '%s' is taken or too long; rename it in %s"
                        .formatted(service.name(), list()));
            }
            boolean isOwn = isProject() && new Project(root).hasModule(service.module());
            manifests.add(new ServiceManifest(service, (isOwn ? name() : "highwater") + "/" + service.module()));
        }
        return manifests;
    }

    /// Returns the values for the templates that list the services.
    private Map<String, String> lists(List<ServiceManifest> manifests) {
        var names = manifests.stream().map(ServiceManifest::name).toList();
        var watched = names.stream().filter(name -> !name.equals(Ports.CONSOLE)).map(name -> name + "-pods");
        var databases = ServiceCatalog.read(list()).withoutExternal().databases().stream();
        return Map.of(
                "@redis@", manifests.stream().anyMatch(it -> it.service().redis()) ? "  - redis\n" : "",
                "@images@", isProject() ? imageTags(manifests) : "",
                "@secrets@", each(names.stream(), "      - %s\n"::formatted),
                "@manifests@", each(names.stream(), "  - %s.yaml\n"::formatted),
                "@databases@", each(databases, DeploymentGenerator::createDatabase),
                "@logins@", each(manifests.stream(), ServiceManifest::loginPatch),
                "@targets@", watched.collect(Collectors.joining(", ")));
    }

    /// A project takes Highwater's images from `./highwater images`, which tags them with the version.
    private static String imageTags(List<ServiceManifest> manifests) {
        var images = Stream.concat(
                        Stream.of("highwater/broker", "highwater/runner"),
                        manifests.stream().map(ServiceManifest::image))
                .filter(image -> image.startsWith("highwater/"))
                .distinct();
        return "images:\n" + each(images, image -> "  - {name: %s, newTag: %s}\n".formatted(image, Versions.HIGHWATER));
    }

    private static String createDatabase(String name) {
        return """

            CREATE ROLE "%1$s" LOGIN;
            CREATE DATABASE "%1$s" OWNER "%1$s";
            """.formatted(name);
    }

    /// Lists the dashboards that the user has added too.
    private String dashboards() throws IOException {
        var names = new TreeSet<>(List.of("broker.json", "platform.json"));
        Path dashboards = folder().resolve("grafana/dashboards");
        if (Files.isDirectory(dashboards)) {
            FileChanges.namesIn(dashboards).stream()
                    .filter(name -> name.matches("[\\w.-]+\\.json"))
                    .forEach(names::add);
        }
        return names.stream().map("dashboards/"::concat).collect(Collectors.joining(", "));
    }

    private static <T> String each(Stream<T> values, Function<T, String> text) {
        return values.map(text).collect(Collectors.joining());
    }

    private Template template() {
        return Template.in(installation, TEMPLATE).replacing(Map.of("@platform@", name()));
    }

    private boolean isProject() {
        return !root.equals(installation);
    }

    private Path folder() {
        return root.resolve(FOLDER);
    }

    private Path list() {
        return root.resolve(ServiceCatalog.FILE);
    }
}
