version: 2
updates:
  - package-ecosystem: maven
    directory: /
    schedule: {interval: weekly}
    commit-message: {prefix: build}
    # The gate is long, so patches share one pull request.
    groups:
      patches:
        update-types: [patch]
    ignore:
      - dependency-name: "io.highwater:*"
      # The broker's codecs and recorded responses follow this version, and one test needs an old client.
      - dependency-name: "org.apache.kafka:*"
      # A new major version cannot open existing data directories.
      - dependency-name: "io.zonky.test.postgres:*"
        update-types: ["version-update:semver-major"]

  - package-ecosystem: docker
    directory: /
    schedule: {interval: weekly}
    commit-message: {prefix: build}
    ignore:
      # Their tags follow the patches by themselves. Another Java or PostgreSQL needs more than a new tag.
      - dependency-name: eclipse-temurin
      - dependency-name: maven
      - dependency-name: postgres

  - package-ecosystem: github-actions
    directory: /
    schedule: {interval: monthly}
    commit-message: {prefix: build}
    groups:
      actions:
        patterns: ["*"]
