name: benchmark

on: pull_request

permissions:
  contents: read

jobs:
  compare:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # the base revision
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: '25' # to measure an older JDK, list it after 25, which Fizeau itself needs
          cache: maven
      - name: Install Fizeau
        run: |
          mkdir "$RUNNER_TEMP/fizeau"
          curl -fsSL "${URL:?set the repository variable FIZEAU_ARCHIVE_URL}" | tar -xz --strip-components 1 -C "$RUNNER_TEMP/fizeau"
        env:
          URL: ${{ vars.FIZEAU_ARCHIVE_URL }}
      - name: Compare with the base branch
        run: FIZEAU="$RUNNER_TEMP/fizeau/fizeau" sh ci/compare "origin/$GITHUB_BASE_REF" --suites roundtrip,throughput
      - uses: actions/upload-artifact@v7
        if: always()
        with:
          name: fizeau-run
          path: target/fizeau
