package io.highwater.notification.template;

import io.highwater.contracts.orders.OrderEvent;
import io.highwater.contracts.orders.ReviewRequested;
import io.highwater.outbox.RecordFields;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Renders the text of an event in a language. What a language lacks is said in English.
///
/// A text that names a field its event does not have is refused at the start, not when a customer is to read it. Bodies
/// name order and event, so that no two of one customer are alike: an SMS in doubt is looked for by its text.
public final class TemplateRenderer {
    /// The records that have texts.
    public static final List<Class<?>> TYPES = Stream.concat(
                    Stream.of(OrderEvent.class.getPermittedSubclasses()), Stream.<Class<?>>of(ReviewRequested.class))
            .toList();

    private static final String ENGLISH = "en";
    private static final Pattern FIELD = Pattern.compile("\\{(\\w+)}");
    private static final String SUBJECT = ".subject";
    private static final String CENTS = "Cents";

    private final Map<String, Properties> languages;
    private final Set<String> events;

    /// @param languages texts by key, by language; English among them
    public TemplateRenderer(Map<String, Properties> languages) {
        this.languages = Map.copyOf(languages);
        this.events = of(ENGLISH).stringPropertyNames().stream()
                .filter(key -> key.endsWith(SUBJECT))
                .map(key -> key.substring(0, key.length() - SUBJECT.length()))
                .collect(Collectors.toCollection(TreeSet::new));
        TYPES.forEach(this::check);
    }

    public Languages languages() {
        return new Languages(languages.keySet());
    }

    /// Names of the events that there are texts for: `OrderShipped`.
    public Set<String> events() {
        return events;
    }

    /// What to say about `event`, which is of one of the [#TYPES].
    public MessageText render(Object event, String language) {
        var name = event.getClass().getSimpleName();
        var fields = fields(event, language);
        return new MessageText(
                fill(text(name + SUBJECT, language), fields), fill(text(name + ".body", language), fields), language);
    }

    private Map<String, String> fields(Object event, String language) {
        var fields = new HashMap<String, String>();
        for (var component : RecordFields.of(event)) {
            var value = String.valueOf(RecordFields.valueOf(event, component));
            fields.put(fieldOf(component), component.getName().endsWith(CENTS) ? money(Long.parseLong(value)) : value);
        }
        // The reason's detail is for operators: it may contain their own words.
        fields.remove("detail");
        fields.computeIfPresent("reason", (_, reason) -> words(reason, language));
        return fields;
    }

    private String words(String reason, String language) {
        var own = "reason." + reason;
        return text(of(ENGLISH).containsKey(own) || of(language).containsKey(own) ? own : "reason.other", language);
    }

    private String text(String key, String language) {
        var text = of(language).getProperty(key, of(ENGLISH).getProperty(key));
        if (text == null) {
            throw new IllegalStateException("no text %s in English".formatted(key));
        }
        return text;
    }

    private Properties of(String language) {
        return languages.getOrDefault(language, languages.getOrDefault(ENGLISH, new Properties()));
    }

    private static String fill(String text, Map<String, String> fields) {
        return FIELD.matcher(text)
                .replaceAll(match -> Matcher.quoteReplacement(fields.getOrDefault(match.group(1), "")));
    }

    private void check(Class<?> event) {
        var known = Arrays.stream(event.getRecordComponents())
                .map(TemplateRenderer::fieldOf)
                .filter(field -> !field.equals("detail"))
                .collect(Collectors.toCollection(TreeSet::new));
        languages.forEach((language, texts) -> texts.stringPropertyNames().stream()
                .filter(key -> key.startsWith(event.getSimpleName() + "."))
                .forEach(key -> FIELD.matcher(texts.getProperty(key))
                        .results()
                        .map(MatchResult::group)
                        .map(field -> field.substring(1, field.length() - 1))
                        .filter(field -> !known.contains(field))
                        .forEach(field -> {
                            throw new IllegalArgumentException("the text %s (%s) names {%s}, but %s has only %s"
                                    .formatted(key, language, field, event.getSimpleName(), known));
                        })));
    }

    /// `totalCents` is read as `{total}`, in whole units of money.
    private static String fieldOf(RecordComponent component) {
        var name = component.getName();
        return name.endsWith(CENTS) ? name.substring(0, name.length() - CENTS.length()) : name;
    }

    private static String money(long cents) {
        return String.format(Locale.ROOT, "%s.%02d", cents / 100, cents % 100);
    }
}
