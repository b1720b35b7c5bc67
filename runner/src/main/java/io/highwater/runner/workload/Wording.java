package io.highwater.runner.workload;

/// How reports speak of a workload's units.
///
/// @param any the singular with its article
/// @param done the participle for a unit that has come to its end
public record Wording(String singular, String any, String plural, String done) {
    public static final Wording UNITS = new Wording("unit", "a unit", "units", "done");

    public String count(long number) {
        return number + " " + (number == 1 ? singular : plural);
    }
}
