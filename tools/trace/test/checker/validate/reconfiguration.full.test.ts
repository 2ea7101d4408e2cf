import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { memoryNetwork, openLog } from '@synod/log';
import { memoryLogDisk } from '@synod/log/internal';
import { settled, slowElections } from '@synod/testing';
import { validateTraces } from '@synod/validate';
import { traceFiles } from '@synod/validate/internal';
import { beforeAll, expect, it } from 'vitest';
import { createFixture } from './fixtures.js';

const { dir } = createFixture();
const traces = join(dir, 'traces');

/** Runs three members with tracing, and removes one of them. */
async function runReconfiguration(): Promise<void> {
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
        timing: { ...slowElections, requestTimeout: 3000 },
        snapshot: () => ['no state'],
      }),
    ),
  );
  for (const log of logs)
    void (async () => {
      for await (const _ of log.entries());
    })().catch(() => {});
  await Promise.all(logs.map((log) => log.propose('before')));
  const leader = await settled(logs);
  const removed = logs.find((log) => log !== leader);
  await leader.changeMembers({ type: 'remove', id: removed?.status().member ?? '' });
  await removed?.stopped.catch(() => {});
  const remaining = logs.filter((log) => log !== removed);
  await Promise.all(remaining.map((log) => log.propose('after')));
  await settled(remaining);
  for (const log of remaining) await log.stop();
}

async function verdicts(): Promise<readonly string[]> {
  const { executions } = await validateTraces([traces], { together: true });
  return executions.map(({ spec, verdict, reason }) =>
    [spec, verdict, ...(reason === undefined ? [] : [reason])].join(': '),
  );
}

beforeAll(runReconfiguration, 60_000);

it('validates each of two configurations against ReplicatedLog, and the reconfiguration against Members', async () => {
  expect(await verdicts()).toEqual([
    'ReplicatedLog: conforms',
    'ReplicatedLog: conforms',
    'Members: conforms',
  ]);
});

it("detects a member whose start index does not match the previous configuration's stop command", async () => {
  const { files } = traceFiles([join(traces, 'configuration.2')]);
  const [file = ''] = files;
  const text = readFileSync(file, 'utf8');
  writeFileSync(file, text.replace(/"before":\d+/, '"before":99'));
  expect((await verdicts()).at(-1)).toMatch(/^Members: diverges: .*SameStart.* started from index 99$/);
  writeFileSync(file, text);
});

it('is inconclusive if no trace records the stop command', async () => {
  for (const file of traceFiles([traces]).files) {
    if (file.includes('configuration.2')) continue;
    const [header = '', ...events] = readFileSync(file, 'utf8').trimEnd().split('\n');
    const stripped = events.map((line) => JSON.stringify({ ...JSON.parse(line), meta: undefined }));
    writeFileSync(file, `${[header, ...stripped].join('\n')}\n`);
  }
  expect((await verdicts()).at(-1)).toMatch(
    /^Members: could not tell: .* no trace of configuration 1 contains its stop/,
  );
});
