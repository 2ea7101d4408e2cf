import { expect, it } from 'vitest';
import { thisClone } from '../compatibility/clone.js';
import { writePaxosSample } from '../compatibility/paxos-traces.js';
import { type RaftSample, validateRaftTraces } from '../compatibility/raft-traces.js';
import { recorded } from '../compatibility/releases.js';

const file = 'paxos-traces.json';

it.each(recorded<RaftSample>(file))(
  'the Paxos traces, observations and restarts of %s keep their verdicts',
  async (_, { files, results }) => {
    expect(await validateRaftTraces(thisClone, files)).toEqual(results);
  },
);

it('the sample for the next baseline has the intended verdicts', async () => {
  const { results } = await writePaxosSample(thisClone);
  const divergences: Readonly<Record<string, object>> = {
    'old-members': { exitCode: 1, rule: 'ChosenByQuorum' },
    'causal-unheard': { exitCode: 1 },
    'causal-kit-unheard': { exitCode: 1, rule: 'PromisedByQuorum' },
    'observation-is-early': { exitCode: 1, matched: 5 },
    'replaced-write-survives': { exitCode: 1, rule: 'CommitRule' },
  };
  for (const [path, result] of Object.entries(results)) {
    const name = path.replace('.ndjson', '');
    const expected = /^[A-Z]/.test(name) ? { exitCode: 1, rule: name } : divergences[name];
    expect(result, name).toMatchObject(expected ?? { exitCode: 0 });
  }
});
