import { join } from 'node:path';
import { separateReplicatedLogRuns } from '@synod/validate/internal';
import { describe, expect, it } from 'vitest';
import { createFixture } from './fixtures.js';

const { dir, write } = createFixture();
const header = { trace: 1, spec: 'ReplicatedLog', order: 'clock', meta: { configuration: 1 } };

describe('a run of the replicated log', () => {
  it('is recognized by its header and needs no model', async () => {
    const log = write('log.ndjson', [JSON.stringify(header)]);
    const paxos = write('paxos.ndjson', ['{"trace":1,"spec":"Paxos","model":"MCPaxosTiny"}']);
    const notes = write('notes.txt', 'ReplicatedLog');
    const [logPath, paxosPath, notesPath] = [log, paxos, notes].map((name) => join(dir, name)) as [
      string,
      string,
      string,
    ];
    const ambiguousFiles = new Set([notesPath]);
    const options = {};
    expect(await separateReplicatedLogRuns([logPath, paxosPath], options, ambiguousFiles)).toEqual({
      runs: [[logPath]],
      files: [paxosPath],
      skipped: [],
    });
    const together = await separateReplicatedLogRuns(
      [logPath, notesPath],
      { ...options, together: true },
      ambiguousFiles,
    );
    expect([together.runs, together.files, together.skipped.map(({ file }) => file)]).toEqual([
      [[logPath]],
      [],
      [notesPath],
    ]);
    const withSpec = await separateReplicatedLogRuns(
      [logPath],
      { ...options, spec: 'Log.tla' },
      ambiguousFiles,
    );
    expect(withSpec.runs).toEqual([]);
  });
});
