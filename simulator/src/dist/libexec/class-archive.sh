# shellcheck shell=sh
# Creates a class data archive, or else ARCHIVE.failed. Deletes the archives of earlier builds.
#
# Arguments: archive, java, jar, a JVM option or nothing, then the arguments of warm-up.
# All paths are absolute, because the caller's directory may be gone before this ends.
set -u
archive=$1 java=$2 jar=$3 option=$4
shift 4

# Another process may have finished since the launcher looked.
[ ! -e "$archive" ] && [ ! -e "$archive.failed" ] || exit 0

prefix=${archive%-*}
work=$prefix-$$.tmp
rm -rf "$prefix"-*.jsa "$prefix"-*.failed "$prefix"-*.tmp
trap 'rm -rf "$work"' EXIT
trap 'exit 130' INT
trap 'exit 143' TERM HUP
mkdir "$work" && cd "$work" || exit

# Unlike -XX:ArchiveClassesAtExit, a class list also covers libraries that are built for old JVMs.
if "$java" -XX:DumpLoadedClassList=classes ${option:+"$option"} -XX:+UseSerialGC -XX:-UsePerfData \
  -XX:TieredStopAtLevel=1 "-Djava.io.tmpdir=$work" -jar "$jar" warm-up "$@" \
  && "$java" -Xshare:dump -XX:SharedClassListFile=classes -XX:SharedArchiveFile=archive -cp "$jar" \
  && [ -f archive ]; then
  mv -f archive "$archive"
elif [ -d "$work" ]; then # otherwise the cache was deleted meanwhile, which is no reason to give up
  : >"$archive.failed"
fi
