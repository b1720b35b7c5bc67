package io.highwater.insights.web;

import io.highwater.insights.projection.Progress;
import io.highwater.insights.projection.ProjectionSnapshot;
import io.highwater.insights.projection.ProjectionSupervisor;
import java.net.URI;
import java.util.Optional;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/// Shows the progress of projections, and starts rebuilds.
@RestController
@RequestMapping("/insights")
class GenerationsController {
    record Status(Optional<Progress> serving, Optional<Progress> building, String trouble) {}

    record Rebuild(int generation) {}

    private final ProjectionSupervisor supervisor;

    GenerationsController(ProjectionSupervisor supervisor) {
        this.supervisor = supervisor;
    }

    @GetMapping("/status")
    Status status() {
        ProjectionSnapshot view = supervisor.view();
        return new Status(
                view.serving().map(ProjectionSnapshot.Running::progress),
                view.building().map(ProjectionSnapshot.Running::progress),
                view.trouble());
    }

    @PostMapping("/rebuild")
    ResponseEntity<Rebuild> rebuild(@RequestParam(defaultValue = "false") boolean force) throws InterruptedException {
        return ResponseEntity.accepted()
                .location(URI.create("/insights/status"))
                .body(new Rebuild(supervisor.rebuild(force)));
    }
}
