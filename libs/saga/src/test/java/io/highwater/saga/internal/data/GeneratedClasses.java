package io.highwater.saga.internal.data;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.springframework.util.StringUtils;

/// Writes and compiles classes of the usual shapes, each with a value. Their `equals` compares all fields.
final class GeneratedClasses {
    private static final String PRELUDE = """
        import com.fasterxml.jackson.annotation.*;
        import java.math.*;
        import java.time.*;
        import java.util.*;
        import tools.jackson.databind.annotation.*;

        enum Color { RED, GREEN }
        enum Printed { USD, CAD; public String toString() { return "$"; } }
        enum Labelled { USD, CAD; @JsonValue String label() { return "$"; } }
        @JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME) sealed interface Means {}
        record Card(long limit) implements Means {}
        record Cash() implements Means {}
        interface Shape {}
        record Circle(int radius) implements Shape {}
        record Sku(@JsonValue String code) {}
        class Animal {
            public String name = "a";
            public boolean equals(Object o) { return o != null && o.getClass() == getClass(); }
            public int hashCode() { return 1; }
        }
        class Dog extends Animal {}
        """;

    /// A type, followed by values of it. All of these must arrive.
    private static final List<String> SOUND = """
        String; null; ""; "null"; " é\\0\\"\\ud83d\\ude00"; "cut \\ud83d off"; "\\ude00"
        int; 0; Integer.MIN_VALUE
        long; 5L; Long.MAX_VALUE
        Long; null; 9007199254740993L
        byte; (byte) -1
        char; 'x'
        boolean; true; false
        double; 0.1; -0.0; Double.NaN; Double.MIN_VALUE; 1e300
        float; 0.1f; Float.MAX_VALUE
        BigDecimal; new BigDecimal("19.90"); new BigDecimal("1E+3"); new BigDecimal("12345678901234567.80")
        BigInteger; BigInteger.TEN.pow(40)
        UUID; new UUID(1, 2)
        Instant; Instant.ofEpochSecond(1, 1); Instant.MAX
        LocalDate; LocalDate.of(2030, 1, 2)
        LocalDateTime; LocalDateTime.of(2030, 1, 2, 3, 4, 5, 6)
        OffsetDateTime; OffsetDateTime.parse("2030-05-02T07:30+09:00")
        ZonedDateTime; Instant.EPOCH.atZone(ZoneId.of("Asia/Tokyo")); Instant.EPOCH.atZone(ZoneId.of("UTC"))
        Duration; Duration.ofNanos(-1)
        Date; new Date(1)
        Color; Color.GREEN; null
        Printed; Printed.USD; Printed.CAD
        Means; new Card(1); new Cash()
        Sku; new Sku("a")
        Animal; new Animal()
        Object; null; "a"; 5; 0.1; true; List.of(1, "a"); Map.of("a", new BigDecimal("19.90"))
        Map<Color, Long>; Map.of(Color.RED, 1L)
        """.lines().toList();

    /// Each of these may be refused instead.
    private static final List<String> DOUBTFUL = """
        Object; 5L; 0.1f; new BigDecimal("19.9"); new UUID(1, 2); Color.RED; new Circle(1); Set.of("a"); new Dog()
        Number; 5L; new BigDecimal("0.5")
        Date; new java.sql.Timestamp(1)
        Labelled; Labelled.USD; Labelled.CAD
        Shape; new Circle(1)
        Animal; new Dog()
        Collection<String>; Set.of("a")
        Optional<String>; null
        Map<Circle, String>; Map.of(new Circle(1), "a")
        """.lines().toList();

    private static final List<Shape> SOUND_SHAPES =
            List.of(Shape.RECORD, Shape.FIELDS, Shape.SETTERS, Shape.CONSTRUCTOR, Shape.BUILDER);

    /// @param isSound whether the value is of a correct program, and must not be refused
    record Sample(Object value, boolean isSound, String source) {}

    private record Value(String type, String expression, boolean isSound) {}

    private record Member(String name, Value value) {}

    private enum Shape {
        RECORD,
        FIELDS,
        SETTERS,
        CONSTRUCTOR,
        BUILDER,
        HIDDEN_FIELD,
        BUILDER_WITH_OTHER_PREFIX,
        OMITS_EMPTY_VALUES
    }

    private final RandomGenerator random;
    private final Map<String, String> sources = new LinkedHashMap<>();
    private int classCount;

    private GeneratedClasses(RandomGenerator random) {
        this.random = random;
    }

    static List<Sample> generate(RandomGenerator random, int count, Path directory) throws Exception {
        var classes = new GeneratedClasses(random);
        var values = Stream.generate(() -> classes.object(2)).limit(count).toList();
        var samples = values.stream()
                .map(it -> "public static Object %s() { return %s; }\n".formatted(it.type(), it.expression()));
        var source = directory.resolve("Samples.java");
        Files.writeString(
                source,
                PRELUDE
                        + String.join("", classes.sources.values())
                        + samples.collect(Collectors.joining("", "public class Samples {\n", "}")));
        var options = new String[] {
            "-parameters", "-proc:none", "-cp", System.getProperty("java.class.path"), source.toString()
        };
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, options))
                .isZero();
        var loader = new URLClassLoader(new URL[] {directory.toUri().toURL()}, GeneratedClasses.class.getClassLoader());
        var loaded = new ArrayList<Sample>();
        for (var it : values) {
            var value = loader.loadClass("Samples").getMethod(it.type()).invoke(null);
            loaded.add(new Sample(value, it.isSound(), classes.sources.get(it.type()) + it.expression()));
        }
        return loaded;
    }

    private Value value(int depth) {
        var kind = random.nextInt(depth == 0 ? 6 : 10);
        if (kind < 6) {
            var isSound = random.nextInt(8) > 0;
            var parts = List.of(oneOf(isSound ? SOUND : DOUBTFUL).split("; "));
            return new Value(parts.getFirst(), oneOf(parts.subList(1, parts.size())), isSound);
        }
        return kind < 8 ? object(depth - 1) : container(value(depth - 1));
    }

    private Value container(Value element) {
        if (Character.isLowerCase(element.type().charAt(0))
                || element.expression().equals("null")) {
            return element;
        }
        var forms = oneOf(List.of(
                List.of("List<%s>", "List.<%s>of(%s)"),
                List.of("Set<%s>", "Set.<%s>of(%s)"),
                List.of("Map<String, %s>", "Map.<String, %s>of(\"key\", %s)"),
                List.of("Optional<%s>", "Optional.<%s>of(%s)")));
        return new Value(
                forms.getFirst().formatted(element.type()),
                forms.getLast().formatted(element.type(), element.expression()),
                element.isSound());
    }

    private Value object(int depth) {
        var name = "Event" + classCount++;
        var shape = oneOf(random.nextInt(4) > 0 ? SOUND_SHAPES : List.of(Shape.values()));
        var members = IntStream.range(0, random.nextInt(1, 4))
                .mapToObj(i -> new Member("field" + i, value(depth)))
                .toList();
        sources.put(name, sourceOf(shape, name, members));
        var arguments = members.stream().map(it -> it.value().expression()).collect(Collectors.joining(", "));
        return new Value(
                name,
                "new %s(%s)".formatted(name, arguments),
                SOUND_SHAPES.contains(shape)
                        && members.stream().allMatch(it -> it.value().isSound()));
    }

    private static String sourceOf(Shape shape, String name, List<Member> members) {
        var parameters = each(members, "TYPE NAME", ", ");
        var getters = each(members, "public TYPE getPROPERTY() { return NAME; }", " ");
        var setters = each(members, "public void setPROPERTY(TYPE it) { NAME = it; }", " ");
        var bean = "CLASS() {} " + each(members, "private TYPE NAME;", " ");
        var immutable = each(members, "private final TYPE NAME;", " ") + getters;
        var builder = "static class Builder { %s CLASS build() { return new CLASS(%s); } }"
                .formatted(
                        each(
                                members,
                                "private TYPE NAME; public Builder NAME(TYPE it) { NAME = it; return this; }",
                                " "),
                        each(members, "NAME", ", "));
        var withBuilder = "@JsonDeserialize(builder = CLASS.Builder.class) class CLASS { " + immutable;
        var start = switch (shape) {
            case RECORD -> "";
            case FIELDS -> "class CLASS { CLASS() {} " + each(members, "public TYPE NAME;", " ");
            case SETTERS -> "class CLASS { " + bean + getters + setters;
            case CONSTRUCTOR -> "class CLASS { " + immutable + " public";
            case BUILDER -> withBuilder + " @JsonPOJOBuilder(withPrefix = \"\") " + builder;
            case HIDDEN_FIELD -> "class CLASS { " + bean;
            case BUILDER_WITH_OTHER_PREFIX -> withBuilder + builder;
            case OMITS_EMPTY_VALUES ->
                "@JsonInclude(JsonInclude.Include.NON_EMPTY) class CLASS { CLASS() {} "
                        + each(members, "public TYPE NAME;", " ");
        };
        var source = shape == Shape.RECORD
                ? "record CLASS(%s) {}\n".formatted(parameters)
                : """
            %s CLASS(%s) { %s }
                Object[] state() { return new Object[] {%s}; }
                public boolean equals(Object o) { return o instanceof CLASS it && Arrays.equals(state(), it.state()); }
                public int hashCode() { return Arrays.hashCode(state()); }
            }
            """.formatted(
                        start, parameters, each(members, "this.NAME = NAME;", " "), each(members, "NAME", ", "));
        return source.replace("CLASS", name);
    }

    private static String each(List<Member> members, String template, String separator) {
        return members.stream()
                .map(it -> template.replace("TYPE", it.value().type())
                        .replace("PROPERTY", StringUtils.capitalize(it.name()))
                        .replace("NAME", it.name()))
                .collect(Collectors.joining(separator));
    }

    private <T> T oneOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
