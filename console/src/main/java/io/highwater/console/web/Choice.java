package io.highwater.console.web;

import java.util.List;

/// One option of a filter.
public record Choice(String code, boolean isChosen) {
    public static List<Choice> among(List<String> codes, String chosen) {
        return codes.stream().map(code -> new Choice(code, code.equals(chosen))).toList();
    }
}
