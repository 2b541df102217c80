# Fails if any of the commands at the end does, such as for an invalid rule.
# Set the repository variable SKEW_ARCHIVE_URL to the location of your skew-VERSION.tar.gz.
# In another CI system, use the same commands.
name: Skew
on: [push, pull_request]
jobs:
  alerts:
    runs-on: ubuntu-latest
    env:
      SKEW_CACHE: "off" # a startup cache does not pay off for a few commands
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: 17
      - name: Install Skew
        env:
          SKEW_ARCHIVE_URL: ${{ vars.SKEW_ARCHIVE_URL }}
        run: |
          curl -fsSL -o "$RUNNER_TEMP/skew.tar.gz" "${SKEW_ARCHIVE_URL:?set this repository variable}"
          mkdir "$RUNNER_TEMP/skew"
          tar -xzf "$RUNNER_TEMP/skew.tar.gz" -C "$RUNNER_TEMP/skew" --strip-components 1
          echo "$RUNNER_TEMP/skew/bin" >> "$GITHUB_PATH"
