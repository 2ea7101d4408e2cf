import { openProject } from '@synod/models/internal';
import { readExecution } from '@synod/trace-validation/internal';
import { expect, it } from 'vitest';
import { checkRun } from '../../src/paxos/check-run.js';
import { LineMatcher } from '../../src/paxos/matcher.js';
import { type Merge, merge, mergeAllowingLuck, nodeLanes, recordedLanes } from '../../src/paxos/merge.js';
import { RunLines } from '../../src/paxos/run-lines.js';
import { loadObservedPaxos } from '../../src/paxos/slot-model.js';
import { runs } from './random-runs.js';
import { type Line, parse, trace } from './traces.js';

const loadModel = await loadObservedPaxos(await openProject(undefined));
const logs = [['run.ndjson']];
const read = (lines: readonly Line[]) => readExecution({ file: 'run.ndjson', chunks: [trace(lines)] });

const outcomeOf = ({ taken, violations }: Merge) => ({
  taken: Array.from(taken(), ({ index }) => index),
  violations: violations.map(({ line, rule }) => [line.index, rule]),
});

/** The second proposal ignores a's vote for x, which b and c have ruled out. */
const lucky = parse(
  'Promise a 1; Promise b 1; Propose p 1 x; Accept a 1 x; Promise a 2; Promise b 2; Promise c 2; Propose q 2 y',
);

it('trying the strict rule first gives the merge that waiving it gives', { timeout: 120_000 }, async () => {
  const settings = { loadModel, search: {} };
  let luckyMerges = 0;
  for (const run of [lucky, ...runs]) {
    const parsed = await read(run);
    const lines = new RunLines(parsed.header, logs, false);
    for (const event of parsed.events) lines.push(event);
    for (const lanes of [recordedLanes(parsed, lines), nodeLanes(lines)]) {
      const plain = (allowsLuck: boolean) =>
        outcomeOf(merge(lines, lanes, new LineMatcher(lines, { ...settings, allowsLuck })));
      expect(outcomeOf(mergeAllowingLuck(lines, lanes, settings))).toEqual(plain(true));
      if (plain(false).taken.length < plain(true).taken.length) luckyMerges += 1;
    }
    lines.close();
  }
  expect(luckyMerges).toBeGreaterThan(0);
});

it('a short run that fails needs one model', async () => {
  const models = new Set();
  const countingLoader: typeof loadModel = (constants) => {
    models.add(loadModel(constants));
    return loadModel(constants);
  };
  const run = await read(parse('Promise a 1; Promise b 1; Propose p 1 x; Accept a 1 x; Decide p x'));
  const { divergence } = checkRun({ trace: run, logs }, { loadModel: countingLoader, search: {} });
  expect(divergence?.rule?.name).toBe('ChosenByQuorum');
  expect(models.size).toBe(1);
});
