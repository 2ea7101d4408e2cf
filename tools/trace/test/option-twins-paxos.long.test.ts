// The twins of option-twins.long.test.ts for the commands that check only the bundled specifications.
import { join } from 'node:path';
import { openProject } from '@synod/models/internal';
import type { Input } from '@synod/roles';
import { type Protocol, productionProtocol } from '@synod/simulator';
import { temporaryDir } from '@synod/testing';
import { expect, it, vi } from 'vitest';
import { simulateCommand } from '../src/paxos/simulate/handler.js';
import type { SimulateOptions } from '../src/paxos/simulate/options.js';
import { exitCodeOf } from '../src/terminal/conclusion.js';
import { synod } from './synod.js';

const withoutVote = (input: Input): Input =>
  input.type === 'message' && input.message.type === '1b'
    ? { ...input, message: { ...input.message, mbal: -1, mval: undefined } }
    : input;

/** Its proposers ignore the votes in 1b messages. No flag selects a protocol, so the test calls the handler. */
const faulty: Protocol = {
  ...productionProtocol,
  node(id, cluster) {
    const role = productionProtocol.node(id, cluster);
    return { ...role, step: (state, input) => role.step(state, withoutVote(input)) };
  },
};

// Shrinking a failure is slow, so the options share a test.
it('synod simulate --learning, --mapping, --shard and --deny', async () => {
  vi.spyOn(console, 'log').mockReturnValue();
  const save = join(temporaryDir(), 'failing.ndjson');
  const all: SimulateOptions = {
    seeds: '1..20',
    faults: 'all',
    learning: 'set',
    mapping: true,
    shard: { index: 1, count: 2 },
    deny: ['suspicious'],
    color: false,
    workers: 1,
    save,
  };
  const run = async (protocol: Protocol) =>
    exitCodeOf(await simulateCommand(() => openProject(undefined), all, protocol));
  expect([await run(productionProtocol), await run(faulty)]).toEqual([0, 1]);
});

it('synod live --allow and --deny', async () => {
  const run = (...flags: string[]) => synod(['live', 'MCConsensusLive', '--deny', 'suspicious', ...flags]);
  expect(await run()).toMatchObject({ status: 0 });
  expect(await run('--allow', 'no-states')).toMatchObject({
    status: 2,
    stderr: expect.stringContaining('unused-allowance'),
  });
});
