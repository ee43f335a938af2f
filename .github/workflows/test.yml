name: Test

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: test-${{ github.ref }}
  cancel-in-progress: true

jobs:
  suite:
    name: ${{ matrix.name }}
    strategy:
      fail-fast: false
      matrix:
        include:
          - { name: Tests, command: .ci/run }
          - { name: Tests for a release, command: .ci/run --release }
    runs-on: ubuntu-24.04
    # As root, the tests can install their servers and run the server's jobs as other users.
    container:
      image: node:26-bookworm
      options: --init
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-go@v6
        with:
          go-version-file: tests/interop/fixtures/go.mod
          cache-dependency-path: tests/interop/fixtures/go.sum
      - uses: mamba-org/setup-micromamba@v2
      - name: Install the tools that .ci/install-tools expects
        run: |
          micromamba create -y -q -p /opt/reference -c conda-forge moto flask flask-cors
          ln -s /opt/reference/bin/moto_server /usr/local/bin/
          git config --global --add safe.directory '*'
      - run: ${{ matrix.command }}

  main-job:
    name: Quickstart on ${{ matrix.os }} with Node ${{ matrix.node }}
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-24.04, macos-15, windows-2025]
        node: [26, latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-node@v6
        with:
          node-version: ${{ matrix.node }}
      - run: npm ci
      - run: npm run quickstart
      - if: runner.os == 'Windows'
        uses: actions/setup-go@v6
        with:
          go-version-file: tests/interop/fixtures/go.mod
          cache-dependency-path: tests/interop/fixtures/go.sum
      - if: runner.os == 'Windows'
        run: npx vitest run tests/e2e/windows

  image:
    name: Container images
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - run: docker build --tag landform . && docker run --rm landform version
      - run: docker build --tag landform-server --target server . && docker run --rm landform-server -help
