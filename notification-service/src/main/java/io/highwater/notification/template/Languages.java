package io.highwater.notification.template;

import com.ibm.icu.util.ULocale;
import java.util.Comparator;
import java.util.List;
import java.util.Locale.LanguageRange;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// The languages for which there are templates.
///
/// @param all BCP 47 tags, such as `en` or `zh-Hant`
public record Languages(Set<String> all) {
    public Languages {
        all = new TreeSet<>(all);
    }

    /// Returns the best match: the same language and script, and preferably the same country. For example, `de-DE`
    /// matches `de`, but `zh-TW` does not match `zh`, which has another script.
    ///
    /// @param wanted a language tag, or an `Accept-Language` list such as `de-DE,de;q=0.9,en;q=0.8`
    public Optional<String> bestFor(String wanted) {
        return all.contains(wanted)
                ? Optional.of(wanted)
                : ranges(wanted).stream().flatMap(range -> best(range).stream()).findFirst();
    }

    private Optional<String> best(String wanted) {
        var reader = full(wanted);
        return ULocale.forLanguageTag(wanted).getLanguage().isEmpty()
                ? Optional.empty()
                : all.stream()
                        .filter(language -> isReadable(full(language), reader))
                        .min(Comparator.comparing(
                                language -> !full(language).getCountry().equals(reader.getCountry())));
    }

    private static boolean isReadable(ULocale text, ULocale reader) {
        return text.getLanguage().equals(reader.getLanguage())
                && text.getScript().equals(reader.getScript());
    }

    /// Completes a language tag with its likely script and country.
    private static ULocale full(String language) {
        return ULocale.addLikelySubtags(ULocale.forLanguageTag(language));
    }

    private static List<String> ranges(String wanted) {
        try {
            return LanguageRange.parse(wanted.replace('_', '-')).stream()
                    .filter(range -> range.getWeight() > 0)
                    .map(LanguageRange::getRange)
                    .toList();
        } catch (IllegalArgumentException _) {
            return List.of();
        }
    }
}
