# shellcheck shell=sh
# Runs a command at the lowest priority, unless another process holds its lock.
# Closes standard output once it has the lock, which is all that in_background waits for.
#
# Arguments: "session" if it leads a session of its own (otherwise empty), the lock, the command.
set -u
session=$1 lock=$2
shift 2

# A lock is a symbolic link to its owner's process ID. After an hour, that ID belongs to another.
is_abandoned() {
  ! kill -0 "$(readlink "$lock")" || [ -n "$(find "$lock" -mmin +60)" ]
}

if ! ln -s "$$" "$lock"; then
  is_abandoned && rm -f "$lock" && ln -s "$$" "$lock" || exit 0
fi
trap '[ "$(readlink "$lock")" != "$$" ] || rm -f "$lock"' EXIT
trap 'exit 143' TERM
trap '' HUP
exec >/dev/null

# Linux shares the processors between sessions first, whatever the priorities within them.
[ -z "$session" ] || [ ! -w /proc/self/autogroup ] || echo 19 >/proc/self/autogroup
nice -n 19 "$@"
