package io.highwater.system;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;

/// Access rules for a service's routes, from its settings `highwater.rest.*-routes`.
record RouteAccess(List<String> publicRoutes, List<String> customerRoutes) {
    /// @param module the folder of the service
    static RouteAccess of(Path module) throws IOException {
        Path properties = module.resolve("src/main/resources/application.properties");
        String settings =
                Files.readString(Files.exists(properties) ? properties : properties.resolveSibling("application.yaml"));
        return new RouteAccess(routes(settings, "public-routes"), routes(settings, "customer-routes"));
    }

    String who(String method, String path) {
        if (publicRoutes.stream().anyMatch(route -> matches(route, method, path))) {
            return "anyone";
        }
        return customerRoutes.stream().anyMatch(route -> matches(route, method, path)) ? "customer" : "operator";
    }

    private static List<String> routes(String settings, String name) {
        var line = Pattern.compile("(?m)^[^#\\n]*" + name + "[=:] *(.+)$").matcher(settings);
        return line.find() ? Arrays.asList(line.group(1).split(" *, *")) : List.of();
    }

    /// @param route `/path/**` or `METHOD /path/*/more`
    private static boolean matches(String route, String method, String path) {
        String pattern = route.replace("/**", "(/.+)?").replace("*", "[^/]+");
        return path.matches(pattern) || (method + " " + path).matches(pattern);
    }
}
