name: Build
on: [push, pull_request]
permissions: {contents: read}

jobs:
  build:
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with: {distribution: temurin, java-version: 25, cache: maven}
      # Highwater's libraries are not on Maven Central. Two repository variables specify the location of its sources.
      - name: Fetch Highwater, and the Maven that it needs
        env:
          URL: ${{ vars.HIGHWATER_GIT_URL }}
          REF: ${{ vars.HIGHWATER_GIT_REF }}
        run: |
          git clone "${URL:?set the repository variable HIGHWATER_GIT_URL}" "$RUNNER_TEMP/highwater"
          git -C "$RUNNER_TEMP/highwater" checkout "${REF:?set the repository variable HIGHWATER_GIT_REF to a tag or commit}"
          bash "$RUNNER_TEMP/highwater/.ci/maven" >>"$GITHUB_PATH"
      - name: Install Highwater's libraries
        run: bash "$RUNNER_TEMP/highwater/highwater" install
      - run: mvn --batch-mode --no-transfer-progress verify
