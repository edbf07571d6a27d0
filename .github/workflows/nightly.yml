name: Nightly

on:
  schedule:
    - cron: '17 1 * * *'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  labs:
    runs-on: ubuntu-latest
    outputs:
      names: ${{ steps.list.outputs.names }}
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with: { node-version: 26, cache: npm }
      - run: npm ci
      - id: list
        run: echo "names=$(npx --no-install lockstep list --json | jq -c '[.labs[].name]')" >> "$GITHUB_OUTPUT"

  campaign:
    needs: labs
    runs-on: ubuntu-latest
    strategy:
      fail-fast: false
      matrix:
        lab: ${{ fromJSON(needs.labs.outputs.names) }}
    env:
      LAB: ${{ matrix.lab }}
      RUNS: 100000
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with: { node-version: 26, cache: npm }
      - run: npm ci
      # Each night has new seeds.
      - run: npx --no-install lockstep campaign start "$LAB" --runs "$RUNS" --seed $((GITHUB_RUN_NUMBER * RUNS)) --results results
      - if: always()
        uses: actions/upload-artifact@v7
        with:
          name: campaign-${{ matrix.lab }}
          path: results

  full:
    runs-on: ubuntu-latest
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4]
        # Once as for a release, and once with far more seeds.
        long: [0, 1]
        part: ['']
        include:
          - { shard: 1, long: 0, part: nightly }
    container:
      image: node:26-bookworm
      # Without this capability, Docker refuses the network namespace of Seata's tests.
      options: --init --shm-size=1g --cap-add=SYS_ADMIN
    env:
      LOCKSTEP_LONG: ${{ matrix.long }}
    steps:
      # The last release's tests come from the history.
      - uses: actions/checkout@v7
        with: { fetch-depth: 0 }
      - run: git config --global --add safe.directory '*'
      - run: npm install --global "$(node -p "require('./package.json').packageManager")"
      - uses: mamba-org/setup-micromamba@v2
        with: { init-shell: none }
      - run: .ci/full ${{ matrix.part }} ${{ matrix.shard }}/4

  release:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with: { node-version: 26, cache: npm }
      - run: npm run release -- --dry-run
