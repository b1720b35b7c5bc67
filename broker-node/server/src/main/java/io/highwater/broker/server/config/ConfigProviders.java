package io.highwater.broker.server.config;

import io.highwater.broker.settings.Setting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.jspecify.annotations.Nullable;

/// Resolves references to external values, such as secrets: `${env:NAME}`, `${file:path:key}`, `${dir:path:file}`.
///
/// `config.providers` lists the providers, with Apache Kafka's class names and parameters. As in Kafka, a variable
/// without a value is left unresolved, and an unreadable file fails startup.
final class ConfigProviders {
    private static final String PREFIX = "config.providers";
    private static final String PACKAGE = "org.apache.kafka.common.config.provider.";
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{([^}]*?):(?:([^}]*?):)?([^}]*?)}");

    private final Map<String, String> environment;
    private final Map<String, Provider> byName = new HashMap<>();

    private interface Provider {
        /// @throws MissingValueException if the key has no value; the message gives the reason
        /// @throws IOException if the file that holds the value cannot be read
        String value(String path, String key) throws IOException;
    }

    private static final class MissingValueException extends IOException {
        MissingValueException(String reason) {
            super(reason);
        }
    }

    private ConfigProviders(Map<String, String> environment) {
        this.environment = environment;
    }

    /// Returns the settings with every variable replaced by its value.
    ///
    /// @param problems receives a message for each invalid provider or failed lookup
    /// @param warnings receives a message for each variable without a value
    static Map<String, String> resolve(
            Map<String, String> written,
            Map<String, String> environment,
            List<String> problems,
            List<String> warnings) {
        List<String> names = Setting.nonEmptyElements(written.getOrDefault(PREFIX, ""));
        if (names.isEmpty()) {
            return written;
        }
        var providers = new ConfigProviders(environment);
        names.forEach(name -> providers.add(name, written, problems));
        var resolved = new HashMap<>(written);
        resolved.replaceAll((key, value) ->
                key.startsWith(PREFIX) ? value : providers.replaceVariables(key, value, problems, warnings));
        return resolved;
    }

    private void add(String name, Map<String, String> written, List<String> problems) {
        String key = PREFIX + "." + name + ".class";
        String type = written.getOrDefault(key, "").strip();
        try {
            byName.put(name, provider(type, PREFIX + "." + name + ".param.", written));
        } catch (IllegalArgumentException e) {
            problems.add(
                    e instanceof PatternSyntaxException
                            ? "%s.%s.param.allowlist.pattern: %s".formatted(PREFIX, name, e.getMessage())
                            : "%s = %s: the value must be %sEnvVarConfigProvider, FileConfigProvider or DirectoryConfigProvider"
                                    .formatted(key, type, PACKAGE));
        }
    }

    private Provider provider(String type, String parameters, Map<String, String> written) {
        List<Path> allowed = Setting.nonEmptyElements(written.getOrDefault(parameters + "allowed.paths", "")).stream()
                .map(Path::of)
                .toList();
        return switch (type.startsWith(PACKAGE) ? type.substring(PACKAGE.length()) : "") {
            case "EnvVarConfigProvider" -> {
                String pattern = written.getOrDefault(parameters + "allowlist.pattern", ".*");
                yield (_, key) -> variable(key, Pattern.compile(pattern.strip()));
            }
            case "FileConfigProvider" ->
                (path, key) -> found(PropertiesFile.read(allowed(path, allowed)).get(key), path + " has no key " + key);
            case "DirectoryConfigProvider" -> (path, key) -> content(allowed(path, allowed), key);
            default -> throw new IllegalArgumentException(type);
        };
    }

    private String replaceVariables(String key, String value, List<String> problems, List<String> warnings) {
        return VARIABLE.matcher(value).replaceAll(variable -> {
            try {
                return Matcher.quoteReplacement(lookUp(variable));
            } catch (MissingValueException e) {
                warnings.add("%s = %s is taken as it is written: %s".formatted(key, variable.group(), e.getMessage()));
            } catch (IOException e) {
                problems.add("%s = %s: %s".formatted(key, variable.group(), e.getMessage()));
            }
            return Matcher.quoteReplacement(variable.group());
        });
    }

    private String lookUp(MatchResult variable) throws IOException {
        Provider provider = byName.get(variable.group(1));
        if (provider == null) {
            throw new MissingValueException("config.providers does not name " + variable.group(1));
        }
        return provider.value(variable.group(2) == null ? "" : variable.group(2), variable.group(3));
    }

    private String variable(String name, Pattern allowed) throws IOException {
        if (!allowed.matcher(name).matches()) {
            throw new MissingValueException("allowlist.pattern = %s does not match %s".formatted(allowed, name));
        }
        return found(environment.get(name), "there is no environment variable " + name);
    }

    private static Path allowed(String text, List<Path> allowed) throws IOException {
        Path path = Path.of(text).normalize();
        if (!allowed.isEmpty() && allowed.stream().noneMatch(path::startsWith)) {
            throw new MissingValueException("allowed.paths has no folder of " + path);
        }
        return path;
    }

    private static String content(Path folder, String name) throws IOException {
        Path file = folder.resolve(name).normalize();
        if (!folder.equals(file.getParent())) {
            throw new MissingValueException("%s is not the name of a file in %s".formatted(name, folder));
        }
        try {
            return Files.readString(file).replace("\uFEFF", "").strip();
        } catch (IOException e) {
            throw new IOException("cannot read %s: %s".formatted(file, e), e);
        }
    }

    private static String found(@Nullable String value, String reason) throws IOException {
        if (value == null) {
            throw new MissingValueException(reason);
        }
        return value;
    }
}
