name: Skew
description: Audit your monitoring, check alert rules, or evaluate them against simulated faults. Needs Java 17 or later.
inputs:
  command:
    description: audit, check or tune. The default is audit, or check if there is a project or arguments but no since.
    default: ""
  since:
    description: A branch or commit, such as the base of a pull request. The audit fails only for newer findings and regressions. Needs a checkout with fetch-depth 0.
    default: ""
  arguments:
    description: Files and options, one per line, without quotes. They are not read by a shell.
    default: ""
  archive:
    description: URL or path of a Skew archive. Without it, skew must be on the PATH.
    default: ""
  sha256:
    description: SHA-256 checksum of the archive. Required for a URL.
    default: ""
  working-directory:
    description: Directory in which Skew runs, and to which paths are relative.
    default: .
runs:
  using: composite
  steps:
    - name: Run Skew
      shell: bash
      working-directory: ${{ inputs.working-directory }}
      # Inputs reach the script only as variables, so that they stay text.
      env:
        INPUT_COMMAND: ${{ inputs.command }}
        INPUT_SINCE: ${{ inputs.since }}
        INPUT_ARGUMENTS: ${{ inputs.arguments }}
        INPUT_ARCHIVE: ${{ inputs.archive }}
        INPUT_SHA256: ${{ inputs.sha256 }}
      run: |
        fail() { echo "skew: $1" >&2; exit 2; }
        if [[ -z $INPUT_COMMAND ]]; then
          INPUT_COMMAND=audit
          if [[ -z $INPUT_SINCE && (-n $INPUT_ARGUMENTS || -f scenario.yaml || -f skew-project.yaml) ]]; then
            INPUT_COMMAND=check
          fi
        fi
        [[ -z $INPUT_SINCE || $INPUT_COMMAND == audit ]] || fail "since requires the command audit"
        [[ $INPUT_COMMAND =~ ^(audit|check|tune)$ ]] || fail "command must be audit, check or tune"

        if [[ -n $INPUT_ARCHIVE ]]; then
          home=$(mktemp -d "$RUNNER_TEMP/skew.XXXXXX")
          archive=$INPUT_ARCHIVE
          if [[ $archive == *://* ]]; then
            [[ -n $INPUT_SHA256 ]] || fail "sha256 is required if archive is a URL"
            curl -fsSL --globoff --retry 3 -o "$home/archive" --url "$archive"
            archive=$home/archive
          fi
          if [[ -n $INPUT_SHA256 ]]; then
            actual=$(sha256sum <"$archive" 2>/dev/null || shasum -a 256 <"$archive")
            [[ ${actual%% *} == "$INPUT_SHA256" ]] || fail "the archive's checksum is ${actual%% *}, which differs from sha256"
          fi
          tar -xzf - -C "$home" --strip-components 1 <"$archive"
          PATH=$home/bin:$PATH
          echo "$home/bin" >>"$GITHUB_PATH"
        fi
        command -v skew >/dev/null || fail "no skew on PATH; set archive"

        set -- "$INPUT_COMMAND"
        [[ -z $INPUT_SINCE ]] || set -- "$@" "--since=$INPUT_SINCE"
        while IFS= read -r argument; do
          [[ -z $argument ]] || set -- "$@" "$argument"
        done <<<"$INPUT_ARGUMENTS"
        # A startup cache does not pay off for one command.
        SKEW_CACHE=${SKEW_CACHE:-off} skew "$@"
