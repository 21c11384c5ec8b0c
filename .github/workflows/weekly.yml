# The suites that are too slow for every change: the labs, the fuzzers, every installation and the full-size properties.
name: weekly
on:
  schedule: [{ cron: "17 3 * * 0" }]
  workflow_dispatch:
permissions: { contents: read }
jobs:
  full:
    runs-on: ubuntu-latest
    timeout-minutes: 330
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with: { node-version: 24, cache: npm }
      - uses: actions/setup-java@v4
        with: { distribution: temurin, java-version: 17 }
      - uses: mamba-org/setup-micromamba@v2
      # The tunnels and labs need root for their network namespaces.
      - run: sudo --preserve-env env "PATH=$PATH" .ci/run --full
      - uses: actions/upload-artifact@v4
        if: failure()
        with: { name: logs, path: .cache/ci, include-hidden-files: true }
