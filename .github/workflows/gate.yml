name: Gate

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:

permissions:
  contents: read

concurrency:
  group: gate-${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  gate:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    # .ci/run installs Debian's packages, as root.
    container:
      image: debian:12
      # Without an init process, the processes that tests kill would remain as zombies.
      options: --init --shm-size=1g
    env:
      LANG: C.UTF-8
    steps:
      - name: Install git
        run: |
          apt-get update -qq
          apt-get install -y -qq --no-install-recommends ca-certificates git
          git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      # For Node.js, MinIO and Kubernetes.
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      # Not the cache of setup-java: it looks in $HOME, which in a container is not the home that Maven uses.
      - uses: actions/cache@v5
        with:
          path: /root/.m2/repository
          key: maven-${{ hashFiles('pom.xml') }}
          restore-keys: maven-
      # The job has the socket of the host's Docker, but not its loopback and folders, which the container tests need. So the
      # gate uses the embedded servers. The variable is not in env, where the runner's own docker commands would see it.
      - run: DOCKER_HOST=unix:///dev/null .ci/run
      - name: Keep the reports and logs
        if: failure()
        uses: actions/upload-artifact@v6
        with:
          name: reports
          path: |
            **/target/*-reports/
            system-tests/target/platform/logs/

  # These jobs have not run yet: see docs/systems.md.
  default-tier:
    strategy:
      fail-fast: false
      matrix:
        os: [macos-15, macos-15-intel, ubuntu-24.04-arm]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
          path: with space
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - run: bash "with space/.ci/maven" >>"$GITHUB_PATH"
      - name: Install the German messages
        if: runner.os == 'Linux'
        run: |
          sudo apt-get update -qq
          sudo apt-get install -y -qq language-pack-de
      - run: mvn --batch-mode --no-transfer-progress verify
        working-directory: with space
        env:
          LC_ALL: de_DE.UTF-8
          # The binaries for this system, also where Docker is at hand.
          HIGHWATER_TEST_SERVERS: embedded
      - name: Keep the reports and logs
        if: failure()
        uses: actions/upload-artifact@v6
        with:
          name: reports-${{ matrix.os }}
          path: |
            **/target/*-reports/
            **/system-tests/target/platform/logs/
