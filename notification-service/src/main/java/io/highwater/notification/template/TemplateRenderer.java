package io.highwater.notification.template;

import io.highwater.contracts.orders.OrderEvent;
import io.highwater.contracts.orders.ReviewRequested;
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
import org.springframework.beans.PropertyAccessorFactory;

/// Renders the message for an event in a language. Missing templates fall back to English.
///
/// A template that refers to an unknown event field fails at startup instead of at sending. Bodies name the order and
/// the event, so that they are unique per customer: an SMS in doubt is looked up by its body.
public final class TemplateRenderer {
    /// The event classes that have templates.
    public static final List<Class<?>> TYPES = Stream.concat(
                    Stream.of(OrderEvent.class.getPermittedSubclasses()), Stream.<Class<?>>of(ReviewRequested.class))
            .toList();

    private static final String ENGLISH = "en";
    private static final Pattern FIELD = Pattern.compile("\\{(\\w+)}");
    private static final String SUBJECT = ".subject";
    private static final String CENTS = "Cents";

    private final Map<String, Properties> languages;
    private final Set<String> events;

    /// @param languages the templates of each language, which must include English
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

    /// Returns the names of the events that have templates, such as `OrderShipped`.
    public Set<String> events() {
        return events;
    }

    /// Renders the subject and body for `event`, which must be an instance of one of the [#TYPES].
    public MessageText render(Object event, String language) {
        var name = event.getClass().getSimpleName();
        var fields = fields(event, language);
        return new MessageText(
                fill(text(name + SUBJECT, language), fields), fill(text(name + ".body", language), fields), language);
    }

    private Map<String, String> fields(Object event, String language) {
        var fields = new HashMap<String, String>();
        var properties = PropertyAccessorFactory.forBeanPropertyAccess(event);
        for (var component : event.getClass().getRecordComponents()) {
            var value = String.valueOf(properties.getPropertyValue(component.getName()));
            fields.put(fieldOf(component), component.getName().endsWith(CENTS) ? money(Long.parseLong(value)) : value);
        }
        // The detail is internal: it may contain an operator's own words.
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

    /// Returns a field's placeholder name: `totalCents` becomes `{total}`, which is rendered as in `12.50`.
    private static String fieldOf(RecordComponent component) {
        var name = component.getName();
        return name.endsWith(CENTS) ? name.substring(0, name.length() - CENTS.length()) : name;
    }

    private static String money(long cents) {
        return String.format(Locale.ROOT, "%s.%02d", cents / 100, cents % 100);
    }
}
