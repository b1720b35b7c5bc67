package io.highwater.console.page.cluster;

import io.highwater.console.kafka.group.Group;
import io.highwater.console.kafka.group.Groups;
import io.highwater.console.reading.Readings;
import io.highwater.console.reading.Slice;
import java.util.Map;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.ModelAndView;

/// Shows groups with their lag and members.
@Controller
final class GroupsController {
    private final Groups groups;
    private final Readings readings;

    /// A group with one page of its partitions.
    record Details(Group group, Slice<Group.Position> positions) {}

    GroupsController(Groups groups, Readings readings) {
        this.groups = groups;
        this.readings = readings;
    }

    @GetMapping("/cluster/groups")
    ModelAndView list(@RequestParam(defaultValue = "") String q, @RequestParam(defaultValue = "1") int page) {
        return new ModelAndView(
                "cluster/groups/list",
                Map.of("q", q, "groups", readings.start(() -> groups.list(q.strip(), page), "groups", q, page)));
    }

    /// Shows one group. Its name is a query parameter because it can be any string, even `..`.
    @GetMapping("/cluster/group")
    ModelAndView show(@RequestParam String name, @RequestParam(defaultValue = "1") int page) {
        var members = readings.start(() -> Slice.of(groups.members(name), page), "members", name, page);
        var details =
                readings.start(() -> details(name, page), "group", name, page).required();
        Details known = details.content();
        boolean isShared = known != null && known.group.isShared();
        var view = new ModelAndView(
                "cluster/groups/group",
                Map.of("name", name, "details", details, "members", members, "isShared", isShared));
        return isShared
                ? view.addObject("rules", readings.start(() -> groups.deliveryRules(name), "rules", name))
                : view;
    }

    private Details details(String name, int page) {
        Group group = groups.get(name);
        return new Details(group, Slice.of(group.positions(), page));
    }
}
