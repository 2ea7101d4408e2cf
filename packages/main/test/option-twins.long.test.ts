// An option needs a call that passes and a call that fails, or nobody notices that it always gives one verdict.
// These are the twins that the tests of each package lack.
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { modelFor } from '@synod/linearizable';
import type { ScheduleScenario } from '@synod/schedules';
import { afterAll, beforeEach, describe, expect, it, vi } from 'vitest';
import * as synod from '../src/index.js';

const dir = mkdtempSync(join(tmpdir(), 'synod-twins-'));
afterAll(() => rmSync(dir, { recursive: true }));
beforeEach(() => {
  for (const level of ['warn', 'info'] as const) vi.spyOn(console, level).mockReturnValue();
});

function write(name: string, text: string): string {
  const file = join(dir, name);
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, text);
  return file;
}

function writeModule(
  path: string,
  body: string,
  cfg = 'CONSTANT Max = 2 SPECIFICATION Spec INVARIANT Fits',
): string {
  write(`${path}.cfg`, cfg);
  return write(`${path}.tla`, `---- MODULE ${path.split('/').at(-1)} ----\n${body}\n====\n`);
}

const body = String.raw`EXTENDS Naturals
CONSTANT Max
VARIABLE n
Init == n = 0
Up == n < Max /\ n' = n + 1
Reset == n = Max /\ n' = 0
Next == Up \/ Reset
Spec == Init /\ [][Next]_n
Still == Init /\ [][UNCHANGED n]_n
Fair == Spec /\ WF_n(Next)
Zero == n = 0
Fits == n <= 2
Returns == []<>Zero`;
const dial = writeModule('Dial', body);
const top = writeModule('top/Dial', 'EXTENDS Base');
const library = (path: string, text: string) => ({ libraries: [dirname(writeModule(`${path}/Base`, text))] });
const lib = library('lib', body);
const otherLib = library('otherLib', body.replace('n < Max', 'n <= Max').replace('n = Max', 'n > Max'));
const cfgOf = (name: string, rest: string) => ({ cfg: write(`${name}.cfg`, `CONSTANT Max = 2 ${rest}`) });
const small = { cfg: join(dir, 'Dial.cfg') };
const big = { cfg: write('Big.cfg', 'CONSTANT Max = 3 SPECIFICATION Spec INVARIANT Fits') };
const stops = cfgOf('Stops', 'INIT Init NEXT Up INVARIANT Fits');
const unfair = cfgOf('Unfair', 'SPECIFICATION Spec INVARIANT Fits PROPERTY Returns');
const max = (value: number) => ({ constant: [`Max=${value}`] });

/** `input` is not an option: it replaces the usual input, which passes. */
type Call = { readonly input?: unknown; readonly [option: string]: unknown };
type Twins = readonly [option: string, passing: Call, failing: Call, failure: RegExp];

/** The twins for an option that must not change the verdict, in which only `fault` does. */
const neutral = (options: Call, fault: Call, failure: RegExp): Twins => [
  Object.keys(options)
    .filter((name) => name !== 'input')
    .join(', '),
  options,
  { ...options, ...fault },
  failure,
];

/** `check` returns a description of the result, or nothing if it is an assertion that passed. */
function twins<Input>(
  usual: Input,
  check: (input: Input, options: never) => unknown,
  rows: readonly Twins[],
): void {
  async function outcome({ input = usual, ...options }: Call): Promise<unknown> {
    try {
      return (await check(input as Input, options as never)) ?? 'passed';
    } catch (error) {
      return `${(error as NodeJS.ErrnoException).code}: ${(error as Error).message}`;
    }
  }
  it.each(rows)('%s', async (_, passing, failing, failure) => {
    expect(await outcome(passing)).toMatch(/^(?:passed|holds|conforms|proved|linearizable)\b/);
    expect(await outcome(failing)).toMatch(failure);
  });
}

const signals = [{ signal: new AbortController().signal }, { signal: AbortSignal.abort() }] as const;

describe('checkModel', () => {
  const keys = writeModule(
    'Keys',
    String.raw`CONSTANT Key VARIABLE held Init == held = {} Next == \E k \in Key : held' = held \cup {k}`,
    'CONSTANT Key = {a, b, c} INIT Init NEXT Next',
  );
  const fits = /^violated.*Fits/;
  const endless = { ...max(1e9), ...cfgOf('Endless', 'SPECIFICATION Spec') };
  const walk = (depth: number) => ({ ...max(3), until: 'n = 3', simulate: { walks: 1, seed: 7, depth } });
  twins(
    dial,
    async (input, options) => {
      const { verdict, message } = await synod.checkModel(input, options);
      return `${verdict}: ${message}`;
    },
    [
      ['constant', max(1), max(3), fits],
      ['libraries', { input: top, ...lib }, { input: top, ...otherLib }, fits],
      [
        'check',
        { check: { properties: false } },
        { ...unfair, check: { invariants: false } },
        /^violated.*Returns/,
      ],
      ['invariants', { invariants: ['n < 3'] }, { invariants: ['n < 2'] }, /^violated.*n < 2/],
      [
        'checkDeadlock: false',
        { ...stops, checkDeadlock: false },
        { ...stops, ...max(3), checkDeadlock: false },
        fits,
      ],
      [
        'checkDeadlock: true',
        { ...cfgOf('Lax', 'SPECIFICATION Spec CHECK_DEADLOCK FALSE'), checkDeadlock: true },
        { ...cfgOf('LaxStops', 'INIT Init NEXT Up CHECK_DEADLOCK FALSE'), checkDeadlock: true },
        /^violated.*deadlock/,
      ],
      ['maxStates', { maxStates: 3 }, { maxStates: 2 }, /^inconclusive.*state limit/],
      ['timeoutMs', { timeoutMs: 1e7 }, { timeoutMs: 1e-6 }, /^inconclusive.*timed out/],
      ['signal', signals[0], { ...endless, ...signals[1] }, /^inconclusive/],
      ...[
        { workers: 2 },
        { memoryPercent: 10 },
        { memoize: false },
        { continueAfterViolation: true },
        { conditions: true },
      ].map((options) => neutral(options, big, fits)),
      // Without symmetry, there are eight states.
      neutral(
        { symmetry: true, maxStates: 4, input: keys },
        { invariants: ['held # Key'] },
        /^violated.*held/,
      ),
      neutral(
        { explainFairness: true, ...cfgOf('Fair', 'SPECIFICATION Fair PROPERTY Returns') },
        unfair,
        /^violated/,
      ),
      neutral({ alwaysPossible: { name: 'Zero' }, checkDeadlock: false }, stops, /^violated.*Zero/),
      [
        'alwaysPossible.without',
        { alwaysPossible: { name: 'Fits', without: ['Reset'] } },
        { alwaysPossible: { name: 'Zero', without: ['Reset'] } },
        /^violated.*Zero/,
      ],
      ['simulate.walks, depth and seed', walk(4), walk(3), /^inconclusive/],
      neutral({ simulate: { durationMs: 1e7, walks: 5, depth: 9, seed: 7 }, workers: 1 }, big, fits),
    ],
  );
});

describe('prove', () => {
  // Each proof costs half a second, so the options share a row.
  const options = { ...lib, ...max(1), rounds: 1, timeoutMs: 1e7, invariants: ['Zero'] };
  twins(top, async (input, given) => (await synod.prove(input, given)).verdict, [
    neutral(
      { ...options, allow: ['no-steps'], specification: 'Still' },
      { specification: 'Spec' },
      /^failed/,
    ),
  ]);
});

/** The twins of the options that select the model, for an input that takes the dial once round. */
const modelTwins: readonly Twins[] = [
  ['cfg', small, big, /^diverges/],
  ['constant', max(2), max(1), /^diverges/],
  ['libraries', { spec: top, ...lib }, { spec: top, ...otherLib }, /^diverges/],
];

describe('validateTraces', () => {
  const lines = (...values: readonly unknown[]): string =>
    values.map((value) => `${JSON.stringify(value)}\n`).join('');
  const trace = (name: string, ...actions: readonly string[]): string =>
    write(name, lines({ trace: 1, spec: 'Dial' }, ...actions.map((action) => ({ action }))));
  const [lap, early] = [trace('runs/a.ndjson', 'Up', 'Up', 'Reset'), trace('runs/b.ndjson', 'Up', 'Reset')];
  const runs = dirname(lap);
  const pick = {
    spec: writeModule(
      'pick/Dial',
      String.raw`VARIABLE n Init == n = 0 Up == n' \in {0, 1, 2} Next == Up`,
      'INIT Init NEXT Next',
    ),
    input: trace('up.ndjson', 'Up'),
  };
  const graph = {
    spec: undefined,
    variables: ['n'],
    graph: write(
      'dial.out',
      ['Up', 'Up', 'Reset']
        .map(
          (action, n) =>
            `<<"S", <<${n}>>>>\n<<"T", <<${n}>>, {<<"${action}", <<>>>>}, <<${(n + 1) % 3}>>>>\n`,
        )
        .join(''),
    ),
    tlcOutput: write(
      'dial.log',
      `TLC2 Version 2.18 of Day Month 20?? (rev: cab6f13)
Finished computing initial states: 1 distinct state generated at 2026-01-01 00:00:00.
Model checking completed. No error has been found.
4 states generated, 3 distinct states found, 0 states left on queue.`,
    ),
  };
  twins(
    lap,
    async (input, options: object) =>
      (await synod.validateTraces([input], { spec: dial, ...options })).verdict,
    [
      ...modelTwins,
      ['events', { events: ['Up', 'Reset'] }, { events: ['Up', 'Reset'], input: early }, /^diverges/],
      neutral(graph, { input: early }, /^diverges/),
      ['exclude', { input: runs, exclude: [early] }, { input: runs, exclude: [lap] }, /^diverges/],
      [
        'shard',
        { input: runs, shard: { index: 1, count: 2 } },
        { input: runs, shard: { index: 2, count: 2 } },
        /^diverges/,
      ],
      neutral(
        { invariants: false, ...big, input: trace('high.ndjson', 'Up', 'Up', 'Up') },
        { input: early },
        /^diverges/,
      ),
      ['maxFrontier', { ...pick, maxFrontier: 3 }, { ...pick, maxFrontier: 2 }, /^could not tell/],
      ['maxStates', { ...pick, maxStates: 3 }, { ...pick, maxStates: 2 }, /^could not tell/],
    ],
  );
});

type Step = (n: number, action: string) => number | undefined;
const correct: Step = (n, action) => (action === (n < 2 ? 'Up' : 'Reset') ? (n + 1) % 3 : undefined);
const lax: Step = (n, action) => (action === 'Reset' ? 0 : correct(n, action));
const skips: Step = (n, action) => (action === 'Up' && n === 0 ? 2 : correct(n, action));
const events: Twins = [
  'events',
  { input: lax, events: ['Up'] },
  { input: lax, events: ['Up', 'Reset'] },
  /^diverges.*Reset/s,
];

describe('assertEquivalent', () => {
  twins(
    correct,
    async (step, { spec = dial, ...options }: { spec?: string }) => {
      const reduce = ({ n }: { n: number }, { type }: { type: string }) => ({ n: step(n, type) ?? n });
      await synod.assertEquivalent(spec, { initial: { n: 0 }, reduce }, options);
    },
    [...modelTwins, events, neutral({ variants: 1 }, { input: skips }, /^diverges.*Up/s)],
  );
});

describe('assertConforms', () => {
  twins(
    correct,
    async (step, { spec = dial, ...options }: { spec?: string }) => {
      let n = 0;
      const adapter = {
        reset: () => void (n = 0),
        step(action: string): boolean {
          const next = step(n, action);
          n = next ?? n;
          return next !== undefined;
        },
        observe: () => ({ n }),
      };
      await synod.assertConforms(spec, adapter, options);
    },
    [...modelTwins, events, neutral({ refusals: false, input: lax }, { input: skips }, /^diverges.*Up/s)],
  );
});

describe('assertSchedules', () => {
  const logs =
    (...actions: readonly string[]): ScheduleScenario =>
    ({ log }) => {
      for (const action of actions) log(action);
    };
  /** Fails only if `b` starts while `a` is between its third and fourth microtask. */
  const overlaps: ScheduleScenario = ({ spawn, log }) => {
    let step = 0;
    void spawn('a', async () => {
      for (step = 1; step < 5; step++) await Promise.resolve();
    });
    void spawn('b', () => log(step === 3 ? 'Reset' : 'Up'));
  };
  /** Fails only if the timer fires three times before the I/O completes. */
  const ticks: ScheduleScenario = async ({ pause, log }) => {
    log('Up');
    let count = 0;
    const timer = setInterval(() => void pause(`ping ${++count}`), 10);
    await pause('io');
    clearInterval(timer);
    if (count >= 3) log('Reset');
  };
  const waits: ScheduleScenario = async ({ pause, log }) => {
    log('Up');
    for (const label of 'abcde') await pause(label);
    log('Up');
  };
  const chooses: ScheduleScenario = ({ choose, log }) => log(choose(['Up', 'Up', 'Up']));
  const idle = writeModule(
    'idle/Dial',
    body.replace('Next ==', 'Idle == n # 1 /\\ UNCHANGED n\nNext == Idle \\/'),
  );
  const bound = (
    name: string,
    input: ScheduleScenario,
    passing: number,
    failing: number,
    failure: RegExp,
  ): Twins => [name, { input, [name]: passing }, { input, [name]: failing }, failure];
  const check = async (input: ScheduleScenario, { spec = dial, ...options }: { spec?: string }) => {
    await synod.assertSchedules(spec, input, options);
  };
  twins(logs('Up', 'Up', 'Reset'), check, [
    ...modelTwins,
    neutral({ events: ['Up', 'Reset'] }, { input: logs('Up', 'Reset') }, /^diverges/),
    bound('maxOverlaps', overlaps, 0, 1, /^diverges/),
    bound('maxMicrotasks', overlaps, 0, 4, /^diverges/),
    bound('maxRepeats', ticks, 1, 3, /^diverges/),
    bound('maxTurns', waits, 9, 2, /^inconclusive/),
    bound('maxSchedules', chooses, 3, 2, /^inconclusive/),
    [
      'idle',
      { spec: idle, input: waits, idle: false },
      { spec: idle, input: waits, idle: true },
      /^diverges.*Idle/s,
    ],
  ]);
});

describe('checkLinearizability', () => {
  const call = (f: string, value: unknown) =>
    ['invoke', 'ok'].map((type) => ({ process: 0, type, f, value }));
  const race = [
    ...['invoke', 'ok'].flatMap((type) =>
      [1, 2, 3].map((value) => ({ process: value, type, f: 'write', value })),
    ),
    ...call('read', 1),
  ];
  const overtakes = [...call('enqueue', 1), ...call('enqueue', 2), ...call('dequeue', 2)];
  const keyed = (read: number) => [
    ...call('write', ['a', 1]),
    ...call('write', ['b', 2]),
    ...call('read', ['a', read]),
  ];
  const broken = /^not-linearizable/;
  twins(
    race,
    (input, { independent, name, initial, ...limits }: Record<string, never>) => {
      const history = synod.readHistory(input.map((event) => JSON.stringify(event)).join('\n'), {
        independent,
      }).events;
      return synod.checkLinearizability(history, modelFor(history, { name, initial }), limits).type;
    },
    [
      ['configurations', { configurations: 100 }, { configurations: 1 }, /^unknown/],
      ['name', { input: overtakes, name: 'unordered-queue' }, { input: overtakes, name: 'queue' }, broken],
      ['initial', { input: call('read', 5), initial: 5 }, { input: call('read', 5), initial: 4 }, broken],
      neutral({ independent: true, input: keyed(1) }, { input: keyed(2) }, broken),
    ],
  );
});
