import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { openSpecification } from '@synod/state-space/node/internal';
import { temporaryDir, writeFiles } from '@synod/testing';
import { reportTrace } from '@synod/trace-validation/internal';
import { readExecutionSync } from '@synod/trace-validation/schemas/internal';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { assertSchedules, type ScheduleScenario } from '../src/index.js';
import { check, outcome, remarksOf, silenceWarnings, steps, withoutSeed } from './steps.js';

silenceWarnings();

function fail(): never {
  throw new Error('planted');
}
const never = (): Promise<void> => new Promise(() => undefined);

it.each<[string, ScheduleScenario, RegExp]>([
  ['a disabled step', ({ log }) => log('Bad'), /^diverges: .*false conjunct: x.a > 9/s],
  ['a violated invariant', ({ log }) => log('Set', { n: 3 }), /^diverges: .*Small is violated.*Set \{ n: 3/s],
  [
    'the reason for a violation',
    ({ log }) => log('Set', { n: 3 }),
    /false: .*Steps.tla.*reads: x.* = 3, changed/s,
  ],
  ['a violated property', ({ log }) => [log('Set', [2]), log('Set', [1])], /^diverges: .*Grows is violated/],
  ['allowed steps', ({ log }) => [log('Set', [1]), log('Set', [2], { x: { a: 2 } })], /^passed/],
  ['a wrong state', ({ log }) => log('Set', [1], { x: { a: 2 } }), /^diverges/],
  [
    'a Map that lacks a key',
    ({ log }) => [log('Ok', {}, { x: { a: 0 } }), log('Ok', {}, { x: new Map([['a', 0]]) })],
    /^diverges/,
  ],
  ['a hung task', ({ spawn }) => spawn('a', never), /^diverges: .*hang: task "a"/],
  ['a hung scenario', never, /^diverges: .*hang: the scenario/],
  [
    'a hang beside an interval',
    () => setInterval(() => undefined, 5) && never(),
    /^inconclusive: .*may hang/s,
  ],
  ['a failed task', ({ spawn }) => spawn('a', fail), /^diverges: .*task "a" failed at .*planted/s],
  ['an unhandled rejection', ({ pause }) => void pause('io').then(fail), /^diverges: .*unhandled rejection/],
  ['a handled rejection', ({ pause }) => void pause('io').then(fail).catch(String), /^passed/],
  ['an exception in a timer', () => setTimeout(fail), /^diverges: .*uncaught exception/],
  [
    'exceptions in ticks',
    () => [1, 2, 3].map(() => process.nextTick(fail)),
    /^diverges: .*uncaught exception/,
  ],
  ['an exception in a microtask', () => queueMicrotask(fail), /^diverges: .*uncaught exception/],
  ['an unknown action', ({ log }) => log('Sett'), /^inconclusive: .*no action Sett/s],
  [
    'an undefined parameter',
    ({ log }) => log('Set', { n: undefined }),
    /^inconclusive: .*params\.n is undefined/s,
  ],
  [
    'a getter, which would match anything',
    ({ log }) =>
      log(
        'Ok',
        {},
        {
          x: new (class {
            b = 0;
            get a() {
              return 9;
            }
          })(),
        },
      ),
    /^inconclusive: .*x\.a is a getter/s,
  ],
  ['NaN', ({ log }) => log('Set', { n: Number.NaN }), /^inconclusive/],
  ['a step that may violate an invariant', ({ log }) => log('Set'), /^inconclusive: .*may be violated/s],
  ['a generator, which would never run', ({ spawn }) => spawn('a', function* () {}), /^inconclusive/],
  ['an empty choice', ({ choose }) => choose([]), /^inconclusive: .*non-empty/s],
])('judges %s, in the first schedule and in a later one', async (_, scenario, expected) => {
  expect(await outcome(check(scenario))).toMatch(expected);
  expect(await outcome(check((context) => context.choose([undefined, true]) && scenario(context)))).toMatch(
    expected,
  );
});

it('does not pass a scenario that logs nothing', async () => {
  for (const module of [steps, 'Limiter'])
    expect(await outcome(assertSchedules(module, ({ pause }) => pause('io')))).toMatch(
      /^inconclusive: .*logged no step/s,
    );
});

it('passes only a complete search, or a random one that says so', async () => {
  const scenario: ScheduleScenario = ({ log, choose }) => log('Set', [choose([0, 1, 2])]);
  expect(await outcome(check(scenario, { maxSchedules: 2 }))).toMatch(/^inconclusive: .*more than 2/s);
  const { coverage } = await check(scenario, { maxSchedules: 3 });
  expect(coverage).toEqual({ states: 3, actions: ['Ok', 'Set'], missedActions: ['Bad'] });
  const random = await check(scenario, { seed: 1, maxSchedules: 20 });
  expect([random.mode, random.schedules, remarksOf(random)]).toEqual(['random', 20, ['simulation']]);
});

it('lists an Idle that Next omits, and a liveness property', async () => {
  const dir = writeFiles({
    'M.tla':
      "---- MODULE M ----\nVARIABLE x\nInit == x = 0\nA == x' = 1\nB == x' = 2\nIdle == x = 0 /\\ x' = x\nNext == A \\/ B\nLive == <>(x = 2)\n====",
    'M.cfg': 'INIT Init NEXT Next PROPERTY Live',
  });
  const report = await assertSchedules(join(dir, 'M.tla'), ({ log }) => log('A'));
  expect(remarksOf(report)).toEqual(['Live', 'unused-action']);
});

const translated = String.raw`(*--algorithm one { variable x = 0; { a: x := 1 } } *)
\* BEGIN TRANSLATION
P == TRUE
\* END TRANSLATION`;

it.each([
  ['initial-states-only', 'P == x # 2', 'P == x # 3', 'PROPERTY P'],
  ['dropped-parameter', 'G(u) == u = 1', 'P == TRUE', ''],
  ['unused-override', 'P == TRUE', 'Max == 9', 'CONSTANT Max = 3'],
  ['no-translator', translated, 'P == TRUE', ''],
])(
  'doubts %s in a later schedule, unless the cfg file allows it',
  async (doubt, faulty, correct, sections) => {
    vi.stubEnv('TLA2TOOLS_JAR', '');
    vi.stubEnv('SYNOD_CACHE', temporaryDir());
    onTestFinished(() => void vi.unstubAllEnvs());
    const search = (definition: string, line = '') => {
      const guard = definition.startsWith('G') ? 'G(u)' : 'TRUE';
      const dir = writeFiles({
        'M.tla': `---- MODULE M ----\nVARIABLE x\n${definition}\nInit == x = 0\nA == x' = 1\nB == x' = 2\nNext == A \\/ \\E u \\in {1, 2} : ${guard} /\\ B\n====`,
        'M.cfg': `INIT Init NEXT Next ${sections}\n${line}\n`,
      });
      return outcome(assertSchedules(join(dir, 'M.tla'), ({ log, choose }) => log(choose(['A', 'B']))));
    };
    expect(await search(faulty)).toMatch(new RegExp(`^inconclusive.*synod: allow ${doubt}`, 's'));
    expect(await search(faulty, `\\* synod: allow ${doubt}`)).toBe('passed');
    expect(await search(correct)).toBe('passed');
  },
);

it('rejects invalid arguments', async () => {
  expect(await outcome(check(fail, { sead: 1 } as never))).toMatch(/^unknown-option/);
  for (const options of [{ maxSchedules: 0 }, { maxOverlaps: -1 }, { replay: '1,2' }])
    expect(await outcome(check(fail, options))).toMatch(/^options/);
  expect(await outcome(assertSchedules('Mutex', fail))).toMatch(/^spec: .*Limiter/);
});

describe('a failure', () => {
  /** Only e and f take part in the race. */
  const race: ScheduleScenario = ({ spawn, pause, log }) => {
    let inside = 0;
    for (const name of 'abcd') spawn(name, () => pause(name));
    for (const name of 'ef') {
      spawn(name, async () => {
        if (inside++ > 0) log('Bad');
        await pause(name);
        inside -= 1;
      });
    }
  };

  it.each([{}, { seed: 1 }, { seed: 2 }])('is shrunk, and replays in one run, with %j', async (options) => {
    const text = await outcome(check(race, options));
    expect(text.match(/(?<=^ +\d+\. ).*/gm)?.toSorted()).toEqual(['start e', 'start f']);
    expect(await outcome(check(race, options))).toBe(text);
    const replay = /replay: '(.*)'/.exec(text)?.[1];
    const counted = vi.fn<ScheduleScenario>(race);
    expect(await outcome(check(counted, { ...options, replay }))).toBe(withoutSeed(text));
    expect(counted).toHaveBeenCalledOnce();
    expect(await outcome(check(({ pause }) => pause('io'), { replay }))).toMatch(
      /^inconclusive: .*other code/s,
    );
  });

  it('is found early if it needs one early deviation', async () => {
    const scenario: ScheduleScenario = ({ choose, log }) => {
      log(choose(['Ok', 'Bad']));
      for (let i = 0; i < 30; i++) choose([0, 1]);
    };
    expect(await outcome(check(scenario, { maxSchedules: 32 }))).toMatch(/^diverges/);
  });

  it('is saved as a trace that diverges', async () => {
    const saveTrace = join(temporaryDir(), 'new', 'race.ndjson');
    await outcome(check(race, { saveTrace }));
    const trace = readExecutionSync(readFileSync(saveTrace), saveTrace);
    const { divergence } = reportTrace(trace, await openSpecification({ spec: steps }), [saveTrace]);
    expect(divergence?.first.action).toBe('Bad');
  });
});
