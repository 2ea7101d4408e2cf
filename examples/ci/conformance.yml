# Does the program still do what its specification says? Written by "synod init".
name: synod

on: [push, pull_request]

permissions:
  contents: read

env:
  SYNOD: "" # <- where npm gets synod from: a git URL, a tarball, or a name in a registry

jobs:
  synod:
    runs-on: ubuntu-latest
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 24

      - name: Install synod
        run: npm install --prefix synod --no-save --allow-git=root "${SYNOD:?say in the line marked <- where npm gets synod from}"

      - name: Run the program, which logs what it does
        run: node synod/run.mjs

      # GitHub shows a mistake at its line of the log. --strict: what could not be compared is not a pass.
      - name: Check the log against the specification
        run: >-
          synod/node_modules/.bin/synod validate synod/trace.ndjson --spec synod/Tickets.tla
          --strict --invariants --junit synod/report.xml --html synod/report.html

      - name: Take the program through every step of its specification
        run: node --test synod/tickets-test.mjs

      - name: Keep the report, and the page that shows what went wrong
        if: ${{ !cancelled() }}
        uses: actions/upload-artifact@v7
        with:
          name: synod-report
          path: synod/report.*
          if-no-files-found: ignore
