name: Thorough
on:
  schedule:
    - cron: '17 2 * * *'
  push:
    tags: ['v*']
  workflow_dispatch:
permissions:
  contents: read
jobs:
  areas:
    # All tiers, with every case of the subsampled tests, larger random inputs and the long proofs. Without the conformance data.
    name: ${{ matrix.area }}
    runs-on: ubuntu-latest
    timeout-minutes: 360
    strategy:
      fail-fast: false
      matrix:
        area: [static, package, pages, real-code, real-systems, catalogue, searches, commands]
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 24
          cache: npm
      - if: matrix.area == 'real-code'
        uses: actions/setup-go@v7
        with:
          go-version-file: examples/implementation/etcd/go.mod
          cache-dependency-path: examples/implementation/etcd/go.sum
      - run: bash .ci/run --thorough ${{ matrix.area }}
