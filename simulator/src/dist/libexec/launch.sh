# shellcheck shell=sh
# Sourced by the launchers, which first set libexec to this directory. Finds Java (setting java,
# jdk and feature) and defines launch.
#
#   JAVA_HOME       the Java installation, 17 or later (default: the java on PATH)
#   SKEW_JAVA_OPTS  additional JVM options, for example -Xmx4g; they override the defaults
#   SKEW_CACHE      directory for the class data archive and the runs of tune, or "off"
#   SKEW_CACHE_WAIT if not empty, a missing class data archive is created before the command starts
#   SKEW_CLASSPATH  jars or directories with additional systems, separated by colons
#   SKEW_PEKKO_CLASSPATH  the classes and libraries that simulated Pekko nodes run

say() { printf 'skew: %s\n' "$*" >&2; }
fail() { say "$@"; exit 3; }

if [ -n "${JAVA_HOME:-}" ]; then
  java=$JAVA_HOME/bin/java
  [ -x "$java" ] || fail "JAVA_HOME is $JAVA_HOME, which has no bin/java. Set it to Java 17 or later."
else
  java=$(command -v java) || fail "no java on PATH. Install Java 17 or later, or set JAVA_HOME."
fi

# Reading the release file is faster than running java -version.
while [ -L "$java" ]; do
  target=$(readlink "$java")
  case $target in
    /*) java=$target ;;
    *) java=$(dirname "$java")/$target ;;
  esac
done
jdk=$(CDPATH='' cd -P "$(dirname "$java")/.." && pwd)
version=$(sed -n 's/^JAVA_VERSION="\([^"]*\)".*/\1/p' "$jdk/release" 2>/dev/null || true)
[ -n "$version" ] || version=$("$java" -version 2>&1 | sed -n 's/.*version "\([^"]*\)".*/\1/p')
feature=${version%%[!0-9]*}
[ "${feature:-0}" -ge 17 ] 2>/dev/null \
  || fail "Java 17 or later is required, found ${version:-an unknown version} in $jdk. Set JAVA_HOME to a newer one."

# The directory in which a checkout builds the manual's site.
manual=

unsafe=
[ "$feature" -lt 24 ] || unsafe=--sun-misc-unsafe-memory-access=allow

# Sets compiler and collector for the given Skew arguments.
choose_jvm_options() {
  # With default thresholds, C2 spends more CPU time on inlining than it saves in a typical run.
  compiler='-XX:FreqInlineSize=80 -XX:Tier4InvocationThreshold=50000 -XX:Tier4MinInvocationThreshold=6000
    -XX:Tier4CompileThreshold=150000 -XX:Tier4BackEdgeThreshold=400000'
  # Within a few minutes, branch and type profiles do not pay for their collection. Unlike
  # -XX:TieredStopAtLevel=1, this keeps C2, which long scenarios and maps that are not cached need.
  unprofiled='-XX:+UnlockDiagnosticVMOptions -XX:-C1ProfileBranches -XX:-C1ProfileCalls
    -XX:-C1ProfileCheckcasts -XX:TypeProfileLevel=0 -XX:Tier3InvokeNotifyFreqLog=13
    -XX:C1InlineStackLimit=40'
  case " $* " in
    *' --scenario'* | *' --seeds'* | *' --exhaustive'*) ;;
    ' tune ' | ' tune -'* | ' tune '*' --system'*) compiler="$compiler $unprofiled" ;; # a map
    ' tune '*) # the automatic plan, which takes about a minute
      compiler="$unprofiled -XX:FreqInlineSize=80 -XX:Tier4InvocationThreshold=15000
        -XX:Tier4MinInvocationThreshold=2000 -XX:Tier4CompileThreshold=40000 -XX:Tier4BackEdgeThreshold=120000"
      ;;
  esac
  # These end before C2 has finished its first methods.
  case ${1:-help} in
    check | audit | init | list | show | test-rules | scrape-config | people | chaos | help | --help | --help-all | --version)
      compiler=-XX:TieredStopAtLevel=1
      ;;
  esac
  runs=1
  case " $* " in
    ' mcp '*) ;;
    ' tune '* | ' search '* | ' fidelity '* | ' score '* | *' --seeds'*)
      runs=$(getconf _NPROCESSORS_ONLN 2>/dev/null || echo 1)
      [ "$runs" -le 16 ] || runs=16
      ;;
    ' run '* | ' query '* | ' sql '* | ' dashboard '* | ' shell '* | ' replay '* | ' import '* | ' fork '*)
      compiler="$compiler $unprofiled"
      # A single run also spends much of its time in the interpreter, so methods are compiled sooner.
      compiler="$compiler -XX:Tier3InvocationThreshold=60 -XX:Tier3MinInvocationThreshold=30
        -XX:Tier3CompileThreshold=500 -XX:Tier3BackEdgeThreshold=5000 -XX:Tier0InvokeNotifyFreqLog=5"
      ;;
  esac
  # Most objects die young, and the survivors are history that lasts for the run, so they are
  # promoted at once. More than 192 MB of young generation per parallel run gains nothing.
  collector="-XX:+UseParallelGC -XX:MaxTenuringThreshold=0 -Xmn$((192 * runs))m"
  # A full collection of a busy server would stop the clocks of its sandboxes for over a second.
  [ "${1:-}" != serve ] || collector=-XX:+UseG1GC
  case "${SKEW_JAVA_OPTS:-} " in
    *-XX:+Use*'GC '*) collector= ;;
  esac
}

checksum() { cksum | cut -d ' ' -f 1; }

# Whether the given Skew arguments only ask about the program, which starts no background work.
is_inquiry() {
  subcommand=
  for word; do
    case $word in
      --) break ;;
      --help | --help-all | --help=* | --version | --version=* | -[hV]* | -v[hV]*) return 0 ;;
      -*) ;;
      *) subcommand=${subcommand:-$word} ;;
    esac
  done
  case $subcommand in
    '' | help | generate-completion) return 0 ;;
    *) return 1 ;;
  esac
}

# Arguments: a lock, then a command that may outlive Skew. It inherits no pipe and no terminal.
in_background() {
  setsid=$(command -v setsid) || setsid=
  : "$(
    ${setsid:+"$setsid"} sh "${libexec:?}/background.sh" "${setsid:+session}" "$@" \
      </dev/null 2>/dev/null 3>&- 4>&- 5>&- 6>&- 7>&- 8>&- 9>&- &
  )"
}

absolute() {
  case $1 in
    /*) printf '%s' "$1" ;;
    *) printf '%s/%s' "$PWD" "$1" ;;
  esac
}

# Sets archive to a class data archive, which halves startup time. It is specific to one Java build
# and one set of jars, and the server has its own. Returns 1 if there is none yet.
find_class_archive() {
  case $cache in '' | off) return 1 ;; esac
  prefix=$cache/classes-$(printf '%s' "$jar$jdk$server" | checksum)
  archive=$prefix-$({ cat "$jdk/release"; ls -ln "$jar" "${jar%/*}/lib"; } 2>/dev/null | checksum).jsa
  [ -f "$archive" ] || [ -n "$inquiry" ] || create_class_archive
  [ -f "$archive" ]
}

create_class_archive() {
  [ ! -e "$archive.failed" ] && mkdir -p "$cache" 2>/dev/null && [ -w "$cache" ] || return 0
  set -- sh "$libexec/class-archive.sh" "$(absolute "$archive")" "$(absolute "$java")" "$jar" "$unsafe" \
    ${server:+"$server"} "$scenarios/truth-crisis.yaml"
  if [ -n "${SKEW_CACHE_WAIT:-}" ]; then
    say "creating a startup cache"
    "$@" </dev/null >/dev/null 2>&1
  else
    in_background "$(absolute "$prefix.lock")" "$@"
  fi
}

# Arguments: jar, scenario directory, default cache directory, then the arguments of Skew.
launch() {
  jar=$1 scenarios=$2 cache=${SKEW_CACHE:-$3}
  shift 3
  choose_jvm_options "$@"
  server=
  [ "${1:-}" != serve ] || server=--server
  inquiry=
  if is_inquiry "$@"; then inquiry=yes; fi
  if [ -n "${SKEW_CLASSPATH:-}" ]; then
    rest=$SKEW_CLASSPATH:
    while [ -n "$rest" ]; do
      entry=${rest%%:*} rest=${rest#*:}
      [ -e "${entry%\*}" ] || fail "SKEW_CLASSPATH: no such file or directory: $entry"
    done
    set -- -cp "$jar:$SKEW_CLASSPATH" dev.skew.serve.cli.Main "$@"
  else
    set -- -jar "$jar" "$@"
  fi
  # shellcheck disable=SC2086 # the options are meant to be split
  set -- $collector $compiler ${SKEW_JAVA_OPTS:-} "$@"

  # Suggested commands name the program as the user did.
  program=$0
  [ "$(command -v skew || true)" != "$0" ] || program=skew
  set -- "-Dskew.program=$program" "-Dskew.scenarios=$scenarios" "$@"
  [ -z "$manual" ] || set -- "-Dskew.manual=$manual" "$@"
  # JVM log lines must stay out of standard output.
  set -- ${unsafe:+"$unsafe"} -XX:-UsePerfData -Xlog:disable -Xlog:all=error:stderr "$@"
  [ "$(uname -s)" != Linux ] || set -- -XX:+UseTransparentHugePages "$@"
  if find_class_archive; then
    set -- -XX:SharedArchiveFile="$archive" -Xshare:auto "$@"
  fi

  [ ! -t 0 ] || set -- -Dskew.terminal.in=true "$@"
  [ ! -t 2 ] || set -- -Dskew.terminal.err=true "$@"
  if [ -t 1 ]; then
    size=$(stty size 2>/dev/null </dev/tty) || size=
    set -- -Dskew.terminal.out=true "-Dskew.terminal.columns=${size#* }" "$@"
  fi
  exec "$java" "$@"
}
