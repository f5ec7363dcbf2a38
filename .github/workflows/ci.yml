name: CI
on: [push, pull_request]
permissions:
  contents: read
jobs:
  checks:
    # Linux only, because `.ci/run` installs servers with apt-get. The conformance data is not part of the repository,
    # so those tests are reported as not run.
    name: Shard ${{ matrix.shard }}
    runs-on: ubuntu-latest
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4]
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
          cache-dependency-path: |
            package-lock.json
            site/package-lock.json
      - uses: actions/setup-python@v6
        with:
          python-version: '3.15'
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - uses: actions/setup-go@v7
        with:
          go-version-file: examples/implementation/etcd/go.mod
          cache-dependency-path: examples/implementation/etcd/go.sum
      - run: bash .ci/run --shard ${{ matrix.shard }}/4
  platforms:
    name: Installed package (${{ matrix.os }})
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, macos-latest, windows-latest]
    defaults:
      run:
        shell: bash
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: npm ci
      - name: Check a model and a simulation in new projects
        run: bash .ci/smoke
      # The unit tests need POSIX shells, signals and symbolic links.
      - if: runner.os != 'Windows'
        run: npm test
