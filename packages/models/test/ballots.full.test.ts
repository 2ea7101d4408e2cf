import { fileURLToPath } from 'node:url';
import { readExecutionSync, reportTrace, type TraceReport } from '@synod/conformance';
import { modelSpace, type ReportOptions, type Trace, validateTrace } from '@synod/conformance/internal';
import { type Constants, instantiate, type TransitionSystem } from '@synod/spec';
import { randomNumbers } from '@synod/spec/internal';
import { at, InputError, interval, set, type TlaFunction, type TlaValue, toJson } from '@synod/tla';
import { describe, expect, it } from 'vitest';
import { typeScriptTarget } from '../src/open/typescript-target.js';
import { openProject } from '../src/project.js';
import { transcriptionOf } from '../src/transcriptions.js';

const project = await openProject(fileURLToPath(new URL('../../..', import.meta.url)));
const Acceptor = ['a1', 'a2', 'a3'];

function traceOf(header: object, events: readonly object[]): Trace {
  const lines = [{ trace: 1, constants: { Acceptor }, ...header }, ...events].map((line) =>
    JSON.stringify(line, (_, value: unknown) =>
      typeof value === 'bigint' ? { '#bigint': String(value) } : value,
    ),
  );
  return readExecutionSync(`${lines.join('\n')}\n`, 'run');
}

async function report(trace: Trace, options: ReportOptions = {}, ballots?: number): Promise<TraceReport> {
  const target = await typeScriptTarget(project, trace.header.spec as string, undefined, ballots);
  return reportTrace(trace, target, ['run'], options);
}

const step = (action: string, ...params: readonly unknown[]): object => ({ action, params });
const nanoseconds = 1_772_442_847_030_000_001n;

describe('real ballots', () => {
  const paxos = { spec: 'Paxos' };
  const round = (b: number | bigint): object[] => [
    step('Phase1a', b),
    step('Phase1b', 'a1'),
    step('Phase1b', 'a2'),
    step('Phase2a', b, 'x'),
    step('Phase2b', 'a1'),
  ];

  it.each([4999, 1_000_000, nanoseconds])('conform: %s', async (b) => {
    const derived = { derived: { votes: { a1: { '#set': [[b, 'x']] } } }, state: { maxVBal: { a1: b } } };
    const found = await report(traceOf(paxos, [...round(b), derived]));
    expect(found).toMatchObject({ verdict: 'conforms', matched: 6 });
    expect(found.ballots).toBe(typeof b === 'number' ? b : undefined);
  });

  it('are compared without rounding, and shown as they were logged', async () => {
    const [b, next] = [nanoseconds, nanoseconds + 1n];
    const promise = { ...step('Phase1b', 'a2'), state: { maxBal: { a2: next } } };
    const events = [...round(b), step('Phase1a', next), promise, step('Phase2b', 'a2')];
    const { verdict, divergence } = await report(traceOf(paxos, events));
    expect([verdict, divergence?.first.line]).toEqual(['diverges', 9]);
    const [prefix] = divergence?.prefixes ?? [];
    expect(prefix?.states[0]?.['maxBal']).toBe(`(a1 :> ${b} @@ a2 :> ${next} @@ a3 :> -1)`);
    expect(prefix?.enabled).toContain(`Phase1a(${next})`);
    expect(prefix?.next[0]?.conjuncts).toMatchObject([
      { text: 'm.bal >= maxBal[a]', sides: [{ value: String(b) }, { value: String(next) }] },
    ]);
  });

  it('work in Voting, whose guards enumerate all lower ballots', async () => {
    const [first, second] = ['a1', 'a2'].map((a) => step('IncreaseMaxBal', a, nanoseconds)) as [
      object,
      object,
    ];
    const vote = step('VoteFor', 'a1', nanoseconds, 'x');
    expect((await report(traceOf({ spec: 'Voting' }, [first, second, vote]))).verdict).toBe('conforms');
    const { divergence } = await report(traceOf({ spec: 'Voting' }, [first, vote]));
    expect(divergence?.prefixes[0]?.next[0]?.conjuncts).toMatchObject([{ text: 'maxBal[a] >= b' }]);
  });

  it('leave exactly as much room for unnamed ballots as there is between them', async () => {
    const promise = (b?: number): object => ({
      ...step('Phase1b', 'a1'),
      ...(b && { state: { maxBal: { a1: b } } }),
    });
    const upTo = (b: number): Trace =>
      traceOf({ ...paxos, hidden: ['Phase1a'] }, [promise(1000), promise(), promise(), promise(b)]);
    expect((await report(upTo(1003))).verdict).toBe('conforms');
    expect(await report(upTo(1002))).toMatchObject({ verdict: 'diverges', matched: 3 });
  });

  const open = (action: string): object => ({ action });
  const vote = { ...step('Phase2b', 'a1'), state: { maxVBal: { a1: 0 } } };

  it.each<[string, string[], object[]]>([
    ['a prepare', [], [open('Phase1a'), step('Phase1b', 'a1'), open('Phase1a'), step('Phase1b', 'a1')]],
    [
      'an event without an action',
      [],
      [...round(0), { state: { maxVal: { a1: 'x' } } }, step('Phase1b', 'a1')],
    ],
    ['a proposal', ['Phase1a', 'Phase1b'], [step('Phase2a', 0, 'x'), open('Phase2a')]],
    [
      'an observed message',
      ['Phase1a', 'Phase1b'],
      [
        step('Phase2a', 0, 'x'),
        vote,
        { ...step('Phase1a', 0), state: { msgs: { '#contains': [{ mval: 'x' }] } } },
      ],
    ],
    [
      'hidden votes',
      ['Phase1a', 'Phase1b', 'Phase2a', 'Phase2b'],
      [step('Phase2a', 0, 'x'), { ...step('Phase1a', 0), state: { maxVal: { a1: 'y' } } }],
    ],
  ])('include an unnamed one for %s', async (_, hidden, events) => {
    const constants = { Acceptor: ['a1', 'a2'], Quorum: [['a1']] };
    expect((await report(traceOf({ ...paxos, constants, hidden }, events), {}, 1_000_000)).verdict).toBe(
      'conforms',
    );
  });

  it('are bounded by --ballots', async () => {
    expect(await report(traceOf(paxos, round(1_000_000)), {}, 999_999)).toMatchObject({
      verdict: 'could not tell',
      ballots: 999_999,
      reason: expect.stringContaining('raise the bound with --ballots 1000001'),
    });
  });
});

describe('a Multi-Paxos trace', () => {
  const multiPaxos = (slots: number): object => {
    const Slot = Array.from({ length: slots }, (_, i) => i + 1);
    return { spec: 'MultiPaxos', constants: { Acceptor, Slot, Command: Slot.map((s) => `c${s}`) } };
  };
  const election = [step('Phase1a', 101), step('Phase1b', 'a1', 101), step('Phase1b', 'a2', 101)];
  const wrongVote = [...election, step('Phase2a', 101, 1, 'c1'), step('Phase2b', 'a1', 101, 1, 'c2')];

  it.each([30, 120, 1000])(
    'with %i slots diverges, with the step that was enabled instead',
    async (slots) => {
      const { verdict, divergence, warnings } = await report(traceOf(multiPaxos(slots), wrongVote));
      expect([verdict, divergence?.first.line]).toEqual(['diverges', 6]);
      expect(divergence?.prefixes[0]?.next[0]).toMatchObject({
        possible: expect.arrayContaining(['Phase2b(a1, 101, 1, c1)']),
        conjuncts: [{ text: expect.stringContaining('\\in msgs') }],
      });
      expect(warnings.join()).not.toContain('gave up');
    },
  );

  it('is inconclusive if a ballot is text', async () => {
    const { verdict, reason } = await report(traceOf(multiPaxos(1), [step('Phase1a', '3.n1')]));
    expect([verdict, reason]).toEqual(['could not tell', expect.stringContaining('is not an integer')]);
  });

  it.each<[string, object[], object]>([
    ['names its ballots', wrongVote, { verdict: 'diverges', matched: 4 }],
    ['may need others', [{ action: 'Phase1a' }, ...wrongVote], { matched: 5 }],
  ])('that %s keeps its divergence whenever time runs out', async (_, events, expected) => {
    const trace = traceOf(multiPaxos(2), events);
    let isFound = false;
    for (let budget = 0; budget < 20; budget += 2) {
      let calls = 0;
      const found = await report(trace, { expired: () => ++calls > budget });
      isFound ||= found.matched > 0;
      expect(found).toMatchObject(isFound ? expected : { verdict: 'could not tell' });
    }
    expect(isFound).toBe(true);
  });
});

describe('ranking the ballots', () => {
  const bound = 4;
  const common = { Acceptor: set(['a1', 'a2']), Quorum: set([set(['a1']), set(['a1', 'a2'])]) };
  const values = set(['x', 'y']);
  const models: readonly [string, Constants][] = [
    ['Voting', { ...common, Value: values }],
    ['Paxos', { ...common, Value: values, None: 'None' }],
    ['MultiPaxos', { ...common, Command: values, Slot: set([1]), None: 'None' }],
  ];

  /** A random run with some actions hidden, some data omitted, and sometimes two events swapped. */
  function randomRun(system: TransitionSystem, random: () => number): { hidden: string[]; events: object[] } {
    const pick = <T>(items: readonly T[]): T => items[Math.floor(random() * items.length)] as T;
    const hidden = system.actions.map(({ name }) => name).filter((_, i) => i < 3 && random() < 0.3);
    const logged = pick([0, 0.5]);
    const events: object[] = [];
    let [state] = system.init();
    for (let i = 0; i < 7; i++) {
      const enabled = [...system.next(state)];
      if (enabled.length === 0) break;
      const chosen = pick([...new Set(enabled.map(({ action }) => action))]);
      const next = pick(enabled.filter(({ action }) => action === chosen));
      ({ state } = next);
      if (hidden.includes(next.action)) continue;
      const formals = system.actions.find(({ name }) => name === next.action)?.formals ?? [];
      const params = formals.map(({ name }, j) => [name, toJson(next.parameters[j] as TlaValue)]);
      const variable = pick(system.variables);
      const whole = system.decode(state)[system.variables.indexOf(variable)] as TlaValue;
      const message = { '#contains': [{ type: pick(['1a', '1b', '2a']) }] };
      const part =
        variable === 'msgs'
          ? message
          : variable === 'maxBal' && { a1: toJson(at(whole as TlaFunction, 'a1')) };
      const observed = { state: { [variable]: part !== false && random() < 0.5 ? part : toJson(whole) } };
      const action = {
        action: next.action,
        params: Object.fromEntries(
          params.filter(([name]) => random() < (name === 'b' ? logged : 0.9)),
        ) as object,
      };
      events.push(random() < 0.8 ? action : pick([{ ...action, ...observed }, observed]));
    }
    const i = Math.floor(random() * events.length);
    if (random() < 0.6) events.splice(Math.floor(random() * i), 0, ...events.splice(i, 1));
    return { hidden, events };
  }

  it.each(models)('gives the same answers as all ballots of %s', async (spec, constants) => {
    const systemUpTo = (highest: number): TransitionSystem =>
      instantiate(transcriptionOf(spec).specification, { ...constants, Ballot: interval(0, highest) });
    const system = systemUpTo(bound);
    const target = await typeScriptTarget(project, spec, undefined, undefined);
    const json = Object.entries({ ...constants, Ballot: interval(0, bound) }).map(([name, value]) => [
      name,
      toJson(value),
    ]);
    const random = randomNumbers(1);
    const verdicts = new Set<boolean>();
    for (let round = 0; round < 20; round++) {
      const { hidden, events } = randomRun(system, random);
      if (events.length === 0) continue;
      const trace = traceOf({ spec, hidden, constants: Object.fromEntries(json) as object }, events);
      try {
        const { conforms, matched } = validateTrace(trace, modelSpace(system), {
          maxFrontier: 500,
        }).outcome;
        const { outcome } = target.judge(trace, {}).validation;
        expect({ conforms: outcome.conforms, matched: outcome.matched, hidden, events }).toEqual({
          conforms,
          matched,
          hidden,
          events,
        });
        verdicts.add(conforms);
      } catch (error) {
        if (!(error instanceof InputError) || error.code !== 'limit') throw error;
      }
    }
    expect(verdicts.size).toBe(2);
  });
});

describe('hidden prepares', () => {
  const promises = (names: readonly string[]): object[] => names.map((a) => step('Phase1b', a));

  it('cost no more states if the ballots are far apart', async () => {
    const target = await typeScriptTarget(project, 'Paxos', undefined, undefined);
    const outcome = (ballots: readonly number[]): object => {
      const events = ballots.flatMap((b, i) => [
        ...promises(Acceptor),
        step('Phase2a', b, i < 3 ? 'x' : 'y'),
        step('Phase2b', 'a1'),
        step('Phase2b', 'a2'),
      ]);
      const trace = traceOf({ spec: 'Paxos', hidden: ['Phase1a'] }, events);
      const { validation, reason } = target.judge(trace, { maxFrontier: 2000 });
      return { matched: validation.outcome.matched, reason };
    };
    for (const ballots of [
      [0, 1, 2, 3],
      [2, 5, 9, 14],
      [11, 22, 33, 44],
    ])
      expect(outcome(ballots)).toEqual({ matched: 21 });
  });

  it('are not sent early if the trace can see them', async () => {
    const state = { msgs: { '#set': [{ type: '1a', bal: 7 }] } };
    const events = [{ ...step('Phase1a', 7), state }, step('Phase1a', 5)];
    expect((await report(traceOf({ spec: 'Paxos', hidden: ['Phase1a'] }, events))).verdict).toBe('conforms');
  });

  const common = {
    Acceptor: set(['a1', 'a2']),
    Quorum: set([set(['a1'])]),
    Ballot: interval(0, 4),
    None: 'None',
  };
  const values = set(['x', 'y']);

  /** Promises mostly omit their ballots, and proposals mostly name them. Some runs have a log for each process. */
  function randomTrace(system: TransitionSystem, constants: object, random: () => number): Trace {
    const pick = <T>(items: readonly T[]): T => items[Math.floor(random() * items.length)] as T;
    const hidden = ['Phase1a', ...pick([[], [], [], ['Phase1b'], ['Phase2a']])];
    const events: object[] = [];
    let [state] = system.init();
    while (events.length < 7) {
      const enabled = [...system.next(state)];
      const chosen = pick([...new Set(enabled.map(({ action }) => action))]);
      const { action, parameters, state: next } = pick(enabled.filter((other) => other.action === chosen));
      state = next;
      if (hidden.includes(action) && random() < 0.9) continue;
      const formals = system.actions.find(({ name }) => name === action)?.formals ?? [];
      const isNamed = random() < (action === 'Phase1b' ? 0.1 : 0.95);
      const params = formals.map(({ name }, i) => [name, toJson(parameters[i] as TlaValue)] as const);
      const maxBal = toJson(system.decode(state)[0] as TlaValue) as { readonly [a: string]: number };
      const a = parameters[0] as string;
      const showsBallot = a in maxBal && random() < (action === 'Phase2b' ? 0.7 : 0.1);
      const logged = Object.fromEntries(params.filter(([name]) => name !== 'b' || isNamed));
      const event = { action, params: logged, state: showsBallot ? { maxBal: { [a]: maxBal[a] } } : {} };
      events.push(random() < 0.02 ? { state: { maxBal } } : event);
    }
    const [moved] = events.splice(pick([...events.keys()]), pick([0, 1]));
    events.splice(pick([...events.keys()]), 0, moved ?? pick(events));
    const header = { spec: system.name, hidden, constants };
    if (random() < 0.7) return traceOf(header, events);
    const counts = [0, 0];
    const concurrent = events.map((event) => {
      const i = pick([0, 1]);
      const seq = (counts[i] as number)++;
      return { ...event, process: `p${i}`, seq, clock: { [`p${i}`]: seq + 1 } };
    });
    return traceOf({ ...header, order: 'clock' }, concurrent);
  }

  it.each<[string, Constants]>([
    ['Paxos', { ...common, Value: values }],
    ['MultiPaxos', { ...common, Command: values, Slot: set([1, 2]) }],
  ])('match the same prefixes as a plain search of %s', async (spec, constants) => {
    const system = instantiate(transcriptionOf(spec).specification, constants);
    const target = await typeScriptTarget(project, spec, undefined, undefined);
    const json = Object.fromEntries(Object.entries(constants).map(([name, value]) => [name, toJson(value)]));
    const cuts = ({ outcome }: ReturnType<typeof validateTrace>): string[] =>
      outcome.maximal.map(({ cut }) => cut.join()).toSorted();
    const random = randomNumbers(1);
    const verdicts = new Set<boolean>();
    for (let round = 0; round < 30; round++) {
      const trace = randomTrace(system, json, random);
      try {
        const plain = validateTrace(trace, modelSpace(system), { maxFrontier: 1000 });
        expect(cuts(target.judge(trace, {}).validation), `run ${round}`).toEqual(cuts(plain));
        verdicts.add(plain.outcome.conforms);
      } catch (error) {
        if (!(error instanceof InputError) || error.code !== 'limit') throw error;
      }
    }
    expect(verdicts.size).toBe(2);
  });
});
