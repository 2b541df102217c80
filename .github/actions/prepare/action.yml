name: Prepare
description: Provides both JDKs and micromamba to a job that runs in a Debian container.
runs:
  using: composite
  steps:
    - name: Trust the checkout, which belongs to the user of the runner
      shell: bash
      run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
    - uses: actions/setup-java@v5
      with:
        distribution: temurin
        # The last version is the default. Trace hashes are compared with the other.
        java-version: |
          25
          17
    - name: Tell the tests where JDK 25 is
      shell: bash
      run: echo "JAVA25_HOME=$JAVA_HOME_25_X64" >>"$GITHUB_ENV"
    - name: Install micromamba, which provides the programs that Debian lacks
      uses: mamba-org/setup-micromamba@v3
