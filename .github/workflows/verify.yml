name: verify

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:
  workflow_call:

permissions:
  contents: read

jobs:
  verify:
    name: JDK ${{ matrix.java }}
    if: github.event_name != 'schedule'
    runs-on: ubuntu-latest
    # scripts/ci-machine installs the browser and the other programs of the tests from Debian's packages.
    container:
      image: debian:12
      options: --init --shm-size=1g
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        java: [17, 25]
    steps:
      - name: Install Git
        run: |
          apt-get update -qq
          apt-get install -y -qq --no-install-recommends ca-certificates git libatomic1
          git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v7
        with:
          # The tests build earlier releases from the history.
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: ${{ matrix.java }}
          cache: maven
      # The cache is in $HOME, which in a container is not the directory that Java takes for the user's home.
      - run: mkdir -p "$HOME/.m2" && ln -s "$HOME/.m2" /root/.m2
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - run: .ci/run

  readme:
    name: README on ${{ matrix.os }}
    if: github.event_name != 'schedule'
    runs-on: ${{ matrix.os }}
    timeout-minutes: 40
    strategy:
      fail-fast: false
      matrix:
        os: [macos-latest, windows-latest]
    defaults:
      run:
        shell: bash
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - run: ./mvnw -B -ntp -Dquick=demo package
      - name: Start the demo
        run: |
          java -jar raft-examples/target/counter.jar demo &
          trap 'kill $!' EXIT
          curl --fail --silent --show-error --retry 60 --retry-delay 1 --retry-connrefused http://127.0.0.1:8080/ > /dev/null
      - run: scripts/test

  sweep:
    name: Nightly ${{ matrix.job }}
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-latest
    container:
      image: debian:12
      options: --init --shm-size=1g
    timeout-minutes: 300
    strategy:
      fail-fast: false
      matrix:
        job: [simulations, processes, planted-bugs, simulator]
    steps:
      - name: Install Git
        run: |
          apt-get update -qq
          apt-get install -y -qq --no-install-recommends ca-certificates git libatomic1
          git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - run: mkdir -p "$HOME/.m2" && ln -s "$HOME/.m2" /root/.m2
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - run: scripts/ci-machine
      - run: .ci/nightly ${{ matrix.job }}
