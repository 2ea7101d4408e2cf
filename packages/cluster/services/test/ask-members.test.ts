import type { LogStatus } from '@synod/log';
import type { ClientChannel } from '@synod/runtime';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { askOver, type MemberReport, type Ways } from '../src/client/ask-members.js';
import type { Dial } from '../src/client/member-link.js';
import { encodeData } from '../src/data.js';
import { decodeServiceRequest, encodeServiceAnswer } from '../src/server/service-wire.js';
import { passing, turn } from './memory-service.js';

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] });
});
afterEach(() => {
  vi.useRealTimers();
});

/** Members at the addresses h1, h2, …, and how each answers a question for its state: with anything, with a refusal, or not at all. */
function membersThat(answer: Readonly<Record<string, 'answers' | 'refuses' | 'hangs' | 'waits'>>): {
  readonly dial: Dial;
  readonly open: Set<string>;
} {
  const addresses = { a1: 'h1', a2: 'h2', a3: 'h3' };
  const open = new Set<string>();
  const dial: Dial = async (address) => {
    const how = answer[address];
    if (how === undefined) throw new Error(`Nobody listens at ${address}. Start a node there.`);
    open.add(address);
    const channel: ClientChannel = {
      node: address,
      cluster: 'shop',
      async send(bytes) {
        const { id = 0, type } = decodeServiceRequest(bytes) ?? {};
        await turn();
        if (how === 'waits') return;
        const status = {
          member: `a${address.slice(1)}`,
          leader: 'a1',
          configuration: 1,
          ballot: 4,
          addresses,
        };
        const body = encodeData({ answer: type === 'status' ? status : { quota: 9 } });
        if (type === 'status' || how === 'answers')
          channel.onAnswer(encodeServiceAnswer({ type: 'result', id, body }));
        else if (how === 'refuses') channel.onAnswer(encodeServiceAnswer({ type: 'unavailable', id }));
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

/** A node at h3 waits to be added. */
const ways = (dial: Dial): Ways => ({
  dial,
  async askLog(address) {
    if (address !== 'h3') return new Promise(() => {});
    return { member: 'a3', configuration: 0, joining: {} } as LogStatus;
  },
  timeout: 2000,
});

const told = (reports: readonly MemberReport[]): readonly unknown[] =>
  reports.map(({ id, address, status, store, problem }) => [
    id,
    address,
    status?.member,
    store?.quota,
    problem,
  ]);

it('asks all members that one of them knows, and tells which cannot come to a current state', async () => {
  const { dial, open } = membersThat({ h1: 'answers', h2: 'hangs' });
  // The last address is one that the cluster had once.
  const reports = await passing(askOver(['h2', 'h9'], ways(dial)));
  expect(told(reports)).toEqual([
    ['a1', 'h1', 'a1', 9, undefined],
    ['a2', 'h2', 'a2', undefined, 'its state was not current within 2 s'],
    ['a3', 'h3', undefined, undefined, 'nobody listens at h3'],
  ]);
  expect(open).toEqual(new Set());
});

it('tells why nobody can be reached, or no majority answers', async () => {
  expect(told(await passing(askOver(['h8', 'h9'], ways(membersThat({}).dial))))).toEqual([
    [undefined, 'h8', undefined, undefined, 'nobody listens at h8'],
    [undefined, 'h9', undefined, undefined, 'nobody listens at h9'],
  ]);
  const { dial } = membersThat({ h1: 'refuses' });
  const [first] = await passing(askOver(['h1'], ways(dial)));
  expect(first?.problem).toBe('no majority of the members answers');
});

it('finds a node that waits to be added in the place of a member', async () => {
  const { dial } = membersThat({ h1: 'answers', h2: 'answers', h3: 'waits' });
  const [, , third] = await passing(askOver(['h1'], ways(dial)));
  expect(third).toMatchObject({ id: 'a3', status: { configuration: 0 }, problem: 'it waits to be added' });
});
