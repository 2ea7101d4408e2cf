import type { ClientChannel } from '@synod/runtime';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { type Dial, linkOver } from '../src/client/member-link.js';
import { type QuickReads, quickReads } from '../src/client/second-member.js';
import { decodeData, encodeData } from '../src/data.js';
import type { ServiceStatus } from '../src/server/answer-clients.js';
import { decodeServiceRequest, encodeServiceAnswer } from '../src/server/service-wire.js';
import { passing, turn } from './memory-service.js';

const addresses = { a1: 'h1', a2: 'h2', a3: 'h3' };

interface Cluster {
  /** Each member with its status. */
  readonly statuses: Record<string, Partial<ServiceStatus>>;
  /** The answer of a member to `confirm`: a configuration and a ballot; none while it is paused. */
  confirms: readonly [configuration: number, ballot: number] | 'paused' | 'no part';
  /** The requests that came, each after the member that got it. */
  asked: string[];
  readonly open: Set<string>;
  readonly dial: Dial;
}

/** Three members, of which a1 leads in ballot 7 of configuration 2, as far as it knows. */
function cluster(): Cluster {
  const common = { identity: 'c', addresses, glances: true } as const;
  const made: Cluster = {
    statuses: Object.fromEntries(Object.keys(addresses).map((member) => [member, { member, ...common }])),
    confirms: [2, 7],
    asked: [],
    open: new Set(),
    async dial(address) {
      const member = `a${address.slice(1)}`;
      made.open.add(member);
      const channel: ClientChannel = {
        node: member,
        cluster: 'log',
        async send(bytes) {
          const { id = 0, type = 'status' } = decodeServiceRequest(bytes) ?? {};
          made.asked.push(`${member} ${type}`);
          await turn();
          const of = (answer: unknown): Uint8Array => encodeData({ answer });
          const { confirms } = made;
          if (type === 'status' || type === 'read') {
            const body = of(type === 'read' ? 'as before' : made.statuses[member]);
            channel.onAnswer(encodeServiceAnswer({ type: 'result', id, body }));
          } else if (type === 'glance') {
            const glanced = {
              type: 'glanced',
              id,
              configuration: 2,
              ballot: 7,
              body: of('at once'),
            } as const;
            channel.onAnswer(encodeServiceAnswer(glanced));
          } else if (confirms === 'no part')
            channel.onAnswer(encodeServiceAnswer({ type: 'unavailable', id }));
          else if (confirms !== 'paused') {
            const [configuration, ballot] = confirms;
            const body = new Uint8Array();
            channel.onAnswer(encodeServiceAnswer({ type: 'glanced', id, configuration, ballot, body }));
          }
        },
        onAnswer: () => {},
        onClose: () => {},
        async close() {
          if (made.open.delete(member)) channel.onClose('closed');
        },
      };
      return channel;
    },
  };
  return made;
}

/** Reads so often, one after the other, with a pause before each. @returns what was found, without repetitions */
async function readIn(
  reads: QuickReads,
  leader: ReturnType<typeof linkOver>,
  times = 10,
  pause = 1,
): Promise<unknown[]> {
  const found = new Set();
  for (let at = 0; at < times; at += 1) {
    vi.advanceTimersByTime(pause);
    const given = await passing(reads.read(leader, encodeData('question')));
    found.add(
      given?.type === 'result' ? (decodeData(given.body) as { readonly answer: unknown }).answer : given,
    );
  }
  return [...found];
}

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] });
});
afterEach(() => {
  vi.useRealTimers();
});

it('a client that reads again and again asks the leader and another member at once', async () => {
  const all = cluster();
  const reads = quickReads(all.dial);
  const leader = linkOver(await all.dial('h1'));
  expect(await readIn(reads, leader)).toEqual(['as before', 'at once']);
  all.asked = [];
  // It may be behind, and not have heard of the ballot.
  all.confirms = [2, 4];
  expect(await readIn(reads, leader, 2)).toEqual(['at once']);
  const other = [...all.open].find((member) => member !== 'a1');
  expect(all.asked).toEqual(['a1 glance', `${other} confirm`, 'a1 glance', `${other} confirm`]);
  await reads.close();
  expect([...all.open]).toEqual(['a1']);
});

it.each([
  ['takes part in a higher ballot', [2, 8]],
  ['has gone on with other members', [3, 0]],
  ['is behind, with other members', [1, 7]],
  ['takes no part', 'no part'],
  ['is paused', 'paused'],
] as const)('the leader asks by itself where the other member %s', async (_, confirms) => {
  const all = cluster();
  const reads = quickReads(all.dial);
  const leader = linkOver(await all.dial('h1'));
  await readIn(reads, leader);
  all.confirms = confirms;
  all.asked = [];
  expect(await readIn(reads, leader, 40)).toEqual(['as before']);
  // It is asked more and more rarely.
  expect(all.asked.filter((one) => one.endsWith('confirm')).length).toBeLessThan(10);
  all.confirms = [2, 7];
  expect(await readIn(reads, leader, 10, 900)).toContain('at once');
});

it.each<[string, (all: Cluster) => void]>([
  [
    'run an older program',
    ({ statuses }) => Object.assign(statuses, { a2: { member: 'a2' }, a3: { member: 'a3' } }),
  ],
  [
    'are led by an older program',
    ({ statuses }) => Object.assign(statuses['a1'] as object, { glances: undefined }),
  ],
  [
    'belong to another cluster by now',
    ({ statuses }) => ['a2', 'a3'].map((id) => Object.assign(statuses[id] as object, { identity: 'new' })),
  ],
  [
    'are so many that two are no majority',
    ({ statuses }) =>
      Object.assign(statuses['a1'] as object, { addresses: { ...addresses, a4: 'h4', a5: 'h5' } }),
  ],
])('only the leader is asked where the members %s', async (_, change) => {
  const all = cluster();
  change(all);
  const reads = quickReads(all.dial);
  const leader = linkOver(await all.dial('h1'));
  expect(await readIn(reads, leader, 50)).toEqual(['as before']);
  expect(all.asked.filter((one) => /confirm|glance/.test(one))).toEqual([]);
  expect([...all.open]).toEqual(['a1']);
});

it('a client that reads now and then has one connection', async () => {
  const all = cluster();
  const reads = quickReads(all.dial);
  const leader = linkOver(await all.dial('h1'));
  expect(await readIn(reads, leader, 5, 2000)).toEqual(['as before']);
  expect([...all.open]).toEqual(['a1']);
});
