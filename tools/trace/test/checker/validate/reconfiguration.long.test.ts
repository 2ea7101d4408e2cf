import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { memoryLogDisk, memoryNetwork, openLog } from '@synod/log';
import { openProject, validateLogs } from '@synod/models/internal';
import { beforeAll, expect, it } from 'vitest';
import { separateLogs } from '../../../src/checker/validate/executions.js';
import { traceFiles } from '../../../src/checker/validate/trace-files.js';
import { terminalProgress } from '../../../src/terminal/display.js';
import { root } from '../../synod.js';
import { bench } from './bench.js';

const { folder } = bench();
const traces = join(folder, 'traces');

/** Three members write their traces, and one of them is removed. */
async function runAndChange(): Promise<void> {
  const ids = ['a1', 'a2', 'a3'];
  const network = memoryNetwork(ids);
  const logs = await Promise.all(
    ids.map((id) =>
      openLog({
        id,
        members: ids,
        transport: network.transport(id),
        data: memoryLogDisk(),
        trace: traces,
        tick: 10,
        timing: { outcome: 3000 },
        snapshot: () => ['no state'],
      }),
    ),
  );
  for (const log of logs)
    void (async () => {
      for await (const _ of log.entries());
    })().catch(() => {});
  await Promise.all(logs.map((log) => log.propose('before')));
  const leader = logs.find((log) => log.status().role === 'leading');
  const left = logs.find((log) => log !== leader);
  await leader?.changeMembers({ type: 'remove', id: left?.status().member ?? '' });
  await left?.stopped.catch(() => {});
  const stay = logs.filter((log) => log !== left);
  await Promise.all(stay.map((log) => log.propose('after')));
  for (const log of stay) await log.stop();
}

async function judged(): Promise<readonly string[]> {
  const { files, perhaps } = traceFiles([traces]);
  const options = { together: true, color: false };
  const { runs } = await separateLogs(files, options, perhaps);
  const context = { expired: () => false, progress: terminalProgress() };
  const reports = await validateLogs(() => openProject(root), runs, options, context);
  return reports.map(({ spec, verdict, reason }) =>
    [spec, verdict, ...(reason === undefined ? [] : [reason])].join(': '),
  );
}

beforeAll(runAndChange, 60_000);

it('traces of two configurations are two runs, and one log', async () => {
  expect(await judged()).toEqual(['ReplicatedLog: conforms', 'ReplicatedLog: conforms', 'Members: conforms']);
});

it('members that begin elsewhere than at the stop are found', async () => {
  const { files } = traceFiles([join(traces, 'configuration.2')]);
  const [file = ''] = files;
  const text = readFileSync(file, 'utf8');
  writeFileSync(file, text.replace(/"before":\d+/, '"before":99'));
  expect((await judged()).at(-1)).toMatch(/^Members: diverges: .*SameStart.* has begun with 99$/);
  writeFileSync(file, text);
});

it('without the stop, nobody can tell', async () => {
  for (const file of traceFiles([traces]).files) {
    if (file.includes('configuration.2')) continue;
    const [header = '', ...events] = readFileSync(file, 'utf8').trimEnd().split('\n');
    const without = events.map((line) => JSON.stringify({ ...JSON.parse(line), meta: undefined }));
    writeFileSync(file, `${[header, ...without].join('\n')}\n`);
  }
  expect((await judged()).at(-1)).toMatch(
    /^Members: could not tell: .* no trace of configuration 1 has the stop/,
  );
});
