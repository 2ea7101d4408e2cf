import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { separateLogs } from '../../../src/checker/validate/executions.js';
import { bench } from './bench.js';

const { folder, write } = bench();
const header = { trace: 1, spec: 'ReplicatedLog', order: 'clock', meta: { configuration: 1 } };

describe('a run of the replicated log', () => {
  it('is recognized by its header and needs no model', async () => {
    const log = write('log.ndjson', [JSON.stringify(header)]);
    const paxos = write('paxos.ndjson', ['{"trace":1,"spec":"Paxos","model":"MCPaxosTiny"}']);
    const notes = write('notes.txt', 'ReplicatedLog');
    const [one, other, text] = [log, paxos, notes].map((name) => join(folder, name)) as [
      string,
      string,
      string,
    ];
    const perhaps = new Set([text]);
    const options = { color: false };
    expect(await separateLogs([one, other], options, perhaps)).toEqual({
      runs: [[one]],
      files: [other],
      others: [],
    });
    const together = await separateLogs([one, text], { ...options, together: true }, perhaps);
    expect([together.runs, together.files, together.others.map(({ file }) => file)]).toEqual([
      [[one]],
      [],
      [text],
    ]);
    const named = await separateLogs([one], { ...options, spec: 'Log.tla' }, perhaps);
    expect(named.runs).toEqual([]);
  });
});
