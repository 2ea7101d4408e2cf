// Presents one reducer to every front end: as it is, behind an adapter, in a process, or as the log of a run.
import { writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { assertConforms, assertEquivalent } from '@synod/conformance';
import { assertDriven } from '@synod/conformance/fast-check';
import { openSpecification } from '@synod/conformance/vitest';
import { assertSchedules } from '@synod/schedules';
import { SynodError } from '@synod/tla';
import { validateTraces } from '@synod/validate';
import { expect } from 'vitest';
import { synod } from '../synod.js';
import { record } from './runners.js';

export interface Reducer {
  /** The path of a module named `Subject`, whose variable `x` starts as "off". */
  readonly module: string;
  /** Returns the next value of `x`, or undefined to reject the event. It must not use a closure. */
  readonly next: (x, event) => unknown;
  /** The events of the run that is logged. The log has those that the reducer accepts. */
  readonly run: readonly { readonly type: string; readonly [parameter: string]: unknown }[];
}

function adapterOf({ next }: Reducer) {
  let x: unknown;
  return {
    reset: (): void => void (x = 'off'),
    step(type, params): boolean {
      const result = next(x, { type, ...params });
      x = result ?? x;
      return result !== undefined;
    },
    observe: () => ({ x }) as never,
  };
}

function logOf(subject: Reducer) {
  const adapter = adapterOf(subject);
  adapter.reset();
  return subject.run.flatMap(({ type: action, ...params }) =>
    adapter.step(action, params) ? [{ action, params, state: adapter.observe() }] : [],
  );
}

const traceOf = (subject: Reducer): string => record({ init: {}, steps: logOf(subject) });

function processOf({ module, next }: Reducer): readonly string[] {
  const file = join(dirname(module), 'program.mjs');
  writeFileSync(
    file,
    `import { createInterface } from 'node:readline';
const next = ${String(next)};
let x;
for await (const line of createInterface({ input: process.stdin })) {
  const { reset, step, params } = JSON.parse(line);
  const result = reset ? 'off' : step && next(x, { type: step, ...params });
  x = result ?? x;
  console.log(JSON.stringify({ ok: result !== undefined, state: { x } }));
}`,
  );
  return [process.execPath, file];
}

function flagsOf({ module }: Reducer, { events, cfg, libraries, deny }): readonly string[] {
  const flags = [
    ['--events', events?.join(', ')],
    ['--cfg', cfg],
    ['--library', libraries?.[0]],
    ['--deny', deny?.join()],
  ];
  return ['--spec', module, ...flags.filter(([, value]) => value !== undefined).flat()];
}

async function command(args: readonly string[]): Promise<string> {
  const { status, stdout, stderr } = await synod(args);
  if (status !== 0) throw new SynodError(status === 1 ? 'diverges' : 'inconclusive', stdout + stderr);
  return stdout + stderr;
}

/** These two give no verdict, so they have no `--deny`. */
async function generator(args: readonly string[], subject: Reducer, { deny: _, ...options }): Promise<void> {
  const output = await command([...args, ...flagsOf(subject, options)]);
  if (output.includes('dropped-parameter')) throw new SynodError('inconclusive', output);
}

async function toConformTo(subject: Reducer, { deny, ...options }) {
  expect(logOf(subject)).toConformTo(await openSpecification({ spec: subject.module, ...options }), {
    deny,
  });
}

async function toCover(subject: Reducer, { deny, ...options }) {
  expect([logOf(subject)]).toCover(await openSpecification({ spec: subject.module, ...options }), {
    actions: 1,
    deny,
  });
}

/** Each throws unless the subject passes. */
export const reducerRunners = {
  assertEquivalent: ({ module, next }: Reducer, options) =>
    assertEquivalent(
      module,
      { initial: { x: 'off' }, reduce: ({ x }, event) => ({ x: next(x, event) ?? x }) },
      options,
    ),
  assertConforms: (subject: Reducer, options) => assertConforms(subject.module, adapterOf(subject), options),
  assertDriven: (subject: Reducer, options) =>
    assertDriven(subject.module, adapterOf(subject), { seed: 1, numRuns: 10, ...options }),
  drive: (subject: Reducer, options) =>
    command(['drive', ...flagsOf(subject, options), '--', ...processOf(subject)]),
  assertSchedules: (subject: Reducer, options) =>
    assertSchedules(
      subject.module,
      ({ log }) => {
        for (const { action, params, state } of logOf(subject)) log(action, params, state);
      },
      options,
    ),
  toConformTo,
  toCover,
  validateTraces: async (subject: Reducer, options) => {
    const result = await validateTraces([traceOf(subject)], { spec: subject.module, ...options });
    if (result.verdict !== 'conforms')
      throw new SynodError(
        result.verdict === 'diverges' ? 'diverges' : 'inconclusive',
        JSON.stringify(result),
      );
  },
  validate: (subject: Reducer, options) =>
    command(['validate', traceOf(subject), ...flagsOf(subject, options)]),
  coverage: (subject: Reducer, options) =>
    command(['coverage', traceOf(subject), ...flagsOf(subject, options)]),
  generate: (subject: Reducer, options) => generator(['generate', '--cover', 'steps'], subject, options),
  types: (subject: Reducer, options) => generator(['types'], subject, options),
} as const;

export type Name = keyof typeof reducerRunners;

/** The front ends that choose the events, those that read a log, and those that see no program. */
export const senders: readonly Name[] = ['assertEquivalent', 'assertConforms', 'assertDriven', 'drive'];
export const readers: readonly Name[] = [
  'assertSchedules',
  'toConformTo',
  'toCover',
  'validateTraces',
  'validate',
  'coverage',
];
export const generators: readonly Name[] = ['generate', 'types'];

/** A doubt or a warning stands for a result that has it. `rejected` is an error, or another inconclusive result. */
export type Outcome = 'passes' | 'diverges' | 'rejected' | 'dropped-parameter' | 'uncompared-action';

export function all(names: readonly Name[], outcome: Outcome): Partial<Record<Name, Outcome>> {
  return Object.fromEntries(names.map((name) => [name, outcome]));
}

export const everywhere = (outcome: Outcome) => all([...senders, ...readers, ...generators], outcome);

/** The outcome of each front end, and its error. */
export async function runEverywhere(subject: Reducer, options: object = {}) {
  const outcomes: Partial<Record<Name, Outcome>> = {};
  const errors: Partial<Record<Name, SynodError>> = {};
  for (const [name, run] of Object.entries(reducerRunners)) {
    const errorWith = (deny?: readonly string[]) =>
      run(subject, { ...options, deny }).then(
        () => undefined,
        (error) => (typeof error.code === 'string' ? error : Promise.reject(error)),
      );
    const error = (errors[name] = await errorWith());
    outcomes[name] = error === undefined ? 'passes' : error.code === 'diverges' ? 'diverges' : 'rejected';
    if (error?.message.includes('doubt dropped-parameter')) outcomes[name] = 'dropped-parameter';
    if (error === undefined && (await errorWith(['uncompared-action'])) !== undefined)
      outcomes[name] = 'uncompared-action';
  }
  return { outcomes, errors };
}
