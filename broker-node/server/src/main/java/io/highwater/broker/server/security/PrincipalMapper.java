package io.highwater.broker.server.security;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Maps the name in a certificate or Kerberos ticket to a user name. The first matching rule applies.
public final class PrincipalMapper {
    private static final String ESCAPED = "((?:\\\\.|[^\\\\/])*)";
    private static final Pattern FOR_CERTIFICATES =
            Pattern.compile("\\G\\s*(?:DEFAULT|RULE:" + ESCAPED + "/" + ESCAPED + "/([LU]?))\\s*(?:,|$)");
    private static final Pattern FOR_KERBEROS = Pattern.compile(
            "RULE:\\[(?<count>\\d+):(?<format>[^]]*)](?:\\((?<filter>[^)]*)\\))?(?:s/(?<from>[^/]*)/(?<to>[^/]*)/(?<all>g)?)?/?(?<case>[LU]?)");
    private static final Pattern REFERENCE = Pattern.compile("\\$(\\d)");

    private final List<Function<String, Optional<String>>> rules = new ArrayList<>();

    private PrincipalMapper() {}

    /// Parses comma-separated rules, each `DEFAULT` or `RULE:pattern/replacement/[LU]`.
    ///
    /// @throws IllegalArgumentException if a rule is malformed
    public static PrincipalMapper forCertificates(String text) {
        var names = new PrincipalMapper();
        int end = 0;
        for (Matcher rule = FOR_CERTIFICATES.matcher(text); rule.find(); end = rule.end()) {
            names.rules.add(
                    rule.group(1) == null
                            ? Optional::of
                            : replacing(Pattern.compile(rule.group(1)), rule.group(2), rule.group(3)));
        }
        if (!text.substring(end).isBlank()) {
            throw new IllegalArgumentException(
                    "'%s' is neither DEFAULT nor RULE:pattern/replacement/".formatted(text.substring(end)));
        }
        return names;
    }

    private static Function<String, Optional<String>> replacing(
            Pattern pattern, String replacement, String letterCase) {
        int groups = pattern.matcher("").groupCount();
        // A reference to a group that the pattern lacks is kept as a literal.
        String usable = REFERENCE
                .matcher(replacement)
                .replaceAll(reference -> Matcher.quoteReplacement(
                        (Integer.parseInt(reference.group(1)) > groups ? "\\" : "") + reference.group()));
        return name -> Optional.of(pattern.matcher(name))
                .filter(Matcher::matches)
                .map(match -> inCase(match.replaceAll(usable), letterCase));
    }

    /// Parses Kerberos `auth_to_local` rules, each `DEFAULT` or `RULE:[n:format](filter)s/from/to/g/[LU]`.
    ///
    /// @throws IllegalArgumentException if a rule is malformed
    public static PrincipalMapper forKerberos(List<String> texts, String defaultRealm) {
        var names = new PrincipalMapper();
        for (String text : texts) {
            Function<List<String>, Optional<String>> rule = text.equals("DEFAULT")
                    ? parts -> Optional.of(parts.get(1))
                            .filter(_ -> parts.getFirst().equals(defaultRealm))
                    : kerberosRule(text);
            names.rules.add(name -> rule.apply(realmAndComponents(name)));
        }
        return names;
    }

    private static List<String> realmAndComponents(String name) {
        int at = name.lastIndexOf('@');
        var parts = new ArrayList<>(List.of(name.substring(0, Math.max(at, 0)).split("/", -1)));
        parts.addFirst(name.substring(at + 1));
        return parts;
    }

    private static Function<List<String>, Optional<String>> kerberosRule(String text) {
        Matcher matcher = FOR_KERBEROS.matcher(text);
        if (!matcher.matches()) {
            throw new IllegalArgumentException(
                    "'%s' is neither DEFAULT nor RULE:[n:format](filter)s/from/to/".formatted(text));
        }
        MatchResult rule = matcher.toMatchResult();
        int count = Integer.parseInt(rule.group("count"));
        Pattern filter = Pattern.compile(Objects.requireNonNullElse(rule.group("filter"), ".*"));
        Pattern from = Pattern.compile(Objects.requireNonNullElse(rule.group("from"), ""));
        String to = Objects.requireNonNullElse(rule.group("to"), "");
        return parts -> Optional.of(rule.group("format"))
                .filter(_ -> parts.size() == count + 1)
                .map(format -> REFERENCE
                        .matcher(format)
                        .replaceAll(
                                reference -> Matcher.quoteReplacement(parts.get(Integer.parseInt(reference.group(1))))))
                .filter(filter.asMatchPredicate())
                .map(from::matcher)
                .map(match -> rule.group("all") == null ? match.replaceFirst(to) : match.replaceAll(to))
                .map(user -> inCase(user, rule.group("case")));
    }

    private static String inCase(String name, String letterCase) {
        return switch (letterCase) {
            case "L" -> name.toLowerCase(Locale.ROOT);
            case "U" -> name.toUpperCase(Locale.ROOT);
            default -> name;
        };
    }

    /// Maps a name with the first matching rule; empty if none matches.
    public Optional<Principal> user(String name) {
        return rules.stream()
                .flatMap(rule -> rule.apply(name).stream())
                .findFirst()
                .map(Principal::user);
    }
}
