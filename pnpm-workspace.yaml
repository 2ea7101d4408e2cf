packages:
  - .
  - packages/*
  - packages/{checker,cluster,shared}/*
  - tools/*
  - tools/{selfcheck,dev}/*
# What it would build or download at install time is not needed: it ships ready to run.
allowBuilds:
  esbuild: false
# What a package may be used with, vitest say, is installed where it is used: by tools/dev/setup.
autoInstallPeers: false
# The tools of the whole clone. They are dependencies of tools/dev/setup and tools/trace, because whoever installs the
# top-level package from a git URL gets its devDependencies too; node_modules/.bin has them all the same.
publicHoistPattern:
  - '@biomejs/biome'
  - '@changesets/cli'
  - '@microsoft/api-extractor'
  - '@types/node'
  - '@vitest/coverage-v8'
  - fast-check
  - knip
  - oxlint
  - oxlint-tsgolint
  - puppeteer-core
  - publint
  - tsx
  - turbo
  - typescript
  - vitest
# One version, or the hoisted one is left to chance: some tools bring types of a Node that is long gone.
overrides:
  '@types/node': 20.19.25
