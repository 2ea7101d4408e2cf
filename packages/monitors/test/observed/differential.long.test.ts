// The validator must accept exactly the lines that the text of its module accepts.

import { readExecutionSync } from '@synod/conformance/internal';
import { InputError } from '@synod/tla';
import * as fc from 'fast-check';
import { beforeAll, describe, expect, it } from 'vitest';
import { EntryTable } from '../../src/observed/entry-table.js';
import { observedLog } from '../../src/observed/log/specification.js';
import type { Monitor } from '../../src/observed/monitor.js';
import { observedRaft } from '../../src/observed/raft/specification.js';
import { Situations } from '../../src/observed/situations.js';
import { type Step, stepReader } from '../../src/observed/steps.js';
import { seededRandom } from '../replicated-log/corrupt.js';
import { type Cluster, type CompiledModule, compileModule, type Line, traceText } from './module.js';
import { clientLine, corrupt, logLines, raftLines } from './random-lines.js';
import { validateTexts } from './validator.js';

const clusters: readonly Cluster[] = [
  { servers: ['s1', 's2', 's3'], voters: ['s1', 's2', 's3'], firstIndex: 1, quorums: [] },
  {
    servers: ['s1', 's2', 's3', 's4'],
    voters: ['s1', 's2', 's3'],
    firstIndex: 3,
    adoptsOnAppend: true,
    quorums: [
      { voters: 4, election: 3, commit: 2 },
      { voters: 2, election: 2, commit: 1 },
    ],
  },
  { servers: ['s1', 's2'], voters: ['s1'], firstIndex: 0, quorums: [{ voters: 2, election: 1, commit: 2 }] },
];

const slow = 1_800_000;

/** The fixed seeds reach every rule. SYNOD_RUNS adds random ones. */
const seeds = [
  ...Array.from({ length: 16 }, (_, seed) => seed),
  ...(await fc.sample(fc.noBias(fc.nat()), {
    numRuns: Math.max(0, (fc.readConfigureGlobal().numRuns ?? 0) - 100) / 4,
  })),
];

interface Run {
  readonly seed: number;
  readonly cluster: Cluster;
  /** A rejected line changes nothing on either side, so the run goes on without it. */
  readonly accepted: Line[];
  readonly rules: Set<string>;
  disagreement?: string;
}

/** The rule that the step violates, if any. */
function violatedRule(monitor: Monitor, step: Step): string | undefined {
  try {
    const violation = monitor.step(step, false);
    return (violation?.status === 'deferred' ? monitor.step(step, true) : violation)?.rule;
  } catch (error) {
    // A line that needs one that was never logged is not a violation, but the module cannot take it either.
    if (error instanceof InputError && error.code === 'missing-events') return error.code;
    throw error;
  }
}

describe.each([
  { ...observedRaft, generator: raftLines, length: 160 },
  { ...observedLog, generator: logLines, length: 80 },
])('$name', ({ name: spec, signatures, rules, createMonitor, generator, length }) => {
  const readStep = stepReader(spec, signatures);
  const runs: Run[] = [];

  function play(run: Run, module: CompiledModule, table: EntryTable): void {
    const { seed, cluster, accepted } = run;
    const random = seededRandom(seed);
    const monitor = createMonitor({
      constants: cluster,
      table,
      situations: new Situations(),
      order: 'total',
    });
    let state = module.initial;
    for (let count = 0; count < length; count += 1) {
      const overview = module.value(state, 'Overview');
      const proposal =
        random(4) === 0
          ? clientLine(module.value(state, 'LastCommitted') as number, cluster, random)
          : generator.propose(overview, cluster, random);
      const line = random(6) === 0 ? corrupt(proposal, cluster, random) : proposal;
      const next = module.next(state, line);
      const [step] = readExecutionSync(traceText(spec, cluster, [line]), 'run.ndjson').events.map(readStep);
      const rule = violatedRule(monitor, step as Step);
      if ((next === undefined) !== (rule !== undefined)) {
        const trace = traceText(spec, cluster, [...accepted, line]);
        run.disagreement = `only ${rule ?? 'the module'} rejects the last line (seed ${seed}):\n${trace}`;
        return;
      }
      if (rule === undefined) accepted.push(line);
      else run.rules.add(rule);
      state = next ?? state;
    }
  }

  beforeAll(async () => {
    for (const cluster of clusters) {
      const module = await compileModule(spec, cluster, (text, name) =>
        name !== spec ? text : text.replace(/^====/m, (end) => `${generator.overview}\n${end}`),
      );
      for (const seed of seeds) {
        const run: Run = { seed, cluster, accepted: [], rules: new Set() };
        // With room for two pages, most entries are read back from the temporary file.
        const table = new EntryTable(2);
        try {
          play(run, module, table);
        } finally {
          table.close();
        }
        runs.push(run);
      }
    }
  }, slow);

  it('the module and the validator agree on every line', () => {
    expect(runs.find((run) => run.disagreement !== undefined)?.disagreement).toBeUndefined();
  });

  it('the random traces take every action and violate every rule', () => {
    const actions = new Set(runs.flatMap(({ accepted }) => accepted.map(([action]) => action)));
    const violated = new Set(runs.flatMap((run) => [...run.rules]));
    expect(Object.keys(signatures).filter((action) => !actions.has(action))).toEqual([]);
    expect(Object.keys(rules).filter((rule) => !violated.has(rule))).toEqual([]);
  });

  it('a conforming trace never diverges with one file per server', { timeout: slow }, async () => {
    let lateReports = 0;
    for (const { seed, cluster, accepted } of runs) {
      const random = seededRandom(seed);
      const servers = [...cluster.servers];
      const texts = cluster.servers.map(() => {
        const [server] = servers.splice(random(servers.length), 1);
        return traceText(
          spec,
          cluster,
          accepted.filter((line) => line[1] === server),
        );
      });
      const { verdict, reason, divergence } = await validateTexts(spec, texts);
      const isAmbiguous = verdict === 'could not tell' && /Add timestamps|FirstIndex is/.test(reason ?? '');
      // A random line may report a change long after others have used its entry, which a merge may show.
      const isLateReport = ['VotersAgree', 'KeepsConfiguration'].includes(divergence?.rule?.name ?? '');
      lateReports += Number(isLateReport);
      const outcome =
        isAmbiguous || isLateReport ? 'conforms' : (divergence?.rule?.name ?? reason ?? verdict);
      expect(outcome, traceText(spec, cluster, accepted)).toBe('conforms');
    }
    expect(lateReports).toBeLessThan(runs.length / 10);
  });
});
