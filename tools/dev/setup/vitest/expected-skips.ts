// Every test that may be skipped in `.ci/run`. A file is named by the end of its path, without `.test.ts`.

/** The files that skip tests without a prerequisite of `.ci/run`. */
export const skipsWithout: Readonly<Record<string, readonly string[]>> = {
  tlc: [
    'checker/export.long',
    'compatibility-samples.long',
    'differential/constructs.long',
    'differential/corpus.long',
    'differential/differential.long',
    'differential/labels.long',
    'differential/liveness.long',
    'differential/read-sets.long',
    'docs/example-pages.long',
    'docs/pages.long',
    'engines-agree.long',
    'explore/tlc-engine.long',
    'explore/pluscal.long',
    'export/model.long',
    'node/translator.long',
    'paxos/live.long',
    'paxos/study.long',
    'selfcheck/disagreement.long',
    'shadowing.long',
    'tlc/errors.long',
    'tlc/test/readme.long',
    'tlc/values.long',
    'tlc/verdicts.long',
    'verdict-table.long',
  ],
  chromium: [
    'docs/sign-up.long',
    'page/test/learn.long',
    'page/test/page.long',
    'page/test/paxos-kit.long',
    'page/test/refinement.long',
    'test/site.long',
    'validate/eight-processes.long',
  ],
  firefox: ['page/test/page.long'],
  go: ['etcd-raft.long', 'etcdctl-keys.long', 'etcdctl-members.long', 'go-recipes.long'],
  python: [
    'docs/example-pages.long',
    'docs/pages.long',
    'docs/python-paxos.long',
    'docs/trace-format.long',
    'graph/state-graph-docs.long',
    'trace-docs',
  ],
  systemd: ['cluster/operations.long'],
  unshare: ['pid-1.long', 'storage/locks.long'],
  linux: [
    'cluster/misbehaving-clients.long',
    'cluster/misbehaving-etcd-clients.long',
    'config/configuration',
    'explore/command.long',
    'explore/long-run.long',
    'explore/tlc-engine.long',
    'lock/handler.long',
    'lock/processes',
    'measure/process.long',
    'storage/descriptors.long',
    'streamed-inputs.long',
    'storage/free-space',
    'storage/make-folder',
    'storage/real-files',
    'validate/seeded-store-bugs.long',
    'vitest-config.long',
  ],
};

/** Skips that no installation can prevent. `test` is a part of the test's full name. */
export const listedSkips: readonly {
  readonly file: string;
  readonly test: string;
  readonly reason: string;
}[] = [
  {
    file: 'validate/served-traces.long',
    test: 'traces of synod serve processes',
    reason: 'too slow for CI; `npm run trials production` runs it',
  },
  {
    file: 'prover/test/prove.long',
    test: 'proves the two-phase commit example',
    reason: 'too slow for CI; `npm run trials proof` runs it',
  },
  {
    file: 'storage/snapshot-store',
    test: 'stays intact for another process that is copying it',
    reason: 'skipped if the temporary directory does not record access times',
  },
  {
    file: 'storage/real-files',
    test: 'a file counts as shared only once another program reads it',
    reason: 'skipped if the temporary directory does not record access times',
  },
];

export const isFileNamed = (path: string, name: string): boolean => path.endsWith(`/${name}.test.ts`);

export function isExpectedSkip(path: string, fullName: string, missing: readonly string[]): boolean {
  return (
    missing.some((prerequisite) => skipsWithout[prerequisite]?.some((file) => isFileNamed(path, file))) ||
    listedSkips.some(({ file, test }) => isFileNamed(path, file) && fullName.includes(test))
  );
}
