# shellcheck shell=bash disable=SC2154
# The part of ./highwater that serves the projects of 'new project'. It uses that script's variables and functions.

libraries=libs/bom,libs/outbox-starter,libs/saga,libs/rest-access,libs/outbox-router,event-contracts
libraries+=,testing/test-kit,testing/platform-testing,testing/highwater-testcontainers,testing/apache-kafka-testing

# Has the time at which the last build of the project began, and the Highwater that it was built with.
project_stamp=$project/target/highwater.built

# Maven's settings or options may have moved it.
find_local_repository() {
  local answer log
  answer=$(mktemp)
  log=$(cd / && mvn --batch-mode --quiet org.apache.maven.plugins:maven-help-plugin:3.5.1:evaluate \
    -Dexpression=settings.localRepository -Doutput="$answer" 2>&1) || printf '%s\n' "$log" >&2
  local_repository=$(<"$answer")
  rm -f "$answer"
  [ -n "$local_repository" ] || fail "Maven does not name its local repository"
}

install_libraries() { # [--if-outdated]
  prepare_maven
  find_local_repository
  # Has the time of the last installation, and the Highwater that it came from.
  local mark=$local_repository/io/highwater/installed-from
  if $archive; then
    [ -d "$home/libraries" ] || fail "this archive has no libraries; run './highwater install' in a checkout of its version"
    cp -R "$home/libraries/." "$local_repository"
  elif [ -n "${1:-}" ] && grep -qsxF "$home" "$mark" && [ -z "$(source_newer_than "$mark")" ]; then
    return 0
  else
    # The programs too, which saves the first start a second build.
    local programs=runner,broker-node/server,runner/application-host,outbox-relay,console
    spare_running_broker
    run_maven "$home" 'the libraries' -Punchecked -Dmaven.javadoc.skip -pl "$libraries,$programs" -am install
    printf '%s,\n' "$programs" >"$stamp"
  fi
  printf '%s\n' "$home" >"$mark"
  printf 'highwater: installed the libraries in %s\n' "$local_repository" >&2
}

# Writes the libraries for the archive, as a local repository has them: without checksums, metadata and times in names.
export_libraries() { # FOLDER
  local file
  rm -rf "$1"
  run_maven "$home" 'the libraries' -Punchecked -Dmaven.javadoc.skip -Dmaven.install.skip \
    -DaltDeploymentRepository="folder::file://${1//%/%25}" -pl "$libraries" -am deploy
  find "$1" -type f ! -name '*.jar' ! -name '*.pom' -delete
  find "$1" -type f -path '*-SNAPSHOT/*' | while IFS= read -r file; do
    mv "$file" "${file%/*}/$(sed -E 's/-[0-9]{8}\.[0-9]{6}-[0-9]+/-SNAPSHOT/' <<<"${file##*/}")"
  done
}

# The runner's hints name ./highwater, so that must be the Highwater which has last been used here.
link_script() {
  if [ -L "$project/highwater" ] || [ ! -e "$project/highwater" ]; then
    [ "$project/highwater" -ef "$home/highwater" ] || ln -sfn "$home/highwater" "$project/highwater" || true
  fi
}

# Prints a jar of the project that is missing, or a source that has changed.
what_to_build_in_project() {
  local service
  grep -qsxF "$home" "$project_stamp" || { printf '%s\n' "$project_stamp"; return; }
  for service in $(service_modules "$project"); do
    [ -f "$project/$service/target/$service.jar" ] || printf '%s\n' "$service"
  done
  source_newer_than "$project_stamp" "$project"
  $archive || source_newer_than "$project_stamp"
}

build_project() {
  [ -n "$(what_to_build_in_project)" ] || return 0
  install_libraries --if-outdated
  mkdir -p "$project/target"
  printf '%s\n' "$home" >"$project_stamp.next"
  # Maven would keep a resource that has been renamed or deleted, such as a migration.
  rm -rf "$project_stamp" "$project"/*/target/classes
  run_maven "$project" "$project" -Dmaven.test.skip package
  mv "$project_stamp.next" "$project_stamp"
}

rebuild_in_project() { # MODULE
  # Such a short build ends before the optimizing compiler pays off.
  MAVEN_OPTS="-XX:TieredStopAtLevel=1 ${MAVEN_OPTS:-}" rebuild "$project" "$1" -Dmaven.test.skip
}

# Writes the messages of a new service into the project's AsyncAPI document.
accept_contracts() {
  [ -f "$project/contracts/asyncapi.yaml" ] || return 0
  (run_maven "$project" contracts/asyncapi.yaml -pl contracts -Dcontracts.accept test) ||
    printf "highwater: the service is added, but its messages are not in asyncapi.yaml before 'mvn test -Dcontracts.accept'\n" >&2
}
