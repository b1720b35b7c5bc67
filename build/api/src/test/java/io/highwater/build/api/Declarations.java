package io.highwater.build.api;

import java.io.IOException;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.attribute.RecordAttribute;
import java.lang.reflect.AccessFlag;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.zip.ZipInputStream;

/// Lists API properties that japicmp does not compare, as statements that must stay true across releases.
final class Declarations {
    private Declarations() {}

    static Set<String> of(Path jar) throws IOException {
        var sentences = new HashSet<String>();
        try (var entries = new ZipInputStream(Files.newInputStream(jar))) {
            while (entries.getNextEntry() != null) {
                var type = ClassFile.of().parse(entries.readAllBytes());
                if (type.flags().has(AccessFlag.PUBLIC)) {
                    var name = type.thisClass().asInternalName().replace('/', '.');
                    describeType(type, fact -> sentences.add(name + " " + fact));
                    describeMethods(type, fact -> sentences.add(name + "#" + fact));
                }
            }
        }
        return sentences;
    }

    private static void describeType(ClassModel type, Consumer<String> facts) {
        if (type.findAttribute(Attributes.permittedSubclasses()).isEmpty()
                && type.flags().has(AccessFlag.INTERFACE)) {
            facts.accept("is not sealed");
            var abstractMethods =
                    type.methods().stream().filter(method -> method.flags().has(AccessFlag.ABSTRACT));
            if (abstractMethods.count() == 1 && !type.flags().has(AccessFlag.ANNOTATION)) {
                facts.accept("has one abstract method");
            }
        }
        var components = type.findAttribute(Attributes.record())
                .map(RecordAttribute::components)
                .orElse(List.of());
        for (var later = 0; later < components.size(); later++) {
            for (var earlier : components.subList(0, later)) {
                facts.accept("has %s before %s"
                        .formatted(earlier.name(), components.get(later).name()));
            }
        }
    }

    private static void describeMethods(ClassModel type, Consumer<String> facts) {
        for (var method : type.methods()) {
            method.findAttribute(Attributes.annotationDefault())
                    .ifPresent(_ -> facts.accept(method.methodName() + " has a default"));
            method.findAttribute(Attributes.signature())
                    .ifPresent(generic -> facts.accept(method.methodName() + " is " + generic.signature()));
        }
    }
}
