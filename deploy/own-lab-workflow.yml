# A nightly campaign for your own lab. Copy this file to .github/workflows of your project.
name: Campaign

on:
  schedule:
    - cron: '17 1 * * *'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  campaign:
    runs-on: ubuntu-latest
    env:
      LAB: ./my-lab.ts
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
          name: campaign
          path: results
