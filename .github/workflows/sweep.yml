name: Sweep

on:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  # Each run draws new seeds. Its log ends with the failures by kind, and the command that replays each.
  sweep:
    runs-on: ubuntu-latest
    container: node:26-bookworm
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v4
      - run: apt-get update && apt-get install -y chromium fonts-noto-cjk
      - run: npm run test:sweep -- --minutes 60
