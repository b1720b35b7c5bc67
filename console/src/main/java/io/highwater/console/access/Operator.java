package io.highwater.console.access;

/// The person at the browser.
///
/// @param token passed on to the services; empty on a platform without tokens
public record Operator(String name, String token) {
    /// Name of the request attribute, and so of the parameter of controllers.
    public static final String ATTRIBUTE = "operator";

    static final Operator ANYBODY = new Operator("operator", "");

    public boolean isSignedIn() {
        return !token.isEmpty();
    }

    @Override
    public String toString() {
        return name;
    }
}
