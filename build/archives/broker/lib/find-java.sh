# Sets $java to a Java 25 or newer: the one in JAVA_HOME, on the PATH, or in a folder where installers and IDEs put it.
for java in ${JAVA_HOME:+"$JAVA_HOME/bin/java"} java /usr/lib/jvm/*/bin/java ~/.sdkman/candidates/java/*/bin/java ~/.jdks/*/bin/java \
  /Library/Java/JavaVirtualMachines/*/Contents/Home/bin/java ~/Library/Java/JavaVirtualMachines/*/Contents/Home/bin/java; do
  case $("$java" -XshowSettings:properties -version 2>&1 </dev/null | sed -n 's/^ *java.specification.version = //p') in
    2[5-9] | [3-9][0-9]) return 0 ;;
  esac
done
echo "This needs Java 25 or newer (a runtime, JRE, is enough), and found none. Set JAVA_HOME to yours." >&2
exit 1
