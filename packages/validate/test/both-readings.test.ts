import { expect, it } from 'vitest';
import { type RoomOptions, validateRoom } from './room.js';

type Files = Parameters<typeof validateRoom>[0];

const action = (seq: number) => (seq % 2 === 0 ? 'Enter' : 'Leave');
/** A process that enters and leaves at these times. */
const timed = (p: string, times: readonly number[], fields: object = {}) => [
  { trace: 1, spec: 'Room', order: 'interval', ...fields },
  ...times.map((start, seq) => ({ process: p, seq, start, end: start, action: action(seq), params: [p] })),
];
const clocked = (p: string, length: number, heard: object = {}, order = 'clock') => [
  { trace: 1, spec: 'Room', order },
  ...Array.from({ length }, (_, seq) => ({
    process: p,
    seq,
    clock: { ...heard, [p]: seq + 1 },
    action: action(seq),
    params: [p],
  })),
];
const logged = (p: string, times: readonly number[], id = 1) =>
  times.map((time, seq) => ({ p, id, time, op: action(seq) }));
const mapped = (fields: object = {}): RoomOptions => ({
  mapping: { orderBy: '$.time', lines: [{ action: '$.op', params: ['$.p'] }], ...fields },
});

const [a, b, polite] = [timed('a', [0, 10]), timed('b', [3, 5]), timed('a', [0, 1, 8, 10])];
const late = { a2: timed('a', [100, 110]), b2: timed('b', [103, 105]) };
const inside = (...names: string[]) => ({ init: { inside: { '#set': names } } });
/** A log with one event, between two lines that the mapping ignores. */
const running = (p: string, start: number, time: number, end: number) => [
  { time: start },
  ...logged(p, [time]),
  { time: end },
];
const ignoring = mapped({
  lines: [{ when: { '$.op': 'Enter' }, action: 'Enter', params: ['$.p'] }, { ignore: true }],
});
const twoStarts = {
  module: String.raw`---- MODULE Room ----
VARIABLE inside
Init == inside \in {{}, {"c"}}
Enter(p) == inside \subseteq {"c"} /\ inside' = {p}
Leave(p) == inside' = {}
Next == \E p \in {"a", "b"} : Enter(p) \/ Leave(p)
====`,
};
const other = timed('c', [], inside('c')).concat({
  process: 'c',
  seq: 0,
  start: 4,
  end: 4,
  action: 'Leave',
  params: ['a'],
});
const long = Array.from({ length: 10_500 }, (_, seq) => 10 * seq);
const handsOver = [
  timed('b', [0, 5])[0] as object,
  { process: 'b', seq: 0, start: 5, end: 5, action: 'Leave', params: ['a'] },
];

it.each<[string, Files, string, RoomOptions?]>([
  ['a split brain', { a, b }, 'conflict'],
  ['taking turns', { polite, b }, 'conforms'],
  ['a split brain, together', { a, b }, 'diverges', { together: true }],
  ['a split brain, separately', { a, b }, 'conforms', { separately: true }],
  ['a fault in both readings', { a, b: timed('c', [3, 5]) }, 'diverges'],
  [
    'parts that conform only together',
    {
      a: timed('a', [0]).concat({ process: 'a', seq: 1, start: 9, end: 9, action: 'Enter', params: ['a'] }),
      handsOver,
    },
    'conflict',
  ],
  ['a streamed file', { a: timed('a', long), b: timed('b', [90_003, 90_005]) }, 'conflict'],
  ['files that follow each other', { a: timed('a', [0]), b: timed('b', [3]) }, 'unjoined'],
  ['runs of the same process', { a, again: a }, 'unjoined'],
  ['successive runs of the same process', { a, a2: late.a2 }, 'conforms'],
  [
    'a restart that numbers its events anew',
    { a: timed('a', [0, 3]), again: timed('a', [4, 10]), b },
    'conflict',
  ],
  [
    'a restart, separately',
    { a: timed('a', [0, 3]), again: timed('a', [4, 10]), b },
    'conforms',
    { separately: true },
  ],
  ['contradictory initial states', { a: timed('a', [0, 10], inside()), other }, 'unjoined', twoStarts],
  [
    'another initial state beside them',
    { a: timed('a', [0, 10], inside()), b, other },
    'conflict',
    twoStarts,
  ],
  ['a copy beside them', { a, b, copy: a }, 'conflict'],
  ['a copy beside correct files', { polite, b, copy: polite }, 'unjoined'],
  ['two candidates for one process', { a, b, polite }, 'unjoined'],
  ['two runs in one directory', { polite, b, a2: polite, b2: timed('b', [6, 7]) }, 'unjoined'],
  [
    'logs whose other lines overlap',
    { a: running('a', 0, 1, 9), b: running('b', 4, 5, 9) },
    'conflict',
    ignoring,
  ],
  [
    'logs that follow each other',
    { a: running('a', 0, 1, 3), b: running('b', 4, 5, 9) },
    'unjoined',
    ignoring,
  ],
  [
    'an initial state in one header',
    { a: timed('a', [0, 10], { init: { inside: { '#set': [] } } }), b },
    'conflict',
  ],
  ['a faulty run after a correct one', { polite, b, ...late }, 'conflict'],
  ['a directory per process', { 'a/log': a, 'b/log': b }, 'conflict'],
  ['a directory per run', { '1/a': polite, '1/b': b, '2/a': a, '2/b': b }, 'conflict'],
  ['a directory per correct run', { '1/a': polite, '1/b': b, '2/a': polite, '2/b': b }, 'conforms'],
  ['both kinds of directory', { '1/a/x': polite, '1/b/x': b, '2/a/x': a, '2/b/x': b }, 'conflict'],
  [
    'many runs of one process',
    Object.fromEntries(
      Array.from({ length: 20 }, (_, i) => [
        i,
        a.map((line) => ('seq' in line ? { ...line, process: `p${i}` } : line)),
      ]),
    ),
    'conflict',
  ],
  ['a whole run beside them', { a, b, whole: [...polite, ...b.slice(1)] }, 'conflict'],
  ['declared directories', { '1/a': a, '2/b': b }, 'conforms', { perDirectory: true }],
  ['clocks of two holders', { a: clocked('a', 1), b: clocked('b', 1) }, 'conflict'],
  ['clocks that fit one order', { a: clocked('a', 2), b: clocked('b', 2, {}, 'causal') }, 'could not tell'],
  [
    'concurrent causal sections',
    { a: clocked('a', 2, {}, 'causal'), b: clocked('b', 2, {}, 'causal') },
    'conflict',
  ],
  ['a clock that counts the other file', { a: clocked('a', 2), b: clocked('b', 2, { a: 2 }) }, 'conflict'],
  ['logs', { a: logged('a', [0, 10]), b: logged('b', [3, 5]) }, 'conflict', mapped()],
  ['correct logs', { a: logged('a', [0, 1, 8, 9]), b: logged('b', [3, 5]) }, 'conforms', mapped()],
  [
    'the logs of a restart',
    { a1: logged('a', [0, 1]), a2: logged('a', [6, 7]), b: logged('b', [-2, -1, 3, 9]) },
    'conflict',
    mapped({ every: { process: '$.p' } }),
  ],
  [
    'one instance',
    { a: logged('a', [0, 10]), b: logged('b', [3, 5]) },
    'conflict',
    mapped({ partitionBy: '$.id' }),
  ],
  [
    'two instances',
    { a: logged('a', [0, 10]), b: logged('b', [3, 5], 2) },
    'conforms',
    mapped({ partitionBy: '$.id' }),
  ],
])('%s', async (_, files, expected, options) => {
  const { verdict, executions, unchecked } = await validateRoom(files, options);
  const isConflict = executions.some(({ reason }) => /--together .* --separately/.test(reason ?? ''));
  const isUnjoined = verdict === 'conforms' && unchecked.some(({ name }) => name === 'the files as one run');
  expect([isUnjoined ? 'unjoined' : verdict, isConflict]).toEqual(
    expected === 'conflict' ? ['could not tell', true] : [expected, false],
  );
});

it('shows the event that the other reading rejects', async () => {
  const { executions } = await validateRoom({ a, b });
  expect(executions).toMatchObject([
    { reason: expect.stringMatching(/b\.ndjson:2: Room does not allow Enter/) },
  ]);
});

it('does not lose a run whose files fall into different shards', async () => {
  for (const index of [1, 2, 3, 4, 5]) {
    const { verdict, shard } = await validateRoom({ a, b }, { shard: { index, count: 5 } });
    expect(verdict).toBe(shard?.selected === 0 ? 'conforms' : 'could not tell');
  }
});

it.each([{ together: true }, { perDirectory: true }])('refuses separately with %j', (options) =>
  expect(validateRoom({ a, b }, { separately: true, ...options })).rejects.toThrow('--separately'),
);
