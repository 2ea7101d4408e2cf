import type { ClientChannel } from '@synod/runtime/internal';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { createMemberConnection, type Dial } from '../src/client/member-connection.js';
import { createQuorumReader, type QuorumReader } from '../src/client/quorum-read.js';
import { decodeData, encodeData } from '../src/protocol/data.js';
import { decodeServiceRequest, encodeServiceResponse } from '../src/protocol/messages.js';
import type { ServiceStatus } from '../src/protocol/status.js';
import { runTimers, turn } from './memory-service.js';

const addresses = { a1: 'h1', a2: 'h2', a3: 'h3' };

interface Cluster {
  /** The status of each member. */
  readonly statuses: Record<string, Partial<ServiceStatus>>;
  /** The response to `confirm`: a configuration and a ballot, or `unavailable`. A `paused` member sends none. */
  confirmation: readonly [configuration: number, ballot: number] | 'paused' | 'unavailable';
  /** The requests received, each as "member type". */
  requests: string[];
  readonly open: Set<string>;
  readonly dial: Dial;
}

/** Three members. a1 believes that it leads in ballot 7 of configuration 2. */
function cluster(): Cluster {
  // `glances` advertises support for reads in which the client itself confirms the leader with a quorum.
  const common = { identity: 'c', addresses, glances: true } as const;
  const fake: Cluster = {
    statuses: Object.fromEntries(Object.keys(addresses).map((member) => [member, { member, ...common }])),
    confirmation: [2, 7],
    requests: [],
    open: new Set(),
    async dial(address) {
      const member = `a${address.slice(1)}`;
      fake.open.add(member);
      const channel: ClientChannel = {
        node: member,
        cluster: 'log',
        async send(bytes) {
          const { id = 0, type = 'status' } = decodeServiceRequest(bytes) ?? {};
          fake.requests.push(`${member} ${type}`);
          await turn();
          const resultOf = (answer: unknown): Uint8Array => encodeData({ answer });
          const { confirmation } = fake;
          if (type === 'status' || type === 'read') {
            const body = resultOf(type === 'read' ? 'ReadIndex' : fake.statuses[member]);
            channel.onAnswer(encodeServiceResponse({ type: 'result', id, body }));
          } else if (type === 'unconfirmed-read') {
            const response = {
              type: 'ballot-position',
              id,
              configuration: 2,
              ballot: 7,
              body: resultOf('confirmed'),
            } as const;
            channel.onAnswer(encodeServiceResponse(response));
          } else if (confirmation === 'unavailable')
            channel.onAnswer(encodeServiceResponse({ type: 'unavailable', id }));
          else if (confirmation !== 'paused') {
            const [configuration, ballot] = confirmation;
            const body = new Uint8Array();
            channel.onAnswer(
              encodeServiceResponse({ type: 'ballot-position', id, configuration, ballot, body }),
            );
          }
        },
        onAnswer: () => {},
        onClose: () => {},
        async close() {
          if (fake.open.delete(member)) channel.onClose('closed');
        },
      };
      return channel;
    },
  };
  return fake;
}

/** Runs sequential reads, with a pause before each. @returns the distinct results */
async function readRepeatedly(
  reader: QuorumReader,
  leader: ReturnType<typeof createMemberConnection>,
  times = 10,
  pauseMs = 1,
): Promise<unknown[]> {
  const results = new Set();
  for (let i = 0; i < times; i += 1) {
    vi.advanceTimersByTime(pauseMs);
    const response = await runTimers(reader.read(leader, encodeData('question')));
    results.add(
      response?.type === 'result'
        ? (decodeData(response.body) as { readonly answer: unknown }).answer
        : response,
    );
  }
  return [...results];
}

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] });
});
afterEach(() => {
  vi.useRealTimers();
});

it('a client that reads frequently contacts the leader and a second member concurrently', async () => {
  const fake = cluster();
  const reader = createQuorumReader(fake.dial);
  const leader = createMemberConnection(await fake.dial('h1'));
  expect(await readRepeatedly(reader, leader)).toEqual(['ReadIndex', 'confirmed']);
  fake.requests = [];
  // The second member may lag, and may not have seen the leader's ballot yet.
  fake.confirmation = [2, 4];
  expect(await readRepeatedly(reader, leader, 2)).toEqual(['confirmed']);
  const other = [...fake.open].find((member) => member !== 'a1');
  expect(fake.requests).toEqual([
    'a1 unconfirmed-read',
    `${other} confirm`,
    'a1 unconfirmed-read',
    `${other} confirm`,
  ]);
  await reader.close();
  expect([...fake.open]).toEqual(['a1']);
});

it.each([
  ['has joined a higher ballot', [2, 8]],
  ['is in a later configuration', [3, 0]],
  ['is in an earlier configuration', [1, 7]],
  ['is not participating', 'unavailable'],
  ['is paused', 'paused'],
] as const)('falls back to ReadIndex if the second member %s', async (_, confirmation) => {
  const fake = cluster();
  const reader = createQuorumReader(fake.dial);
  const leader = createMemberConnection(await fake.dial('h1'));
  await readRepeatedly(reader, leader);
  fake.confirmation = confirmation;
  fake.requests = [];
  expect(await readRepeatedly(reader, leader, 40)).toEqual(['ReadIndex']);
  // The client backs off from the second member.
  expect(fake.requests.filter((request) => request.endsWith('confirm')).length).toBeLessThan(10);
  fake.confirmation = [2, 7];
  expect(await readRepeatedly(reader, leader, 10, 900)).toContain('confirmed');
});

it.each<[string, (fake: Cluster) => void]>([
  [
    'the followers run an earlier version',
    ({ statuses }) => Object.assign(statuses, { a2: { member: 'a2' }, a3: { member: 'a3' } }),
  ],
  [
    'the leader runs an earlier version',
    ({ statuses }) => Object.assign(statuses['a1'] as object, { glances: undefined }),
  ],
  [
    'the followers belong to another cluster',
    ({ statuses }) => ['a2', 'a3'].map((id) => Object.assign(statuses[id] as object, { identity: 'new' })),
  ],
  [
    'two members are not a quorum',
    ({ statuses }) =>
      Object.assign(statuses['a1'] as object, { addresses: { ...addresses, a4: 'h4', a5: 'h5' } }),
  ],
])('contacts only the leader if %s', async (_, change) => {
  const fake = cluster();
  change(fake);
  const reader = createQuorumReader(fake.dial);
  const leader = createMemberConnection(await fake.dial('h1'));
  expect(await readRepeatedly(reader, leader, 50)).toEqual(['ReadIndex']);
  expect(fake.requests.filter((request) => /confirm/.test(request))).toEqual([]);
  expect([...fake.open]).toEqual(['a1']);
});

it('a client that reads rarely uses one connection', async () => {
  const fake = cluster();
  const reader = createQuorumReader(fake.dial);
  const leader = createMemberConnection(await fake.dial('h1'));
  expect(await readRepeatedly(reader, leader, 5, 2000)).toEqual(['ReadIndex']);
  expect([...fake.open]).toEqual(['a1']);
});
