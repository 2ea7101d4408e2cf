// The paths that cannot affect each stage of `.ci/run`. When in doubt, list nothing: the stage then runs.

export interface Exclusion {
  readonly paths: readonly RegExp[];
  /** The exclusion is void for a stage if the code of one of its tests matches this. */
  readonly unlessUsed?: RegExp;
}

/** The code of some commands, without their declarations, which other commands load too. */
const handlers = (directories: string): RegExp =>
  new RegExp(`^tools/trace/src/(?:${directories})/(?!command\\.ts$)`);

const metadata: Exclusion = { paths: [/^\.(?:github|changeset)\//] };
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
  unlessUsed: /synod\/(?:prover|course)\b|['`]prove[' ]/,
};
const course: Exclusion = {
  paths: [/^(?:packages\/course|docs\/learn)\//, handlers('paxos/learn')],
  unlessUsed: /synod\/course\b|'learn'/,
};
const page: Exclusion = { paths: [/^tools\/page\//], unlessUsed: /synod\/page\b|--html|'page'/ };
const validation: Exclusion = {
  paths: [
    /^packages\/(?:monitors|validate|checker\/(?:model-testing|trace-validation))\//,
    handlers('checker/(?:coverage|drive|generate|validate)'),
  ],
  unlessUsed:
    /synod\/(?:conformance|model-testing|monitors|trace-validation|validate)\b|'(?:coverage|drive|generate|validate)'/,
};

const nonProduct = [metadata, prose, tests, examples, bench];
const outsideChecker = [...nonProduct, store, protocol, course, page, validation];
const outsideCluster = [...nonProduct, prover, course, page];

/** A stage without an entry always runs. */
export const exclusions: Readonly<Record<string, readonly Exclusion[]>> = {
  'long:checker': [...outsideChecker, prover],
  'long:traces': [...nonProduct, store, prover, course],
  'long:prover': outsideChecker,
  'long:cluster': [metadata, prose, tests, examples, prover, course, page],
  'long:study': [...nonProduct, store],
  'long:selfcheck': outsideCluster,
  'long:docs': [metadata, tests],
  'long:packaging': [metadata, tests],
  'long:other': [metadata, prose, tests],
  cluster: outsideCluster,
  models: [...outsideChecker, prover],
  proofs: outsideChecker,
  mutants: outsideCluster,
  simulation: [...outsideCluster, store],
  exports: [...outsideChecker, prover],
  node20: outsideCluster,
  node24: outsideCluster,
};
