// The areas of the long tests. `vitest --mode long:AREA,…` runs some of them, and each is a stage of `.ci/run`.

/** A file belongs to the first area that has a pattern for it. */
const patterns: Readonly<Record<string, readonly RegExp[]>> = {
  packaging: [/^tools\/dev\/setup\//],
  docs: [/^tools\/trace\/test\/docs\//, /\/(?:readme|example|[\w-]+-docs)\./],
  selfcheck: [/^tools\/selfcheck\/(?:commands|mutants)\//, /^packages\/quotes\/test\//],
  cluster: [
    /^(?:packages\/cluster|tools\/selfcheck\/trials)\//,
    /^tools\/dev\/bench\/test\/(?:etcdctl-|go-recipes|npm-etcd3|etcd-raft)/,
    /^tools\/trace\/(?:src|test)\/(?:cluster\/|pid-1\.|deployment-guide\.)/,
    // These validate the traces of a running store.
    /\/validate\/(?:(?:copied|rotating|served)-traces|late-trace|trace-writer|seeded-store-bugs)\./,
    /\/validate\/(?:failed-command|killed-members|lease-restarts|library|reconfiguration)\./,
  ],
  prover: [/^packages\/checker\/prover\//, /^tools\/trace\/test\/checker\/prove\./],
  study: [/^(?:packages\/course|tools\/page|tools\/trace\/test\/paxos)\//],
  traces: [
    /^packages\/(?:models|monitors|validate)\//,
    /^packages\/checker\/(?:conformance|linearizable|model-testing|trace-validation)\//,
    /^(?:packages\/schedules|tools\/dev\/bench)\//,
    /^tools\/trace\/test\/checker\//,
  ],
  checker: [
    /^packages\/checker\/(?:compiler|explorer|liveness|spec|state-space|tla|tlc|tlc-comparison)\//,
    /^tools\/trace\/test\/explore\//,
  ],
};

export const areas: readonly string[] = [...Object.keys(patterns), 'other'];

/** @param file a path relative to the root */
export const areaOf = (file: string): string =>
  Object.entries(patterns).find(([, matching]) => matching.some((pattern) => pattern.test(file)))?.[0] ??
  'other';

/** The areas that a mode of vitest names, or all of them if it names none. */
export function areasOfMode(mode: string): readonly string[] {
  if (!mode.startsWith('long:')) return areas;
  const named = mode.slice('long:'.length).split(',');
  const unknown = named.find((area) => !areas.includes(area));
  if (unknown !== undefined)
    throw new Error(`unknown area "${unknown}"; expected one of: ${areas.join(' ')}`);
  return named;
}
