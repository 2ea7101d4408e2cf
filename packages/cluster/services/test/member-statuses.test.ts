import type { LogStatus } from '@synod/log';
import type { ClientChannel } from '@synod/runtime/internal';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import type { Dial } from '../src/client/member-connection.js';
import { encodeData } from '../src/protocol/data.js';
import { decodeServiceRequest, encodeServiceResponse } from '../src/protocol/messages.js';
import {
  collectReports,
  type MemberDialers,
  type MemberReport,
} from '../src/store/client/member-statuses.js';
import { runTimers, turn } from './memory-service.js';

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] });
});
afterEach(() => {
  vi.useRealTimers();
});

/** Members at the addresses h1, h2, …, and how each responds to a linearizable read. */
function fakeMembers(behaviours: Readonly<Record<string, 'responds' | 'rejects' | 'hangs' | 'joining'>>): {
  readonly dial: Dial;
  readonly open: Set<string>;
} {
  const addresses = { a1: 'h1', a2: 'h2', a3: 'h3' };
  const open = new Set<string>();
  const dial: Dial = async (address) => {
    const behaviour = behaviours[address];
    if (behaviour === undefined) throw new Error(`Connection refused at ${address}. Start a node there.`);
    open.add(address);
    const channel: ClientChannel = {
      node: address,
      cluster: 'shop',
      async send(bytes) {
        const { id = 0, type } = decodeServiceRequest(bytes) ?? {};
        await turn();
        if (behaviour === 'joining') return;
        const status = {
          member: `a${address.slice(1)}`,
          leader: 'a1',
          configuration: 1,
          ballot: 4,
          addresses,
        };
        const body = encodeData({ answer: type === 'status' ? status : { quota: 9 } });
        if (type === 'status' || behaviour === 'responds')
          channel.onAnswer(encodeServiceResponse({ type: 'result', id, body }));
        else if (behaviour === 'rejects')
          channel.onAnswer(encodeServiceResponse({ type: 'unavailable', id }));
      },
      onAnswer: () => {},
      onClose: () => {},
      async close() {
        if (open.delete(address)) channel.onClose('closed');
      },
    };
    return channel;
  };
  return { dial, open };
}

/** The node at h3 is waiting to be added. */
const dialersFor = (dial: Dial): MemberDialers => ({
  dial,
  async getLogStatus(address) {
    if (address !== 'h3') return new Promise(() => {});
    return { member: 'a3', configuration: 0, joining: {} } as LogStatus;
  },
  timeout: 2000,
});

const summarize = (reports: readonly MemberReport[]): readonly unknown[] =>
  reports.map(({ id, address, status, store, problem }) => [
    id,
    address,
    status?.member,
    store?.quota,
    problem,
  ]);

it('contacts all members that any member lists, and reports those that cannot complete a linearizable read', async () => {
  const { dial, open } = fakeMembers({ h1: 'responds', h2: 'hangs' });
  // h9 is the address of a former member.
  const reports = await runTimers(collectReports(['h2', 'h9'], dialersFor(dial)));
  expect(summarize(reports)).toEqual([
    ['a1', 'h1', 'a1', 9, undefined],
    ['a2', 'h2', 'a2', undefined, 'it did not complete a linearizable read within 2 s'],
    ['a3', 'h3', undefined, undefined, 'connection refused at h3'],
  ]);
  expect(open).toEqual(new Set());
});

it('reports unreachable members and a missing quorum', async () => {
  expect(summarize(await runTimers(collectReports(['h8', 'h9'], dialersFor(fakeMembers({}).dial))))).toEqual([
    [undefined, 'h8', undefined, undefined, 'connection refused at h8'],
    [undefined, 'h9', undefined, undefined, 'connection refused at h9'],
  ]);
  const { dial } = fakeMembers({ h1: 'rejects' });
  const [first] = await runTimers(collectReports(['h1'], dialersFor(dial)));
  expect(first?.problem).toBe('a majority of the members is unreachable');
});

it("finds a node that is waiting to be added at a member's address", async () => {
  const { dial } = fakeMembers({ h1: 'responds', h2: 'responds', h3: 'joining' });
  const [, , third] = await runTimers(collectReports(['h1'], dialersFor(dial)));
  expect(third).toMatchObject({
    id: 'a3',
    status: { configuration: 0 },
    problem: 'it is waiting to be added',
  });
});
