import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Conjunct } from '@synod/conformance';
import * as fc from 'fast-check';
import { afterAll, expect, it } from 'vitest';
import { synod } from '../synod.js';

/** The values of variables, primed variables, bound names and the fields of the current event. */
type Values = Readonly<Record<string, number>>;

/** A condition in TLA+, and the same condition in JavaScript as an oracle that shares no code with the checker. */
type Condition = readonly [text: string, holds: (get: (name: string) => number) => boolean];

const guards: readonly Condition[] = [
  ['m > x', (get) => get('m') > get('x')],
  ['m # y', (get) => get('m') !== get('y')],
  ['x + m < 6', (get) => get('x') + get('m') < 6],
  ['y <= x', (get) => get('y') <= get('x')],
  ['~(m = 2)', (get) => get('m') !== 2],
  ['x % 2 = 0', (get) => get('x') % 2 === 0],
];
const primedConditions: readonly Condition[] = [
  ["x' >= y", (get) => get("x'") >= get('y')],
  ["y' # m", (get) => get("y'") !== get('m')],
];
const oracle = new Map<string, Condition[1]>([
  ...guards,
  ...primedConditions,
  ['v < 3', (get) => get('v') < 3],
  ['k # m', (get) => get('k') !== get('m')],
  ['Log[l].action = name', (get) => get('action') === get('name')],
  ["x' = Log[l].x", (get) => get("x'") === get('logged')],
]);

const guard = fc.constantFrom(...guards.map(([text]) => text));
const formula = fc.oneof(
  guard,
  fc.constantFrom('Small(m + y)', 'Small(x)', '(\\A k \\in {1, y} : k # m)'),
  fc.tuple(guard, guard).map(([a, b]) => `(${a} \\/ ${b})`),
  fc.tuple(guard, guard, guard).map(([a, b, c]) => `(IF ${a} THEN ${b} ELSE ${c})`),
);
const action = fc
  .tuple(
    fc.array(formula, { minLength: 1, maxLength: 2 }),
    fc.constantFrom("y' = x", 'UNCHANGED y', "y' = (y + 1) % 4"),
    fc.subarray(
      primedConditions.map(([text]) => text),
      { maxLength: 1 },
    ),
  )
  .map(
    ([before, update, after]) => `\\E m \\in 0..3 : ${[...before, "x' = m", update, ...after].join(' /\\ ')}`,
  );
const event = fc.record({ action: fc.constantFrom(0, 1), x: fc.integer({ min: 0, max: 3 }) });
const samples = await fc.sample(fc.tuple(action, action, fc.array(event, { minLength: 6, maxLength: 6 })), {
  seed: 38,
  numRuns: 30,
});

const cwd = mkdtempSync(join(tmpdir(), 'false-conditions-'));
afterAll(() => rmSync(cwd, { recursive: true }));

function writeFiles([first, second, events]: (typeof samples)[number], index: number): void {
  const lines = (items: readonly object[]): string =>
    items.map((item) => `${JSON.stringify(item)}\n`).join('');
  const files = {
    'Steps.tla': `---- MODULE Steps ----
EXTENDS Integers
VARIABLES x, y
Small(v) == v < 3
Init == x = 0 /\\ y = 0
A0 == ${first}
A1 == ${second}
Next == A0 \\/ A1
====`,
    'Steps.cfg': 'INIT Init NEXT Next',
    'run.ndjson': lines([
      { trace: 1, spec: 'Steps' },
      ...events.map((item) => ({ action: `A${item.action}`, state: { x: item.x } })),
    ]),
    'Reader.tla': `---- MODULE Reader ----
EXTENDS Steps, Sequences, Json, TLC
VARIABLE l
Log == ndJsonDeserialize("log${index}.ndjson")
Is(name) == l <= Len(Log) /\\ Log[l].action = name /\\ l' = l + 1
Step == ((Is(0) /\\ A0) \\/ (Is(1) /\\ A1)) /\\ x' = Log[l].x
Spec == Init /\\ l = 1 /\\ [][Step]_<<x, y, l>>
Matched == [](l <= Len(Log) => [](TLCGet("queue") > 0 \\/ l > Len(Log)))
====`,
    'Reader.cfg': 'SPECIFICATION Spec PROPERTY Matched CHECK_DEADLOCK FALSE',
    [`log${index}.ndjson`]: lines(events),
  };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(cwd, name), text);
}

function numbers(texts: Readonly<Record<string, string>> = {}): Values {
  return Object.fromEntries(Object.entries(texts).map(([name, text]) => [name, Number(text)]));
}

function expectFalse(conjuncts: readonly Conjunct[], known: Values, context: string): void {
  expect(conjuncts, context).not.toEqual([]);
  for (const { text, bindings } of conjuncts) {
    const values = { ...known, ...numbers(bindings) };
    const get = (name: string): number => {
      if (values[name] === undefined) throw new Error(`${name} is not shown with ${text}`);
      return values[name];
    };
    expect(oracle.get(text)?.(get), `${text} with ${JSON.stringify(values)} in ${context}`).toBe(false);
  }
}

it('validate reports only conditions that are false, with m bound to the value that the event logged', async () => {
  let diverging = 0;
  for (const [index, sample] of samples.entries()) {
    writeFiles(sample, index);
    const run = await synod(['validate', 'run.ndjson', '--spec', 'Steps.tla', '--json'], { cwd });
    if (run.status === 0) continue;
    diverging++;
    const [{ matched, states, next }] = JSON.parse(run.stdout).executions[0].divergence.prefixes;
    const conjuncts: readonly Conjunct[] = next[0].conjuncts;
    expectFalse(conjuncts, numbers(states[0]), JSON.stringify(sample));
    for (const { bindings } of conjuncts) {
      const { m = sample[2][matched]?.x } = numbers(bindings);
      expect(m).toBe(sample[2][matched]?.x);
    }
  }
  expect(diverging).toBeGreaterThan(20);
});

it('explore reports only conditions that are false, and only for the action that the event logged', async () => {
  let unmatched = 0;
  for (const [index, sample] of samples.entries()) {
    writeFiles(sample, index);
    const run = await synod(['explore', 'Reader.tla', '--json'], { cwd });
    if (run.status === 0) continue;
    unmatched++;
    const report = JSON.parse(run.stdout);
    const conjuncts: readonly Conjunct[] = report.false;
    const state = numbers(report.path.at(-1).state);
    const { action: name, x: logged } = sample[2][(state['l'] ?? 0) - 1] as (typeof sample)[2][number];
    expectFalse(conjuncts, { ...state, action: name, logged }, JSON.stringify(sample));
    expect(conjuncts.map(({ text }) => text)).not.toContain('Log[l].action = name');
  }
  expect(unmatched).toBeGreaterThan(20);
});
