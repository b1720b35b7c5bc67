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

        Every key that the broker knows. The names are Apache Kafka's; keys that begin with `highwater.`, and
        `flush.mode`, are the broker's own.

        | scope | where it is set |
        |---|---|
        | read-only | in `server.properties` or with `--override`; it counts from the next start |
        | cluster-wide | there, and while brokers run with `kafka-configs.sh --entity-type brokers`, for one broker or for all |
        | cluster-wide, not in the file | only with `kafka-configs.sh` |
        | topic | with `kafka-configs.sh --entity-type topics`, or when the topic is created |
        | group, client metrics | with `kafka-configs.sh`, by the name of the group or subscription |

        A listener's keystore and truststore are an exception: they [can be replaced](security.md#tls) while the broker runs.

        The strongest value counts: the topic's own, the one set for a single broker, the one set for all brokers, the one in
        `server.properties`, the default.

        A `server.properties` of Apache Kafka starts this broker. In that file,

        | a key | leads to |
        |---|---|
        | without effect here: of a plug-in, a vendor, an older version of Kafka | a warning that names it |
        | that looks like a typing error, such as `num.partition` | an error that names the key that was meant |
        | that would be ignored although it bears on deletion or access, such as a topic's `retention.ms` | an error |
        | with a value that cannot be | an error that names what can be |
        | that asks for what is missing here: plug-ins, such as policies or another authorizer | an error |

        Values can stand elsewhere: `${env:…}`, `${file:…}` and `${dir:…}` work as in Apache Kafka, with
        `config.providers`.

        This page is generated. After a change of the table, write it anew with `mvn -Pquick -pl broker-node/settings -am test
        -Dtest=SettingsPageTest -Dsettings.page=write`.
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
                table(List.of("setting", "default", "values", "scope", "what it does"), rows);
            }
        }
    }

    private static List<String> effective(Setting<?> setting) {
        return List.of(
                code(setting.name()),
                defaultOf(setting),
                setting.allowed(),
                setting.scope().words(),
                setting.sentence());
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
                            ofBroker.scope().words(),
                            code(setting.name()) + synonym.unit()));
                }
            }
        }
        table(List.of("setting", "default", "scope", "default of"), rows);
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
