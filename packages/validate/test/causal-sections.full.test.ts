// With "order": "causal", a run fails if its clocks let too many processes be in a critical section at once.
import { describe, expect, it } from 'vitest';
import { type RoomOptions, validateRoom } from './room.js';

interface Event {
  readonly process: string;
  readonly seq: number;
  readonly clock: Readonly<Record<string, number>>;
  readonly action: string;
  readonly params: readonly string[];
}

const roomFor = (guard: string) => String.raw`---- MODULE Room ----
EXTENDS Integers, FiniteSets
VARIABLES inside, ticks
Init == inside = {} /\ ticks = 0
Tick(p) == ticks' = ticks + 1 /\ UNCHANGED inside
Enter(p) == ${guard} /\ inside' = inside \cup {p} /\ UNCHANGED ticks
Leave(p) == p \in inside /\ inside' = inside \ {p} /\ UNCHANGED ticks
Next == \E p \in {"a", "b", "c", "d"} : Tick(p) \/ Enter(p) \/ Leave(p)
Alone == Cardinality(inside) <= 1
====`;
const mutex = { module: roomFor('inside = {}') };
const invariant = { module: roomFor('TRUE'), sections: 'INVARIANT Alone' };
/** Every step rebuilds one variable, so the parameters do not tell what it changes. */
const rebuilt = {
  module: String.raw`---- MODULE Room ----
VARIABLE pc
P == {"a", "b", "c", "d"}
Init == pc = [p \in P |-> "out"]
Move(p, to) == pc' = [q \in P |-> IF q = p THEN to ELSE pc[q]]
Tick(p) == UNCHANGED pc
Enter(p) == (\A q \in P : pc[q] = "out") /\ Move(p, "in")
Leave(p) == pc[p] = "in" /\ Move(p, "out")
Next == \E p \in P : Tick(p) \/ Enter(p) \/ Leave(p)
====`,
};
const twoSeats = { module: roomFor('Cardinality(inside) < 2') };

/** A step is `Enter b`, or `Enter b a` if b first hears all that a knows. */
function record(steps: readonly string[]): readonly Event[] {
  const clocks = new Map<string, Record<string, number>>();
  return steps.map((step) => {
    const [action = '', process = '', sender = process] = step.split(' ');
    const clock = { ...clocks.get(process) };
    for (const [name, time] of Object.entries(clocks.get(sender) ?? {}))
      clock[name] = Math.max(time, clock[name] ?? 0);
    const seq = clock[process] ?? 0;
    clock[process] = seq + 1;
    clocks.set(process, clock);
    return { process, seq, clock, action, params: [process] };
  });
}

const validate = (events: readonly Event[], options: RoomOptions) =>
  validateRoom({ run: [{ trace: 1, spec: 'Room', order: 'causal' }, ...events] }, options);
const verdictOf = async (steps: readonly string[], options: RoomOptions) =>
  (await validate(record(steps), options)).verdict;

const visit = (p: string, after = p) => [`Enter ${p} ${after}`, `Leave ${p}`];
const repeat = (count: number, ...steps: string[]) => Array.from({ length: count }, () => steps).flat();
const rounds = (count: number) => repeat(count, ...visit('a', 'c'), ...visit('b', 'a'), ...visit('c', 'b'));

describe.each([mutex, invariant, rebuilt])('two sections %#', (room) => {
  it.each([
    ['at the start', ['Tick a', 'Tick b a'], []],
    ['in a streamed run', rounds(1700), rounds(20)],
    [
      'after long silence',
      [...repeat(700, 'Tick a'), ...repeat(700, 'Tick b')],
      repeat(700, 'Tick a', 'Tick b'),
    ],
    [
      'after many that were ordered',
      [...repeat(99, ...visit('a')), 'Tick c a', ...repeat(1000, 'Tick a', 'Tick b')],
      [],
    ],
  ])('%s must be ordered', async (_, before, after) => {
    const run = (heard: string) => [
      ...before,
      ...visit('a', 'c'),
      ...visit('b', heard),
      'Tick c a',
      'Tick c b',
      ...after,
    ];
    expect([await verdictOf(run('c'), room), await verdictOf(run('a'), room)]).toEqual([
      'diverges',
      'conforms',
    ]);
  });
});

it('finds three sections where two may overlap', async () => {
  const run = (heard: string) => [
    ...rounds(50),
    ...visit('a', 'c'),
    ...visit('b', 'c'),
    ...visit('c', heard),
  ];
  expect([await verdictOf(run('c'), twoSeats), await verdictOf(run('a'), twoSeats)]).toEqual([
    'diverges',
    'conforms',
  ]);
});

const silence = (count: number) => record(['Tick a', 'Tick b a', ...repeat(count, 'Tick a', 'Tick b')]);
/** The invariant reads what every tick writes. */
const racing = {
  module: mutex.module.replace(/====$/, 'Counted == ticks >= 0\n===='),
  sections: 'INVARIANT Counted',
};

it('tries no overlap of events that do not race', async () => {
  expect(await validate(silence(3000), mutex)).toMatchObject({ verdict: 'conforms', unchecked: [] });
});

it('has a doubt if it cannot try every overlap of two processes', async () => {
  expect(await validate(silence(100), racing)).toMatchObject({ verdict: 'conforms' });
  expect(await validate(silence(1400), racing)).toMatchObject({
    verdict: 'could not tell',
    unchecked: [{ waiver: 'order-dependent' }],
  });
});

it('says so if it cannot try every overlap of three', async () => {
  const steps = ['Tick a', 'Tick b a', ...repeat(30, 'Tick a', 'Tick b', 'Tick c')];
  expect(await validate(record(steps), racing)).toMatchObject({
    verdict: 'conforms',
    unchecked: [{ name: 'the order of concurrent events', status: 'waived' }],
  });
});

it('passes processes that repeat themselves without hearing of each other', async () => {
  const steps = ['Tick a', 'Tick b a', ...repeat(1500, ...visit('a'), ...visit('b'))];
  expect(await validate(record(steps), twoSeats)).toMatchObject({ verdict: 'conforms' });
});

// The step that fails comes after the one that races.
it.each([
  ['a leader', "x' = p /\\ UNCHANGED my", 'x = p /\\ UNCHANGED <<x, my>>', '"a"'],
  [
    'a version',
    "my' = [my EXCEPT ![p] = x] /\\ UNCHANGED x",
    "my[p] = x /\\ x' = x + 1 /\\ UNCHANGED my",
    '0',
  ],
  ['a fence', "x' = x + 1 /\\ my' = [my EXCEPT ![p] = x + 1]", 'my[p] = x /\\ UNCHANGED <<x, my>>', '0'],
  ['a swap', "x' = 1 /\\ my' = [my EXCEPT ![p] = x]", "my[p] = 0 /\\ x' = 0 /\\ UNCHANGED my", '0'],
  ['a queue', "x' = Append(x, p) /\\ UNCHANGED my", "Head(x) = p /\\ x' = Tail(x) /\\ UNCHANGED my", '<<>>'],
  ['a stack', "x' = p /\\ my' = [my EXCEPT ![p] = x]", "x = p /\\ x' = my[p] /\\ UNCHANGED my", '"none"'],
])('finds two sections that rely on %s', async (_, enter, leave, start) => {
  const module = String.raw`---- MODULE Room ----
EXTENDS Integers, Sequences
VARIABLES x, my
Init == x = ${start} /\ my = [p \in {"a", "b"} |-> 0]
Tick(p) == UNCHANGED <<x, my>>
Enter(p) == ${enter}
Leave(p) == ${leave}
Next == \E p \in {"a", "b"} : Tick(p) \/ Enter(p) \/ Leave(p)
====`;
  const section = (p: string, heard: string) => [
    `Enter ${p} ${heard}`,
    ...repeat(40, `Tick ${p}`),
    `Leave ${p}`,
  ];
  const run = (heard: string) => ['Tick a', 'Tick b a', ...section('a', 'a'), ...section('b', heard)];
  expect([await verdictOf(run('b'), { module }), await verdictOf(run('a'), { module })]).toEqual([
    'diverges',
    'conforms',
  ]);
});

it('fails a generated run exactly if two of its sections are concurrent', async () => {
  let seed = 7;
  const pick = (): string => 'abcd'[((seed = (seed * 48_271) % 2_147_483_647) >> 4) % 4] as string;
  const verdicts = new Set<string>();
  for (let i = 0; i < 40; i++) {
    const steps = Array.from({ length: 3 }, () => [
      ...Array.from({ length: 8 }, () => `Tick ${pick()} ${pick()}`),
      ...visit(pick(), pick()),
    ]);
    const events = record(steps.flat());
    const entries = events.filter(({ action }) => action === 'Enter');
    // A section ends with the next event of its process.
    const isConcurrent = entries.some((one, index) =>
      entries.slice(index + 1).some(({ clock }) => (clock[one.process] ?? 0) < one.seq + 2),
    );
    const { verdict } = await validate(events, [mutex, invariant, rebuilt][i % 3]);
    expect(verdict, steps.join()).toBe(isConcurrent ? 'diverges' : 'conforms');
    verdicts.add(verdict);
  }
  expect(verdicts.size).toBe(2);
});
