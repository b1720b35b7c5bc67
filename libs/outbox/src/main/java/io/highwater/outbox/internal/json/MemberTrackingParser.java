package io.highwater.outbox.internal.json;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.SerializableString;
import tools.jackson.core.TreeNode;
import tools.jackson.core.sym.PropertyNameMatcher;
import tools.jackson.core.type.ResolvedType;
import tools.jackson.core.type.TypeReference;

/// Notes the direct members of the objects and arrays that deserializers read through it.
///
/// It also checks the numbers, because Jackson passes a parser of its own for content that it has buffered.
final class MemberTrackingParser extends ExactNumberParser {
    private int depth;
    private Members current = new Members(Integer.MIN_VALUE);

    /// The members of one object or array.
    static final class Members {
        final List<String> names = new ArrayList<>();

        /// The number of values other than null.
        int valueCount;

        private final int depth;

        private Members(int depth) {
            this.depth = depth;
        }
    }

    private MemberTrackingParser(JsonParser delegate) {
        super(delegate);
    }

    /// Reuses the parser of an outer object, so that a token does not pass one parser for each level.
    static MemberTrackingParser of(JsonParser parser) {
        return parser instanceof MemberTrackingParser tracking ? tracking : new MemberTrackingParser(parser);
    }

    /// Runs `reading` on the object or array that has just begun. The parser may be at one of the object's names.
    Object read(Function<Members, Object> reading) {
        var outer = current;
        current = new Members(depth);
        if (hasToken(JsonToken.PROPERTY_NAME)) {
            current.names.add(currentName());
        }
        try {
            return reading.apply(current);
        } finally {
            current = outer;
        }
    }

    @Override
    public @Nullable JsonToken nextToken() {
        return track(super.nextToken());
    }

    @Override
    public @Nullable JsonToken nextValue() {
        var token = nextToken();
        return token == JsonToken.PROPERTY_NAME ? nextToken() : token;
    }

    @Override
    public @Nullable String nextName() {
        return track(super.nextName());
    }

    @Override
    public boolean nextName(SerializableString name) {
        return name.getValue().equals(nextName());
    }

    @Override
    public int nextNameMatch(PropertyNameMatcher matcher) {
        return track(super.nextNameMatch(matcher));
    }

    @Override
    public JsonParser skipChildren() {
        if (isExpectedStartObjectToken() || isExpectedStartArrayToken()) {
            track(super.skipChildren());
        }
        return this;
    }

    // The inherited methods below would read from the delegate, past this parser.

    @Override
    public <T> T readValueAs(Class<T> type) {
        return objectReadContext().readValue(this, type);
    }

    @Override
    public <T> T readValueAs(TypeReference<T> type) {
        return objectReadContext().readValue(this, type);
    }

    @Override
    @SuppressWarnings("TypeParameterUnusedInFormals") // Jackson's signature.
    public <T> T readValueAs(ResolvedType type) {
        return objectReadContext().readValue(this, type);
    }

    @Override
    @SuppressWarnings("TypeParameterUnusedInFormals") // Jackson's signature.
    public <T extends TreeNode> T readValueAsTree() {
        return objectReadContext().readTree(this);
    }

    private <T extends @Nullable Object> T track(T result) {
        var token = currentToken();
        if (token == null) {
            return result;
        }
        if (token.isStructEnd()) {
            depth--;
        } else if (depth == current.depth && token == JsonToken.PROPERTY_NAME) {
            current.names.add(currentName());
        } else if (depth == current.depth && token != JsonToken.VALUE_NULL) {
            current.valueCount++;
        }
        if (token.isStructStart()) {
            depth++;
        }
        return result;
    }
}
