name: CI

on:
  push:
  pull_request:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: true

jobs:
  ci:
    runs-on: ubuntu-latest
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4]
    timeout-minutes: 45
    # Debian 12 with Node 26. With --init, the child processes of killed nodes are reaped.
    container:
      image: node:26-bookworm
      options: --init --shm-size=1g
    steps:
      - uses: actions/checkout@v7
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: npm install --global "$(node -p "require('./package.json').packageManager")"
      # `.ci/run` installs MySQL with it.
      - uses: mamba-org/setup-micromamba@v2
        with: { init-shell: none }
      - run: .ci/run ${{ matrix.shard }}/4

  # These have none of the servers.
  laptops:
    strategy:
      fail-fast: false
      matrix:
        os: [macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with: { node-version: 26, cache: npm }
      - run: npm ci
      - run: npm run build:pages
      - run: npm test
      - run: npm run test:slow
      # Installs the extras, whose links and commands differ on Windows.
      - run: npm run knip
