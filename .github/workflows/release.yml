# A tag such as v1.2.3 makes a draft release. Started by hand, the workflow only builds and tries. Manual: build/README.md
name: Release

on:
  push:
    tags: ["v*"]
  workflow_dispatch:

permissions:
  contents: read

concurrency: release-${{ github.ref }}

defaults:
  run:
    shell: bash

env:
  MAVEN_ARGS: --batch-mode --no-transfer-progress

jobs:
  version:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    outputs:
      version: ${{ steps.pom.outputs.version }}
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - name: Compare the tag with the POM
        id: pom
        run: |
          version=$(bash build/release/version)
          if [ "$GITHUB_REF_TYPE" = tag ] && [ "$GITHUB_REF_NAME" != "v$version" ]; then
            echo "::error::The tag is $GITHUB_REF_NAME, but pom.xml has the version $version."
            exit 1
          fi
          echo "version=$version" >>"$GITHUB_OUTPUT"

  gate:
    needs: version
    uses: ./.github/workflows/gate.yml

  libraries:
    needs: version
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    env:
      NAME: highwater-maven-repository-${{ needs.version.outputs.version }}
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - run: bash .ci/maven >>"$GITHUB_PATH"
      - run: mvn -Pquick -DskipTests deploy -DaltDeploymentRepository="folder::file://$RUNNER_TEMP/$NAME"
      - run: bash build/release/try-libraries "$RUNNER_TEMP/$NAME"
      - run: tar -czf "$NAME.tar.gz" -C "$RUNNER_TEMP" "$NAME"
      - uses: actions/upload-artifact@v6
        with:
          name: release-libraries
          path: "*.tar.gz"
          if-no-files-found: error

  archives-and-images:
    needs: version
    strategy:
      matrix:
        include:
          - {processor: amd64, os: ubuntu-24.04}
          - {processor: arm64, os: ubuntu-24.04-arm}
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    env:
      IMAGES: highwater-images-${{ needs.version.outputs.version }}-${{ matrix.processor }}.tar.gz
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - run: bash .ci/maven >>"$GITHUB_PATH"
      - run: ./highwater package
      - run: bash build/release/try-archives
      - name: Run the demo in containers, whose layers the next step reuses
        run: |
          docker compose up --build --wait
          docker compose run --rm --no-TTY demo
          docker compose down
      - run: bash build/release/images build
      - run: bash build/release/images save "build/archives/target/$IMAGES"
      - name: Keep one archive of the broker, which runs on both processors
        if: matrix.processor != 'amd64'
        run: rm build/archives/target/highwater-broker-*.tar.gz
      - uses: actions/upload-artifact@v6
        with:
          name: release-${{ matrix.processor }}
          path: build/archives/target/*.tar.gz
          if-no-files-found: error

  # Each destination has a job of its own, so that one that has failed can run again without repeating the others.
  draft:
    if: github.event_name == 'push'
    needs: [version, gate, libraries, archives-and-images]
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v7
        with:
          pattern: release-*
          merge-multiple: true
          path: target/release
      - name: Create the draft
        working-directory: target/release
        env:
          GH_TOKEN: ${{ github.token }}
          VERSION: ${{ needs.version.outputs.version }}
        run: |
          if gh release view "v$VERSION" >/dev/null 2>&1; then
            echo "::error::A release or draft v$VERSION exists. Delete it to release this version again."
            exit 1
          fi
          sha256sum -- *.tar.gz >SHA256SUMS
          awk '/^## / { wanted = $2 == ENVIRON["VERSION"]; next } wanted' ../../CHANGELOG.md |
            gh release create "v$VERSION" --draft --verify-tag --title "Highwater $VERSION" --notes-file - ./*

  maven-repository:
    if: vars.MAVEN_REPOSITORY_URL != ''
    needs: draft
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/download-artifact@v7
        with:
          name: release-libraries
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
          server-id: release
          server-username: MAVEN_USERNAME
          server-password: MAVEN_PASSWORD
      - name: Upload the files that were tried, and add their version to the repository's metadata
        env:
          URL: ${{ vars.MAVEN_REPOSITORY_URL }}
          MAVEN_USERNAME: ${{ secrets.MAVEN_USERNAME }}
          MAVEN_PASSWORD: ${{ secrets.MAVEN_PASSWORD }}
        run: |
          mkdir repository
          tar -xzf highwater-maven-repository-*.tar.gz -C repository --strip-components 1
          # 3.0.0 fails with "input contained no data" on a first upload.
          mvn org.codehaus.mojo:wagon-maven-plugin:2.0.2:merge-maven-repos \
            -Dwagon.source="file://$PWD/repository" -Dwagon.target="$URL" -Dwagon.targetId=release

  image-registry:
    if: vars.IMAGE_REGISTRY != ''
    needs: draft
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v7
        with:
          pattern: release-*64
          merge-multiple: true
          path: target/release
      - name: Push the images of both processors under one tag
        env:
          REGISTRY: ${{ vars.IMAGE_REGISTRY }}
          REGISTRY_USERNAME: ${{ secrets.REGISTRY_USERNAME }}
          REGISTRY_PASSWORD: ${{ secrets.REGISTRY_PASSWORD }}
        run: |
          printf %s "$REGISTRY_PASSWORD" | docker login "${REGISTRY%%/*}" --username "$REGISTRY_USERNAME" --password-stdin
          for images in target/release/highwater-images-*.tar.gz; do
            docker load --input "$images"
            bash build/release/images push "$REGISTRY"
          done
          bash build/release/images join "$REGISTRY"
