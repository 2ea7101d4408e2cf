// Runs one small program through each function or command that compares a program with a specification.
/* oxlint-disable vitest/no-standalone-expect -- the matchers are among the front ends */
import { join } from 'node:path';
import { assertConforms, assertEquivalent } from '@synod/conformance';
import type { TraceLine } from '@synod/conformance/internal';
import { openSpecification } from '@synod/conformance/vitest';
import { openRecorder } from '@synod/recorder';
import { assertSchedules } from '@synod/schedules';
import { temporaryDir, writeFiles } from '@synod/testing';
import { SynodError } from '@synod/tla';
import { expect } from 'vitest';
import { synod } from '../synod.js';

/** A program with a single run. It ignores every event but the next one of that run. */
export interface Subject {
  /** The path of the module, which is named `Subject`. */
  readonly module: string;
  readonly init: object;
  readonly steps: readonly { readonly action: string; readonly params?: object; readonly state: object }[];
}

/** `rejected`: an error, or an inconclusive result. */
export type Outcome = 'passes' | 'diverges' | 'rejected';

/** Writes a module and its cfg file, and returns the module's path. The model values are `a` and `b`. */
export function writeModule(definitions: string): string {
  const dir = writeFiles({
    'Subject.tla': `---- MODULE Subject ----\nEXTENDS Integers, Sequences, TLC\nCONSTANTS a, b\n${definitions}\n====\n`,
    'Subject.cfg': 'CONSTANTS a = a b = b\nINIT Init\nNEXT Next\nCHECK_DEADLOCK FALSE\n',
  });
  return join(dir, 'Subject.tla');
}

/** Records a subject's run, and returns the path of the trace. */
export function record({ init, steps }: Omit<Subject, 'module'>): string {
  const file = join(temporaryDir(), 'run.ndjson');
  const { recorder } = openRecorder(file, { process: 'p', header: { trace: 1, spec: 'Subject', init } });
  for (const step of steps) recorder.record(step);
  recorder.close();
  return file;
}

/** Each runner throws unless the subject passes. */
const runners = {
  assertEquivalent: (subject: Subject): Promise<unknown> =>
    assertEquivalent(subject.module, {
      initial: 0,
      reduce: (taken, { type }) => (subject.steps[taken]?.action === type ? taken + 1 : taken),
      view: (taken) => stateAfter(subject, taken),
    }),
  assertConforms: (subject: Subject): Promise<unknown> => {
    let taken = 0;
    const adapter = {
      reset: (): void => void (taken = 0),
      step: (action: string): boolean => subject.steps[taken]?.action === action && ++taken > 0,
      observe: () => stateAfter(subject, taken) as never,
    };
    return assertConforms(subject.module, adapter);
  },
  assertSchedules: ({ module, steps }: Subject): Promise<unknown> =>
    assertSchedules(module, ({ log }) => {
      for (const { action, params, state } of steps) log(action, params, state);
    }),
  toConformTo: async (subject: Subject): Promise<void> => {
    const model = await openSpecification({ spec: subject.module });
    expect(linesOf(subject)).toConformTo(model);
  },
  toCover: async (subject: Subject): Promise<void> => {
    const model = await openSpecification({ spec: subject.module });
    expect([linesOf(subject)]).toCover(model, { actions: 100 });
  },
  validate: async (subject: Subject): Promise<void> => {
    const options = ['--spec', subject.module];
    const { status, stdout, stderr } = await synod(['validate', record(subject), ...options]);
    if (status !== 0) throw new SynodError(status === 1 ? 'diverges' : 'inconclusive', stdout + stderr);
  },
} as const;

export type FrontEnd = keyof typeof runners;

export const frontEnds = Object.keys(runners) as readonly FrontEnd[];

export async function outcomes(subject: Subject): Promise<Readonly<Record<string, Outcome>>> {
  const found: Record<string, Outcome> = {};
  for (const name of frontEnds) found[name] = await runners[name](subject).then(() => 'passes', failureOf);
  return found;
}

/** An error without a code is a crash, or a mistake in the test. */
function failureOf(error: unknown): Outcome {
  const { code } = error as { readonly code?: unknown };
  if (typeof code !== 'string') throw error;
  return code === 'diverges' ? 'diverges' : 'rejected';
}

function stateAfter({ init, steps }: Subject, taken: number): object {
  return steps[taken - 1]?.state ?? init;
}

function linesOf({ init, steps }: Subject): readonly TraceLine[] {
  return [{ trace: 1, spec: 'Subject', init }, ...steps] as never;
}
