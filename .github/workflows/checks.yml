name: checks

on:
  push:
    branches: [main]
  pull_request:
  release:
    types: [published]
  workflow_dispatch:
  schedule:
    - cron: '17 2 * * *' # nightly: smoke
    - cron: '47 3 * * 0' # weekly: all steps

permissions:
  contents: read

jobs:
  checks:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # 'run --against' needs the history
      - uses: ./.github/actions/setup
      # Runs as root, because the tests create network namespaces. The script installs its prerequisites.
      - run: sudo env "PATH=$PATH" "JAVA_HOME=$JAVA_HOME" .ci/run

  release-steps:
    if: github.event_name == 'release' || github.event_name == 'workflow_dispatch' || github.event_name == 'schedule'
    runs-on: ubuntu-24.04
    outputs:
      steps: ${{ steps.list.outputs.steps }}
    steps:
      - uses: actions/checkout@v7
      - id: list
        env:
          LIST: ${{ github.event.schedule == '17 2 * * *' && 'echo smoke' || '.ci/release --list' }}
        run: echo "steps=$($LIST | jq -cnR '[inputs]')" >>"$GITHUB_OUTPUT"

  release-checks:
    needs: release-steps
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        step: ${{ fromJSON(needs.release-steps.outputs.steps) }}
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
      - uses: ./.github/actions/setup
      - run: sudo env "PATH=$PATH" "JAVA_HOME=$JAVA_HOME" .ci/release ${{ matrix.step }}

  platforms:
    strategy:
      fail-fast: false
      matrix:
        runner: [macos-15, ubuntu-24.04-arm]
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: '25'
          cache: maven
      - run: ./mvnw -B -ntp verify
      - run: ./mvnw -B -ntp -Dfast -Prelease package
      - run: .ci/check-archive bench/target/fizeau-*.tar.gz

  archive:
    if: github.event_name == 'release'
    needs: checks # the steps of release-checks can fail by chance
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/setup
      - run: ./mvnw -B -ntp -Dfast -Prelease package
      - run: sudo env "PATH=$PATH" "JAVA_HOME=$JAVA_HOME" .ci/check-archive bench/target/fizeau-*.tar.gz
      - run: gh release upload "$TAG" bench/target/fizeau-*.tar.gz
        env:
          GH_TOKEN: ${{ github.token }}
          TAG: ${{ github.event.release.tag_name }}
