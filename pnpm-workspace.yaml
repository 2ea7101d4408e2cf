packages:
  - packages/*
  - packages/{checker,cluster,shared}/*
  - tools/*
  - tools/{selfcheck,dev}/*
# The bootstrap installs what is missing. Otherwise each of Turborepo's tasks might start an installation.
verifyDepsBeforeRun: false
# These work without their install scripts.
allowBuilds:
  esbuild: false
  pnpm: false
  protobufjs: false
# Optional peers such as vitest are installed where they are used, by tools/dev/setup.
autoInstallPeers: false
# The development tools are dependencies of tools/dev/setup and tools/trace, hoisted to the root. As devDependencies of the
# root package, npm would install them for everyone who installs it from a git URL.
# pnpm itself is not hoisted: under `pnpm exec`, Turborepo would find it by a relative path, and fail to start it in a package.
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
  - z3-solver
# Some tools depend on the types of a very old Node, and pnpm might hoist those.
overrides:
  '@types/node': 26.6.13
# TypeDoc needs the compiler API, which TypeScript 7 does not have.
packageExtensions:
  typedoc:
    dependencies:
      typescript: 6.0.3
