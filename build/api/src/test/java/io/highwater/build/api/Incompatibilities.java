package io.highwater.build.api;

import static java.util.stream.Collectors.joining;

import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.model.JApiBehavior;
import japicmp.model.JApiChangeStatus;
import japicmp.model.JApiClass;
import japicmp.model.JApiCompatibility;
import japicmp.model.JApiCompatibilityChangeType;
import japicmp.model.JApiMethod;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/// Lists the binary- and source-incompatible changes between two jars, one per line.
final class Incompatibilities {
    private final SortedSet<String> lines = new TreeSet<>();

    private Incompatibilities() {}

    static SortedSet<String> between(Path released, Path current) throws IOException {
        var options = new JarArchiveComparatorOptions();
        options.setClassPathMode(JarArchiveComparatorOptions.ClassPathMode.TWO_SEPARATE_CLASSPATHS);
        options.setOldClassPath(List.of(released.toString()));
        options.setNewClassPath(List.of(current.toString()));
        var found = new Incompatibilities();
        new JarArchiveComparator(options)
                .compare(
                        new JApiCmpArchive(released.toFile(), "released"),
                        new JApiCmpArchive(current.toFile(), "current"))
                .forEach(found::add);
        var kept = Declarations.of(current);
        Declarations.of(released).stream()
                .filter(declaration -> !kept.contains(declaration))
                .forEach(declaration -> found.lines.add("must stay true: " + declaration));
        return found.lines;
    }

    private void add(JApiClass type) {
        var name = type.getFullyQualifiedName();
        if (type.getChangeStatus() == JApiChangeStatus.NEW) {
            return;
        }
        add(name, type);
        if (type.getChangeStatus() != JApiChangeStatus.REMOVED) {
            add(name, type.getSuperclass());
            type.getInterfaces().forEach(each -> add(name + " implements " + each.getFullyQualifiedName(), each));
            type.getFields().forEach(field -> add(name + "#" + field.getName(), field));
            type.getConstructors().forEach(constructor -> addWithParameters(name, constructor));
            type.getMethods().stream().filter(method -> !isNewOption(method)).forEach(method -> {
                addWithParameters(name + "#" + method.getName(), method);
                add(name + "#" + method.getName(), method.getReturnType());
            });
        }
    }

    /// Detects a new annotation element with a default, which japicmp wrongly reports as an abstract method.
    private static boolean isNewOption(JApiMethod method) {
        return method.getChangeStatus() == JApiChangeStatus.NEW
                && method.getNewMethod().orElseThrow().getAttribute("AnnotationDefault") != null;
    }

    private void addWithParameters(String name, JApiBehavior member) {
        var signature = member.getParameters().stream()
                .map(parameter -> parameter.getType().replaceFirst(".*[.$]", ""))
                .collect(joining(", ", name + "(", ")"));
        add(signature, member);
        member.getParameters().forEach(parameter -> add(signature, parameter));
    }

    private void add(String name, JApiCompatibility element) {
        element.getCompatibilityChanges().stream()
                .filter(change -> !change.isBinaryCompatible() || !change.isSourceCompatible())
                // Existing implementations already override the method. Declarations checks the effect on lambdas.
                .filter(change -> change.getType() != JApiCompatibilityChangeType.METHOD_ABSTRACT_NOW_DEFAULT)
                .forEach(change -> lines.add(name + ": " + change.getType()));
    }
}
