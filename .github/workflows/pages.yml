name: Test and deploy

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

jobs:
  # Together these jobs run what .ci/run does.
  test:
    name: ${{ matrix.part }} ${{ matrix.shard }}
    strategy:
      fail-fast: false
      matrix:
        part: [unit, browser]
        shard: [1/3, 2/3, 3/3]
        include:
          - { part: static, shard: 1/1 }
    runs-on: ubuntu-latest
    # The screenshots were taken with Debian's Chromium and fonts.
    container: node:26-bookworm
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v4
      - if: matrix.part == 'browser'
        run: apt-get update && apt-get install -y chromium fonts-noto-cjk
      - run: npm test -- all --keep-going --only ${{ matrix.part }} --shard ${{ matrix.shard }}
      - if: matrix.part == 'static'
        uses: actions/upload-pages-artifact@v3
        with:
          path: dist

  newest-node:
    name: Newest Node, ${{ matrix.tests }}
    strategy:
      fail-fast: false
      matrix:
        tests: [quick, long --only unit]
    runs-on: ubuntu-latest
    container: node:current-bookworm
    timeout-minutes: 40
    steps:
      # This imitates a usual clone on Windows.
      - run: git config --system core.autocrlf true
      - uses: actions/checkout@v4
        with:
          path: my projects/highwater
      - run: npm test -- ${{ matrix.tests }}
        working-directory: my projects/highwater

  deploy:
    if: github.event_name == 'push'
    needs: [test, newest-node]
    runs-on: ubuntu-latest
    concurrency: pages
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: deployment
        uses: actions/deploy-pages@v4
