package io.highwater.broker.server.security.sasl;

import io.highwater.broker.server.config.ListenerConfig;
import io.highwater.broker.settings.Settings;
import java.io.IOException;
import java.io.StreamTokenizer;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.security.auth.login.Configuration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The JAAS login module of one mechanism, from `sasl.jaas.config` or else the JVM's JAAS file. Only Kerberos loads the
/// module's class; the other mechanisms use only its options.
record Jaas(String module, Map<String, String> options) {
    private static final Logger LOG = LoggerFactory.getLogger(Jaas.class);
    private static final String FILE_PROPERTY = "java.security.auth.login.config";
    private static final Pattern LINE = Pattern.compile("Line (\\d+): ");

    /// Returns the configured login module, or one without options if there is none.
    ///
    /// @param moduleName the login module's simple class name
    static Jaas of(ListenerConfig config, String moduleName) {
        String text = config.get(Settings.SASL_JAAS_CONFIG);
        try {
            return (text.isEmpty() ? inFile(config) : parse(text))
                    .stream()
                            .filter(entry -> entry.module.endsWith(moduleName))
                            .findFirst()
                            .orElse(new Jaas(moduleName, Map.of()));
        } catch (IOException _) {
            throw config.unusable(
                    "sasl.jaas.config must have the form: %s required key=\"value\" ...;".formatted(moduleName));
        } catch (SecurityException e) {
            throw config.unusable("%s, which %s names, %s".formatted(file(), FILE_PROPERTY, fault(e)));
        }
    }

    private static String file() {
        // Strip the second equals sign, which makes the JVM read no other JAAS file.
        return System.getProperty(FILE_PROPERTY, "").replaceFirst("^=", "");
    }

    /// Describes the error without the JVM's message, which quotes the file and thus its passwords.
    private static String fault(SecurityException refusal) {
        if (!file().contains(":") && !Files.isReadable(Path.of(file()))) {
            return "is missing or may not be read";
        }
        Matcher line = LINE.matcher(String.valueOf(refusal.getMessage()));
        return "is no JAAS file%s; each module and each section ends with a semicolon"
                .formatted(line.find() ? " at line " + line.group(1) : "");
    }

    private static List<Jaas> inFile(ListenerConfig config) {
        List<Jaas> modules = inSection(config.name().toLowerCase(Locale.ROOT) + ".KafkaServer", "KafkaServer");
        if (modules.isEmpty() && !file().isEmpty()) {
            LOG.warn("{} has no section KafkaServer, or it begins with a byte-order mark", file());
        }
        return modules;
    }

    private static List<Jaas> inSection(String... names) {
        return Stream.of(names)
                .map(Configuration.getConfiguration()::getAppConfigurationEntry)
                .filter(Objects::nonNull)
                .limit(1)
                .flatMap(Arrays::stream)
                .map(entry -> {
                    var options = new HashMap<String, String>();
                    entry.getOptions().forEach((key, value) -> options.put(key, value.toString()));
                    return new Jaas(entry.getLoginModuleName(), options);
                })
                .toList();
    }

    private static List<Jaas> parse(String text) throws IOException {
        StreamTokenizer tokens = tokens(text);
        var modules = new ArrayList<Jaas>();
        while (!skip(tokens, StreamTokenizer.TT_EOF)) {
            String module = word(tokens);
            var options = new HashMap<String, String>();
            // Skip the control flag, which is irrelevant with a single module.
            word(tokens);
            while (!skip(tokens, ';')) {
                String key = word(tokens);
                if (!skip(tokens, '=')) {
                    throw new IOException("an option has no value");
                }
                options.put(key, word(tokens));
            }
            modules.add(new Jaas(module, options));
        }
        return modules;
    }

    private static StreamTokenizer tokens(String text) {
        var tokens = new StreamTokenizer(new StringReader(text));
        tokens.resetSyntax();
        tokens.wordChars('!', 0xFF);
        tokens.whitespaceChars(0, ' ');
        "=;/".chars().forEach(tokens::ordinaryChar);
        "\"'".chars().forEach(tokens::quoteChar);
        tokens.slashSlashComments(true);
        tokens.slashStarComments(true);
        return tokens;
    }

    private static boolean skip(StreamTokenizer tokens, int kind) throws IOException {
        if (tokens.nextToken() == kind) {
            return true;
        }
        tokens.pushBack();
        return false;
    }

    private static String word(StreamTokenizer tokens) throws IOException {
        tokens.nextToken();
        if (tokens.sval == null) {
            throw new IOException("a word is missing");
        }
        return tokens.sval;
    }

    /// Returns an option that is required for inter-broker login, or throws if it is missing.
    String required(ListenerConfig config, String option) {
        String value = options.getOrDefault(option, "");
        if (value.isEmpty()) {
            throw config.unusable("nodes log in to each other here, so %ssasl.jaas.config needs the option %s"
                    .formatted(config.prefixes().getFirst(), option));
        }
        return value;
    }

    /// Omits the options, which contain passwords.
    @Override
    public String toString() {
        return module;
    }
}
