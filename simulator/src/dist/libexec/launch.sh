# shellcheck shell=sh
# Sourced by the launchers. Finds Java (setting java, jdk and feature) and defines launch.
#
#   JAVA_HOME       the Java installation, 17 or later (default: the java on PATH)
#   SKEW_JAVA_OPTS  additional JVM options, for example -Xmx4g; they override the defaults
#   SKEW_CACHE      directory for the class data archive and the runs of tune, or "off"
#   SKEW_CLASSPATH  jars or directories with additional systems, separated by colons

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

unsafe=
[ "$feature" -lt 24 ] || unsafe=--sun-misc-unsafe-memory-access=allow

# Sets compiler and collector for the given Skew arguments.
choose_jvm_options() {
  # With default thresholds, C2 spends more CPU time on inlining than it saves in a typical run.
  compiler='-XX:FreqInlineSize=80 -XX:Tier4InvocationThreshold=50000 -XX:Tier4MinInvocationThreshold=6000
    -XX:Tier4CompileThreshold=150000 -XX:Tier4BackEdgeThreshold=400000'
  # A short command is over before branch and type profiles pay for their collection. Unlike
  # -XX:TieredStopAtLevel=1, this keeps C2, which long scenarios need.
  unprofiled='-XX:+UnlockDiagnosticVMOptions -XX:-C1ProfileBranches -XX:-C1ProfileCalls
    -XX:-C1ProfileCheckcasts -XX:TypeProfileLevel=0 -XX:Tier3InvokeNotifyFreqLog=13
    -XX:C1InlineStackLimit=40'
  case " $* " in
    ' tune ' | ' tune -'* | *' --system'* | *' --scenario'* | *' --seeds'*) ;;
    ' tune '*) # the automatic plan, which takes about a minute
      compiler="$unprofiled -XX:FreqInlineSize=80 -XX:Tier4InvocationThreshold=15000
        -XX:Tier4MinInvocationThreshold=2000 -XX:Tier4CompileThreshold=40000 -XX:Tier4BackEdgeThreshold=120000"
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

# Whether the given Skew arguments take much less time than creating a class data archive does.
is_quick() {
  subcommand=
  for word; do
    case $word in
      --) break ;;
      --help | --help=* | --version | --version=* | -[hV]* | -v[hV]*) return 0 ;;
      -*) ;;
      *) subcommand=${subcommand:-$word} ;;
    esac
  done
  case $subcommand in
    '' | help | generate-completion | check | audit) return 0 ;;
    *) return 1 ;;
  esac
}

# Sets archive to a class data archive, which halves startup time. It is specific to one Java build
# and one set of jars, and the server has its own. Returns 1 if there is none.
find_class_archive() {
  case $cache in '' | off) return 1 ;; esac
  prefix=$cache/classes-$(printf '%s' "$jar$jdk$server" | checksum)
  archive=$prefix-$({ cat "$jdk/release"; ls -ln "$jar" "${jar%/*}/lib"; } 2>/dev/null | checksum).jsa
  [ -f "$archive" ] || [ -n "$quick" ] || create_class_archive
  [ -f "$archive" ]
}

create_class_archive() {
  mkdir -p "$cache" 2>/dev/null || return 1
  if [ ! -w "$cache" ] || [ -e "$archive.failed" ]; then
    return 1
  fi
  say "creating a startup cache (first run only)"
  rm -f "$prefix"-*.jsa "$prefix"-*.failed
  trap 'remove_partial_archive; exit 130' INT
  trap 'remove_partial_archive; exit 143' TERM HUP
  # Unlike -XX:ArchiveClassesAtExit, a class list also covers libraries that are built for old JVMs.
  if {
    "$java" ${unsafe:+"$unsafe"} -XX:DumpLoadedClassList="$archive.$$.list" -XX:+UseParallelGC \
      -XX:TieredStopAtLevel=1 -jar "$jar" warm-up ${server:+"$server"} "$scenarios/truth-crisis.yaml" \
      && "$java" -Xshare:dump -XX:SharedClassListFile="$archive.$$.list" -XX:SharedArchiveFile="$archive.$$" -cp "$jar"
  } >/dev/null 2>&1 </dev/null && [ -f "$archive.$$" ]; then
    mv -f "$archive.$$" "$archive"
  else
    : >"$archive.failed"
  fi
  remove_partial_archive
  trap - INT TERM HUP
}

remove_partial_archive() { rm -f "$archive.$$" "$archive.$$.list"; }

# Arguments: jar, scenario directory, default cache directory, then the arguments of Skew.
launch() {
  jar=$1 scenarios=$2 cache=${SKEW_CACHE:-$3}
  shift 3
  choose_jvm_options "$@"
  server=
  [ "${1:-}" != serve ] || server=--server
  quick=
  if is_quick "$@"; then quick=yes; fi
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
