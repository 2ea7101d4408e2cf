import { describe, expect, it, onTestFinished } from 'vitest';
import { EntryTable } from '../../src/observed/entry-table.js';
import { Requests } from '../../src/observed/machine/requests.js';
import { eventsOf, fileOf, outcomeOf, validateScript, validateTexts } from './validator.js';

const slots = (line: (index: number) => string): string => [1, 2, 3].map(line).join('; ');
const raftLog = `Vote a a 1; Vote b a 1; ${slots((i) => `Store a ${i} 1 x; Store b ${i} 1 x`)}; Commit a 3`;
const all = slots((i) => `Apply a ${i}`);
const written = 'Execute a 2 r; Acknowledge a r';

// The scripts leave out the parameters in which the two specifications differ.
describe.each([
  {
    spec: 'ObservedRaft',
    log: raftLog,
    complete: (script: string) =>
      script
        .replaceAll(/Apply . \d+/g, '$& 1 x')
        .replaceAll(/Snapshot . \d/g, '$& 1')
        .replaceAll('Restart b', '$& 1 a 3'),
  },
  {
    spec: 'ObservedLog',
    log: `${slots((i) => `Write a ${i} x; Write b ${i} x; Decide a ${i} x`)}; Commit a 3`,
    complete: (script: string) => script.replaceAll(/Apply . \d+/g, '$& x'),
  },
])('$spec', ({ spec, log, complete }) => {
  const validate = (script: string) => validateScript(`${log}; ${complete(script)}`, {}, spec);

  it.each([
    [`${all}; Apply b 1; Apply b 3`, 'AppliesEveryEntry'],
    [`Apply b 1; Apply b 3; ${all}`, 'AppliesEveryEntry'],
    ['Apply a 1; Apply a 3; Apply b 1; Apply b 3', 'conforms'],
    [`${all}; Snapshot b 2; Apply b 3`, 'conforms'],
    [`${all}; Snapshot b 2; Apply b 1; Apply b 3`, 'conforms'],
    [`${all}; Snapshot b 2; Apply b 2`, 'AppliesEveryEntry'],
    [`${all}; Snapshot a 1; Apply a 2`, 'conforms'],
    [`${all}; Snapshot a 3; Apply a 3`, 'AppliesInOrder'],
    ['Apply b 1; Restart b; Apply b 1', 'conforms'],
    ['Apply b 1; Restart b; Apply b 2', 'conforms'],
    [`${all}; Apply b 1; Restart b; Apply b 3`, 'AppliesEveryEntry'],
    ['Commit b 2; Commit b 1', 'CommitNeverDecreases'],
    ['Commit b 2; Commit b 2; Restart b; Commit b 1', 'conforms'],
    ['Digest b 2 p; Restart b; Digest b 2 q', 'ReplicasAgree'],
    ['Digest b 2 p; Digest a 3 q; Digest a 2 p', 'conforms'],
    ['Execute a 1 r; Execute b 2 r', 'ExecutedOnce'],
    ['Execute b 1 r; Execute b 1 s; Execute b 1 r', 'ExecutedOnce'],
    ['Execute a 1 r; Execute b 1 r; Restart b; Execute b 1 r; Acknowledge c r', 'conforms'],
    ['Execute b 1 r; Execute b 2 s; Execute b 1 r', 'ExecutedOnce'],
    ['Execute a 1 r; Execute a 2 s; Execute b 2 s; Execute b 1 r', 'conforms'],
    ['Execute b 2 r; Snapshot b 2; Execute b 2 r', 'ExecutedOnce'],
    ['Execute b 2 r; Snapshot b 1; Execute b 2 r', 'conforms'],
    ['StartRead b 1; Restart b; Read b 1 0', 'conforms'],
    [`${written}; StartRead b 1; Restart b; Read b 1 0`, 'ReadIsFresh'],
    ['Execute a 4 r', 'UsesOnlyCommitted'],
    [`${written}; StartRead b 1; Read b 1 1`, 'ReadIsFresh'],
    [`StartRead b 1; ${written}; Read b 1 1`, 'conforms'],
    ['StartRead a 1; Read a 1 2; StartRead b 1; Read b 1 1', 'ReadIsFresh'],
    ['Apply b 1; StartRead a 1; Read a 1 0', 'conforms'],
    ['Read b 1 1', 'Log StartRead'],
  ])('%s: %s', async (script, outcome) => {
    expect(outcomeOf(await validate(script))).toContain(outcome);
  });

  it('does not take a client for a voter', async () => {
    const script = `${log}; Execute a 2 r; Acknowledge p r; StartRead q 1; Read q 1 2`;
    expect(await validateScript(script, { Voters: undefined }, spec)).toMatchObject({
      against: 'voters a, b',
    });
  });

  it('lists each property for which the trace has no evidence', async () => {
    const names = async (script: string) => (await validate(script)).unchecked?.map(({ name }) => name);
    expect(await names('Digest a 0 e; Digest b 0 e; Digest a 1 p; Digest a 1 p')).toEqual([
      'the order of applied entries',
      'the states of the replicas',
      'the execution of requests',
      'the acknowledgements',
      'the freshness of reads',
    ]);
    const writes = `${all}; Digest a 1 p; Digest b 1 p; ${written}`;
    expect(await names(`StartRead b 1; ${writes}; Read b 1 3`)).toEqual(['the freshness of reads']);
    expect(await names(`${writes}; StartRead b 1; Read b 1 3`)).toEqual([]);
  });
});

describe('a read is compared only with what is known to precede it', () => {
  const spec = 'ObservedRaft';
  const events = eventsOf(`${raftLog}; ${written}; Commit b 3; StartRead b 1; Read b 1 1`);
  const perServer = (header: object, fields: (process: string, seq: number, at: number) => object) =>
    validateTexts(
      spec,
      ['a', 'b'].map((process) => {
        const own = events.filter(({ params }) => params[0] === process);
        return fileOf(
          { spec, constants: { Voters: ['a', 'b'] }, ...header },
          own.map((event, seq) => ({
            ...event,
            process,
            seq,
            ...fields(process, seq, events.indexOf(event)),
          })),
        );
      }),
    );
  const unordered = {
    verdict: 'conforms',
    unchecked: expect.arrayContaining([expect.objectContaining({ waiver: 'unordered-reads' })]),
  };

  it('without an order', async () => {
    expect(await perServer({}, () => ({}))).toMatchObject(unordered);
  });

  it('by timestamps, if the clock is shared', async () => {
    const lasting = (duration: number) => (_process: string, _seq: number, start: number) => ({
      start,
      end: start + duration,
    });
    expect(outcomeOf(await perServer({ order: 'interval' }, lasting(1)))).toBe('ReadIsFresh');
    expect(outcomeOf(await perServer({ order: 'interval' }, lasting(2)))).toBe('conforms');
    expect(await perServer({}, lasting(1))).toMatchObject(unordered);
  });

  it('by vector clocks', async () => {
    const seeing = (a: number) =>
      perServer({ order: 'clock' }, (process, seq) => ({
        clock: { ...(seq > 3 && { a }), [process]: seq + 1 },
      }));
    expect(outcomeOf(await seeing(7))).toBe('ReadIsFresh');
    expect(await seeing(6)).toMatchObject(unordered);
  });
});

it.each([
  ['Acknowledge a r; Store a 4 1 x; Store b 4 1 x; Commit b 4', 'AcknowledgedIsExecuted'],
  ['Acknowledge a r; Store b 4 1 x; Commit b 4; Execute b 4 r', 'CommitRule'],
])('with a file per server, %s is blamed on %s', async (script, rule) => {
  const spec = 'ObservedRaft';
  const events = eventsOf(`${raftLog}; ${script}`);
  const files = ['a', 'b'].map((server) =>
    fileOf(
      { spec },
      events.filter(({ params }) => params[0] === server),
    ),
  );
  expect(outcomeOf(await validateTexts(spec, files))).toBe(rule);
});

it('finds every request after the table has grown and moved to a file', () => {
  const table = new EntryTable(8);
  onTestFinished(() => table.close());
  const requests = new Requests(table);
  const indexes = Array.from({ length: 3000 }, (_, index) => index);
  for (const index of indexes) requests.add(`r${index}`, index, {});
  expect(indexes.map((index) => requests.get(`r${index}`)?.index)).toEqual(indexes);
  expect(indexes.filter((index) => requests.get(`s${index}`) !== undefined)).toEqual([]);
});
