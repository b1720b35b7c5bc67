package io.highwater.broker.compatibility.security;

import static org.awaitility.Awaitility.await;

import io.highwater.broker.compatibility.RawConnection;
import io.highwater.broker.compatibility.matrix.RawRequests;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/// Runs `rights.cases`. Each request is sent by a user without ACLs, by users that lack one ACL, and by one with all.
record RightsTable(SecuredNode node, Admin admin) {
    private static final Pattern REVEALED =
            Pattern.compile("'(t|g|x|hidden)'|uthorizedOperations=\\d+|topicConfigErrorCode=29");

    private record Trial(String user, String api, List<String> rights, String json) {}

    /// @param rule `OPERATION TYPE name` with an optional `@host`; `name*` is a prefix, and a leading `!` denies
    static AclBinding acl(String user, String rule) {
        String[] words = rule.replace("!", "").split(" ");
        String name = words.length > 2 ? words[2] : "kafka-cluster";
        boolean isPrefix = name.matches(".+\\*");
        return new AclBinding(
                new ResourcePattern(
                        ResourceType.valueOf(words[1]),
                        isPrefix ? name.replace("*", "") : name,
                        isPrefix ? PatternType.PREFIXED : PatternType.LITERAL),
                new AccessControlEntry(
                        "User:" + user,
                        words.length > 3 ? words[3].substring(1) : "*",
                        AclOperation.valueOf(words[0]),
                        rule.startsWith("!") ? AclPermissionType.DENY : AclPermissionType.ALLOW));
    }

    static void grant(Admin admin, List<AclBinding> acls) throws Exception {
        admin.createAcls(acls).all().get();
        await().atMost(Duration.ofSeconds(30))
                .until(() ->
                        admin.describeAcls(AclBindingFilter.ANY).values().get().containsAll(acls));
    }

    /// Runs all cases and returns the APIs that they cover.
    Set<String> play(Transcript transcript) throws Exception {
        List<Trial> trials = trials();
        grant(
                admin,
                trials.stream()
                        .flatMap(trial -> trial.rights().stream().map(rule -> acl(trial.user(), rule)))
                        .toList());
        String id = admin.describeTopics(List.of("t"))
                .allTopicNames()
                .get()
                .get("t")
                .topicId()
                .toString();
        for (Trial trial : trials) {
            transcript.note(trial.api() + " " + trial.rights(), () -> ask(trial, id));
        }
        return trials.stream()
                .map(trial -> trial.api().replaceAll("^controller | .*", ""))
                .collect(Collectors.toSet());
    }

    private static List<Trial> trials() throws IOException {
        var trials = new ArrayList<Trial>();
        for (String line : Files.readAllLines(Transcript.FOLDER.resolve("rights.cases"))) {
            if (line.isBlank() || line.startsWith("#")) {
                continue;
            }
            String[] parts = line.split("\\s*\\|\\s*");
            List<String> all = parts[1].isEmpty() ? List.of() : List.of(parts[1].split(", "));
            var variants = new LinkedHashSet<List<String>>(List.of(List.of()));
            all.forEach(missing -> variants.add(
                    all.stream().filter(rule -> !rule.equals(missing)).toList()));
            variants.add(all);
            variants.forEach(rights -> trials.add(new Trial(
                    "u" + trials.size(), parts[0], rights, parts[2].replaceAll("(?<=[{ ])(\\w+): ", "\"$1\": "))));
        }
        return trials;
    }

    /// Sends the request. Returns a denial in full, and otherwise only the revealed names and rights.
    private String ask(Trial trial, String topicId) throws IOException {
        try (var connection =
                new RawConnection(trial.api().startsWith("controller ") ? node.controller() : node.open())) {
            SecuredNode.logIn(connection, trial.user());
            if (trial.api().equals("share-acknowledge")) {
                // ShareAcknowledge needs a share session.
                RawRequests.ask(
                        connection,
                        List.of("share-fetch"),
                        "{\"groupId\": \"s\", \"memberId\": \"%s\"}".formatted(trial.user()));
            }
            AbstractResponse response = RawRequests.ask(
                    connection,
                    List.of(trial.api().replace("controller ", "").split(" ")),
                    trial.json().replace("$ID", topicId).replace("$USER", trial.user()));
            String text = response.data().toString().replace(topicId, "<id>").replace(trial.user(), "<user>");
            if (!Pattern.compile("(?<!Config)[eE]rrorCode=(29|30|31|53|65)\\b")
                    .matcher(text)
                    .find()) {
                return "allowed "
                        + REVEALED.matcher(text)
                                .results()
                                .map(MatchResult::group)
                                .collect(Collectors.toCollection(TreeSet::new));
            }
            return text.replaceAll("port=\\d+|clusterId='[^']+'", "<own>")
                    .replaceAll(
                            "'Request .*? (needs \\w+ permission|is not authorized)\\.?'",
                            "'Cluster authorization failed.'");
        }
    }
}
