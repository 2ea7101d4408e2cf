// The paths that cannot affect each stage of `.ci/run`. When in doubt, list nothing: the stage then runs.

export interface Exclusion {
  readonly paths: readonly RegExp[];
  /** The exclusion is void for a test whose code matches this. */
  readonly unlessUsed?: RegExp;
}

/** The code of some commands, without their declarations, which other commands load too. */
const handlers = (directories: string): RegExp =>
  new RegExp(`^tools/trace/src/(?:${directories})/(?!command\\.ts$)`);

/** Only lint and the quick tests read these. */
const metadata: Exclusion = {
  paths: [
    /^\.(?:github|changeset)\//,
    /^(?:knip\.jsonc|biome\.json|\.oxlintrc\.json)$/,
    /\/api\/[\w-]+\.api\.md$/,
  ],
};
/** The course's chapters are not prose in this sense, because the build embeds them. */
const prose: Exclusion = {
  paths: [/^(?:docs\/(?!learn\/).+|[^/]+)\.(?:md|png)$/, /^(?!docs\/).*\/README\.md$/],
};
/** Mutation testing runs the unit tests of the transcriptions. */
const tests: Exclusion = {
  paths: [/^(?:packages|tools)\/(?!consensus\/|voting\/|paxos\/|multipaxos\/).*\.test\.ts$/],
};
const examples: Exclusion = { paths: [/^examples\/(?!consensus-libraries\/)/], unlessUsed: /\bexamples['/]/ };
const bench: Exclusion = { paths: [/^tools\/dev\/bench\//], unlessUsed: /dev\/bench/ };
const store: Exclusion = {
  paths: [
    /^(?:packages\/cluster\/(?:log|services)|tools\/selfcheck\/trials|tools\/trace\/test\/cluster|deploy)\//,
    handlers('cluster/[^/]+'),
  ],
  unlessUsed:
    /synod\/(?:log|services|trials|mutants)\b|\/cluster\/(?:log|services)|['`](?:serve|cluster)[' ]/,
};
const protocol: Exclusion = {
  paths: [/^packages\/cluster\/(?:replica|roles|runtime|simulator)\//],
  unlessUsed: /synod\/(?:log|services|replica|roles|runtime|simulator)\b|['`](?:simulate|serve|cluster)[' ]/,
};
const prover: Exclusion = {
  paths: [/^packages\/checker\/prover\//, handlers('checker/prove')],
  unlessUsed: /synod\/(?:prover|course)\b|(?:['`]|synod )(?:prove|learn)\b/,
};
const course: Exclusion = {
  paths: [/^(?:packages\/course|docs\/learn)\//, handlers('paxos/learn')],
  unlessUsed: /synod\/course\b|(?:['`#]|synod )learn\b/,
};
const schedules: Exclusion = {
  paths: [/^packages\/schedules\//],
  unlessUsed: /synod\/schedules\b|examples\/async-/,
};
const equivalence: Exclusion = {
  paths: [/^packages\/checker\/tlc-comparison\/src\/equivalence\//],
  unlessUsed: /synod\/tlc-comparison\b|assertEquivalent/,
};
const page: Exclusion = { paths: [/^tools\/page\//], unlessUsed: /synod\/page\b|--html|'page'/ };
const validation: Exclusion = {
  paths: [
    /^packages\/(?:monitors|validate|checker\/(?:model-testing|trace-validation))\//,
    handlers('checker/(?:coverage|drive|generate|validate)'),
  ],
  unlessUsed:
    /synod\/(?:conformance|model-testing|monitors|schedules|trace-validation|validate)\b|'(?:coverage|drive|generate|validate)'/,
};

/** Packages on which little else depends. */
const leaves = [prover, course, schedules];
const nonProduct = [metadata, prose, tests, examples, bench];
const outsideChecker = [...nonProduct, store, protocol, course, page, validation, schedules, equivalence];
const outsideCluster = [...nonProduct, ...leaves, page, equivalence];

/** A stage without an entry always runs. */
export const exclusions: Readonly<Record<string, readonly Exclusion[]>> = {
  'long:checker': [...outsideChecker, prover],
  'long:traces': [...nonProduct, store, ...leaves],
  'long:prover': outsideChecker,
  'long:cluster': [metadata, prose, tests, examples, ...leaves, page, equivalence],
  'long:study': [...nonProduct, store, prover, schedules],
  'long:selfcheck': outsideCluster,
  'long:docs': [metadata, tests, ...leaves],
  'long:packaging': [metadata, tests],
  'long:other': [metadata, prose, tests, schedules],
  cluster: outsideCluster,
  models: [...outsideChecker, prover],
  proofs: outsideChecker,
  mutants: outsideCluster,
  simulation: [...outsideCluster, store],
  exports: [...outsideChecker, prover],
  // .ci/check-package runs `schedules`, which depends on Node's internals.
  node20: [...nonProduct, prover, course, page],
  node24: [...nonProduct, prover, course, page],
};

/** Further exclusions for some tests of a stage. */
export const testExclusions: readonly (readonly [tests: RegExp, exclusions: readonly Exclusion[]])[] = [
  // These test the build tools and the package managers. install.long.test.ts tests what the package contains.
  [
    /^tools\/dev\/setup\/test\/(?:ci-run|install-methods|vitest-config|workspace)\./,
    [
      prose,
      {
        paths: [
          /^packages\/(?:checker\/prover|schedules|course)\/(?:src|test|exercises|models)\//,
          /^docs\/learn\//,
        ],
      },
    ],
  ],
  [/\/reducer-examples\./, [prose, ...leaves]],
  [/^tools\/trace\/test\/paxos\//, [course]],
];
