package io.highwater.system;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.catalog.ServiceCatalog;
import io.highwater.runner.generator.ProjectGenerator;
import io.highwater.runner.generator.ServiceName;
import io.highwater.runner.program.Programs;
import io.highwater.runner.topology.Project;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;

/// A generated project with a third service. It is compiled without Maven, which would need the libraries installed.
record Clinic(Path root) {
    private static final Path CHECKOUT =
            Path.of(System.getProperty("repository.root")).toAbsolutePath().normalize();

    static Clinic in(Path root) throws IOException {
        var clinic = new Clinic(root);
        var generator = new ProjectGenerator(CHECKOUT, root);
        generator.write("clinic", "org.clinic");
        generator.addService(new ServiceName("pharmacy"));
        clinic.giveThePharmacyASaga();
        for (String service : List.of("Meetings", "Venue", "Pharmacy")) {
            clinic.build(service);
        }
        return clinic;
    }

    Path list() {
        return root.resolve(ServiceCatalog.FILE);
    }

    /// Returns the environment that the project's start script sets.
    Map<String, String> environment() {
        return Map.of(Project.VARIABLE, root.toString(), ServiceCatalog.FILE_VARIABLE, list().toString());
    }

    private void giveThePharmacyASaga() throws IOException {
        Files.writeString(
                root.resolve("pharmacy/src/main/java/org/clinic/pharmacy/Requests.java"),
                resource("pharmacy.java.template"));
        String settings = "{highwater.saga.endpoints.path: /ops/sagas, highwater.saga.business-key-name: drug}";
        Files.writeString(
                list(),
                Files.readString(list())
                        .replace(
                                "[pharmacy_commands]", "[pharmacy_commands, supplier_replies]\n  settings: " + settings)
                        .replace("[pharmacy_events,", "[pharmacy_events, supplier_commands,"));
    }

    /// Builds the application with the libraries of the template's two services and the project's own contracts.
    private void build(String application) throws IOException {
        String service = application.toLowerCase(Locale.ROOT);
        var programs = new Programs(root.resolve("target/unpacked"));
        var libraries = new LinkedHashSet<Path>();
        for (String model : service.equals("pharmacy") ? List.of("meetings", "venue") : List.of(service)) {
            libraries.addAll(programs.of(CHECKOUT.resolve("project-template/%1$s/target/%1$s.jar".formatted(model)))
                    .libraries());
        }
        Path target = root.resolve(service + "/target");
        Path classes = Files.createDirectories(target.resolve("classes"));
        var javac = new ArrayList<>(List.of("-proc:none", "-parameters", "-d", classes.toString(), "-cp"));
        javac.add(libraries.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator)));
        for (String module : List.of("contracts", service)) {
            filesIn(root.resolve(module + "/src/main/java")).forEach(file -> javac.add(file.toString()));
        }
        run("javac", javac);

        Path manifest = Files.writeString(
                target.resolve("manifest"),
                libraries.stream()
                        .map(library -> target.relativize(library).toString())
                        .collect(Collectors.joining("\n  ", "Class-Path: ", "\n")));
        run(
                "jar",
                List.of(
                        "--create",
                        "--file=" + target.resolve(service + ".jar"),
                        "--manifest=" + manifest,
                        "--main-class=org.clinic.%s.%sApplication".formatted(service, application),
                        "-C",
                        classes.toString(),
                        ".",
                        "-C",
                        root.resolve(service + "/src/main/resources").toString(),
                        "."));
    }

    private static void run(String tool, List<String> arguments) {
        var output = new StringWriter();
        var writer = new PrintWriter(output);
        int exitCode = ToolProvider.findFirst(tool).orElseThrow().run(writer, writer, arguments.toArray(String[]::new));
        assertThat(exitCode).as(output.toString()).isZero();
    }

    private static List<Path> filesIn(Path folder) throws IOException {
        try (var files = Files.walk(folder)) {
            return files.filter(Files::isRegularFile).toList();
        }
    }

    private static String resource(String name) throws IOException {
        try (var content = Objects.requireNonNull(Clinic.class.getResourceAsStream("/clinic/" + name))) {
            return new String(content.readAllBytes(), UTF_8);
        }
    }
}
