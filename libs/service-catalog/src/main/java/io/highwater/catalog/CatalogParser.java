package io.highwater.catalog;

import java.io.StringReader;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/// Parses and validates `services.yml`. It works on YAML nodes, because they carry line numbers.
///
/// @param file the file name, for error messages
record CatalogParser(String file) {
    private static final List<String> KEYS = List.of(
            "port",
            "heap",
            "database",
            "redis",
            "reads",
            "writes",
            "groups",
            "prefix",
            "module",
            "settings",
            "external",
            "label",
            "page");

    private static final Format KEY = new Format(String.join("|", KEYS), "one of " + String.join(", ", KEYS));
    private static final Format NAME =
            new Format("(?!.*-\\d*$)[a-z][a-z0-9-]{0,62}", "a name such as gift-cards, without -NUMBER at its end");
    private static final Format PORT = new Format("[1-9]\\d{0,4}", "a port from 1 to 65535");
    private static final Format HEAP = new Format("[1-9]\\d*[mg]", "a size such as 128m");
    /// Allows 56 characters: the replication slot's name is seven characters longer, and is limited to 63.
    private static final Format DATABASE =
            new Format("(?!pg_|(postgres|relay|template[01])$)[a-z][a-z0-9_]{0,55}", "a database such as gift_cards");
    private static final Format TOPIC = new Format("[\\w.-]{1,249}", "the name of a topic");
    private static final Format GROUP = new Format(TOPIC.regex, "the name of a consumer group");
    /// The spellings of true that Spring Boot accepts in YAML.
    private static final String TRUE = "(?i:true|yes|on)";

    private static final Format BOOLEAN = new Format(TRUE + "|(?i:false|no|off)", "true or false");
    private static final Format PATH = new Format("/\\S*", "a path such as /trips");
    private static final Format TEXT = new Format(".+", "a line of text");

    private record Format(String regex, String description) {}

    ServiceCatalog parse(String text) {
        var byPort = new LinkedHashMap<Integer, ServiceDefinition>();
        mapping(document(text), NAME).forEach((name, entry) -> {
            var service = service(name, entry);
            var other = byPort.putIfAbsent(service.port(), service);
            if (other != null) {
                throw invalid(entry, "%s has the port of %s".formatted(name, other.name()));
            }
        });
        return new ServiceCatalog(List.copyOf(byPort.values()));
    }

    private Node document(String text) {
        try {
            return Optional.ofNullable(new Yaml().compose(new StringReader(text)))
                    .orElseThrow(() -> new ServiceCatalogException(file + " is empty"));
        } catch (MarkedYAMLException e) {
            throw invalid(e.getProblemMark().getLine(), e.getProblem());
        } catch (YAMLException e) {
            throw new ServiceCatalogException("%s is not YAML: %s".formatted(file, e.getMessage()));
        }
    }

    private ServiceDefinition service(String name, Node entry) {
        var values = mapping(entry, KEY);
        values.values().removeIf(value -> value.getTag().equals(Tag.NULL));
        int port = Integer.parseInt(text(values.get("port"), PORT, "0"));
        if (port < 1 || port > 65_535) {
            throw invalid(entry, name + " needs " + PORT.description);
        }
        var settings = new HashMap<String, String>();
        if (values.containsKey("settings")) {
            mapping(values.get("settings"), TEXT).forEach((key, value) -> settings.put(key, text(value, TEXT)));
        }
        return new ServiceDefinition(
                name,
                port,
                text(values.get("heap"), HEAP, "128m"),
                text(values.get("database"), DATABASE, ""),
                text(values.get("redis"), BOOLEAN, "false").matches(TRUE),
                names(values.get("reads"), TOPIC),
                names(values.get("writes"), TOPIC),
                names(values.get("groups"), GROUP),
                text(values.get("prefix"), TOPIC, ""),
                text(values.get("module"), NAME, name),
                settings,
                text(values.get("external"), BOOLEAN, "false").matches(TRUE),
                text(values.get("label"), TEXT, ServiceDefinition.defaultLabel(name)),
                text(values.get("page"), PATH, ""));
    }

    private Map<String, Node> mapping(Node node, Format keys) {
        if (!(node instanceof MappingNode mapping)) {
            throw invalid(node, "expected lines of the form 'key: value'");
        }
        var values = new LinkedHashMap<String, Node>();
        for (var pair : mapping.getValue()) {
            String key = text(pair.getKeyNode(), keys);
            if (values.put(key, pair.getValueNode()) != null) {
                throw invalid(pair.getKeyNode(), key + " is there twice");
            }
        }
        return values;
    }

    private List<String> names(@Nullable Node node, Format format) {
        Stream<Node> names = node instanceof SequenceNode list ? list.getValue().stream() : Stream.ofNullable(node);
        return names.map(name -> text(name, format)).distinct().toList();
    }

    private String text(@Nullable Node node, Format format, String otherwise) {
        return node == null ? otherwise : text(node, format);
    }

    private String text(Node node, Format format) {
        if (!(node instanceof ScalarNode scalar)) {
            throw invalid(node, "expected " + format.description);
        }
        if (!scalar.getValue().matches(format.regex)) {
            throw invalid(node, "expected %s but found '%s'".formatted(format.description, scalar.getValue()));
        }
        return scalar.getValue();
    }

    private ServiceCatalogException invalid(Node node, String problem) {
        return invalid(node.getStartMark().getLine(), problem);
    }

    private ServiceCatalogException invalid(int lineIndex, String problem) {
        return new ServiceCatalogException("%s, line %s: %s".formatted(file, lineIndex + 1, problem));
    }
}
