package io.highwater.broker.settings;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Generates the reference page of the broker's settings.
final class SettingsPage {
    private static final String BEGINNING = """
        # Settings of the broker

        The names are Apache Kafka's, except `flush.mode` and those that begin with `highwater.`. Set them in `server.properties`
        or with `--override`, and restart. These scopes can be changed while brokers run, with `kafka-configs.sh`:

        | scope | set for |
        |---|---|
        | cluster-wide | one broker or all, with `--entity-type brokers` |
        | topic | a topic, with `--entity-type topics` or when it is created |
        | group, client metrics | a group or subscription, by its name |

        A listener's keystore and truststore [can be replaced](security.md#tls) too. A topic's own value overrides that of a single
        broker, then that of all brokers, then the file.

        Apache Kafka's `server.properties` starts this broker, with a warning for each key that has no effect here. The start
        refuses an invalid value, a likely typing error, a plug-in such as a policy or another authorizer, and an ignored key that
        bears on deletion or access. `${env:…}`, `${file:…}` and `${dir:…}` work with `config.providers`, as in Apache Kafka.

        To regenerate this page, run `mvn -Pquick -pl broker-node/settings -am test -Dtest=SettingsPageTest -Dsettings.page=write`.
        """;

    private final StringBuilder page = new StringBuilder(BEGINNING);

    private SettingsPage() {}

    static String write() {
        var writer = new SettingsPage();
        writer.effective();
        writer.defaults("topics", Settings.ofTopics());
        writer.defaults("groups", Settings.ofGroups());
        writer.others(
                "Without effect",
                "Every value of these is accepted, so that files and scripts for Apache Kafka work, and nothing"
                        + " follows.",
                Effect.NONE);
        writer.others(
                "Not available",
                "Of these only Apache Kafka's default is accepted: a node that is asked for more does not start.",
                Effect.UNAVAILABLE);
        return writer.page.toString();
    }

    private void effective() {
        for (Section section : Settings.sections()) {
            var rows = rows(section.settings(), setting -> setting.effect() == Effect.FULL, SettingsPage::effective);
            if (!rows.isEmpty()) {
                page.append("\n## ").append(section.title()).append("\n\n");
                table(List.of("setting", "default", "what it does (values; scope)"), rows);
            }
        }
    }

    private static List<String> effective(Setting<?> setting) {
        return List.of(
                code(setting.name()), defaultOf(setting), setting.sentence() + notes(values(setting), scope(setting)));
    }

    /// Leaves out the type, which the default or the description shows.
    private static String values(Setting<?> setting) {
        return setting.allowed()
                .replaceFirst("^(a whole number|a number|a text|true or false|one of)(,? |$)", "")
                .replace("a list between commas", "list");
    }

    private static String scope(Setting<?> setting) {
        return setting.scope().words().replace("read-only", "");
    }

    private static String notes(String... notes) {
        String text = Stream.of(notes).filter(note -> !note.isEmpty()).collect(Collectors.joining("; "));
        return text.isEmpty() ? "" : " (" + text + ")";
    }

    private void defaults(String things, SettingTable table) {
        page.append("\n## Defaults of %s\n\n".formatted(things));
        page.append("A broker's default for " + things
                + " that do not set the key themselves. Of several keys the first counts.\n\n");
        var rows = new ArrayList<List<String>>();
        for (Setting<?> setting : table.all()) {
            for (Synonym synonym : setting.synonyms()) {
                Setting<?> ofBroker = Settings.ofBrokers().find(synonym.key()).orElseThrow();
                if (setting.effect() == Effect.FULL) {
                    rows.add(List.of(
                            code(ofBroker.name()),
                            defaultOf(ofBroker),
                            code(setting.name()) + synonym.unit() + notes(scope(ofBroker))));
                }
            }
        }
        table(List.of("setting", "default", "default of (scope)"), rows);
    }

    private void others(String title, String explanation, Effect effect) {
        page.append("\n## ").append(title).append("\n\n").append(explanation).append("\n\n");
        var byReason = Settings.sections().stream()
                .flatMap(section -> section.settings().stream())
                .flatMap(SettingsPage::withSynonyms)
                .filter(setting -> setting.effect() == effect)
                .collect(Collectors.groupingBy(
                        Setting::because,
                        LinkedHashMap::new,
                        Collectors.mapping(
                                setting -> code(setting.name()), Collectors.toCollection(LinkedHashSet::new))));
        table(
                List.of("reason", "settings"),
                byReason.entrySet().stream()
                        .map(group -> List.of(group.getKey(), String.join(", ", group.getValue())))
                        .toList());
    }

    private static Stream<Setting<?>> withSynonyms(Setting<?> setting) {
        return Stream.concat(
                Stream.of(setting),
                setting.synonyms().stream()
                        .map(synonym -> Settings.ofBrokers().find(synonym.key()).orElseThrow()));
    }

    private static List<List<String>> rows(
            List<Setting<?>> settings,
            Predicate<Setting<?>> wanted,
            java.util.function.Function<Setting<?>, List<String>> row) {
        return settings.stream().filter(wanted).map(row).toList();
    }

    private static String defaultOf(Setting<?> setting) {
        return setting.defaultIfAny()
                .flatMap(text -> text.isEmpty() ? Optional.empty() : Optional.of(code(text)))
                .orElse("–");
    }

    private static String code(String text) {
        return "`" + text + "`";
    }

    private void table(List<String> columns, List<List<String>> rows) {
        line(columns);
        line(columns.stream().map(_ -> "---").toList());
        rows.forEach(this::line);
    }

    private void line(List<String> cells) {
        page.append(
                cells.stream().map(cell -> cell.replace("|", "\\|")).collect(Collectors.joining(" | ", "| ", " |\n")));
    }
}
