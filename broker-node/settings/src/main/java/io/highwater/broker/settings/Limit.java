package io.highwater.broker.settings;

import java.time.DateTimeException;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/// A constraint on a setting's values, in addition to their type.
sealed interface Limit {
    /// Whether a value is allowed. It must already be of the given type and in canonical form.
    boolean allows(Type type, String value);

    /// Describes the allowed values, completing the sentence "the value must be …".
    String words(Type type);

    /// Allows every value of the type.
    enum None implements Limit {
        NONE;

        @Override
        public boolean allows(Type type, String value) {
            return true;
        }

        @Override
        public String words(Type type) {
            return type.words();
        }
    }

    /// Allows numbers from `least` to `most`, and the value `special`, which may lie outside that range.
    record Range(long least, long most, long special) implements Limit {
        @Override
        public boolean allows(Type type, String value) {
            if (type == Type.DOUBLE) {
                double number = Double.parseDouble(value);
                return number >= least && (number <= most || most == Long.MAX_VALUE);
            }
            long number = Long.parseLong(value);
            return (number >= least && number <= most) || number == special;
        }

        @Override
        public String words(Type type) {
            String range = most == Long.MAX_VALUE ? ", at least " + least : " from " + least + " to " + most;
            return type.words() + range + (special == least ? "" : ", or " + special);
        }
    }

    /// Allows one of the given words, or a list of them.
    record Choice(List<String> words) implements Limit {
        @Override
        public boolean allows(Type type, String value) {
            return type == Type.LIST ? words.containsAll(Type.elements(value)) : words.contains(value);
        }

        @Override
        public String words(Type type) {
            return (type == Type.LIST ? "a list of some of " : "one of ")
                    + String.join(
                            ", ",
                            words.stream()
                                    .map(word -> word.isEmpty() ? "(empty)" : word)
                                    .toList());
        }
    }

    /// Allows strings of a specific syntax.
    enum Form implements Limit {
        THROTTLED_REPLICAS("*, or a list of partition:broker pairs such as 0:1,1:2"),
        OFFSET_RESET("latest, earliest, or by_duration: and a duration like PT1H"),
        NOT_INTERNAL("a name that does not start with __"),
        CLIENT_MATCH("a list of attribute=regular expression, with the attributes client_id, client_instance_id,"
                + " client_software_name, client_software_version, client_source_address, client_source_port");

        private static final List<String> CLIENT_ATTRIBUTES = List.of(
                "client_id",
                "client_instance_id",
                "client_software_name",
                "client_software_version",
                "client_source_address",
                "client_source_port");
        private static final String BY_DURATION = "by_duration:";

        private final String words;

        Form(String words) {
            this.words = words;
        }

        @Override
        public String words(Type type) {
            return words;
        }

        @Override
        public boolean allows(Type type, String value) {
            return switch (this) {
                case THROTTLED_REPLICAS -> value.equals("*") || allAre(value, Form::isReplica);
                case OFFSET_RESET -> isOffsetReset(value);
                case NOT_INTERNAL -> !value.startsWith("__");
                case CLIENT_MATCH -> allAre(value, Form::isClientMatch);
            };
        }

        private static boolean allAre(String list, java.util.function.Predicate<String> form) {
            return Type.elements(list).stream().allMatch(form);
        }

        private static boolean isReplica(String element) {
            int colon = element.indexOf(':');
            return colon > 0 && areDigits(element.substring(0, colon)) && areDigits(element.substring(colon + 1));
        }

        private static boolean areDigits(String text) {
            return !text.isEmpty() && text.chars().allMatch(digit -> digit >= '0' && digit <= '9');
        }

        private static boolean isOffsetReset(String value) {
            if (!value.startsWith(BY_DURATION)) {
                return value.equals("latest") || value.equals("earliest");
            }
            try {
                return !Duration.parse(value.substring(BY_DURATION.length())).isNegative();
            } catch (DateTimeException _) {
                return false;
            }
        }

        private static boolean isClientMatch(String element) {
            String[] parts = element.split("=", -1);
            if (parts.length != 2 || !CLIENT_ATTRIBUTES.contains(parts[0].strip()) || parts[1].isBlank()) {
                return false;
            }
            try {
                return Pattern.compile(parts[1].strip()) != null;
            } catch (PatternSyntaxException _) {
                return false;
            }
        }
    }
}
