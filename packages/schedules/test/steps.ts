import { beforeEach, expect, vi } from 'vitest';
import {
  assertSchedules,
  type ScheduleContext,
  type ScheduleOptions,
  type ScheduleReport,
  type ScheduleScenario,
} from '../src/index.js';

export const steps = new URL('Steps.tla', import.meta.url);

export function silenceWarnings(): void {
  beforeEach(() => void vi.spyOn(console, 'warn').mockImplementation(() => undefined));
}

/** Checks a scenario that need not log anything. */
export function check(scenario: ScheduleScenario, options: ScheduleOptions = {}): Promise<ScheduleReport> {
  const logging: ScheduleScenario = (context) => {
    context.log('Ok');
    return scenario(context);
  };
  return assertSchedules(steps, logging, options);
}

/** `passed`, or the error's code and message. */
export function outcome(result: Promise<unknown>): Promise<string> {
  return result.then(
    () => 'passed',
    ({ code, message }: NodeJS.ErrnoException) => `${code}: ${message}`,
  );
}

/** Scope has no names, so the tests tell its lines by their subjects. */
const scopes = Object.entries({
  'random-values': /random values/,
  'virtual-time': /the clock|slow I\/O/,
  'timer-bound': /later timers/,
  'late-timers': /late timers/,
  simulation: /^the other schedules$/,
});

export function remarksOf({ unchecked }: ScheduleReport): readonly unknown[] {
  return unchecked.map(
    ({ waiver, name }) => waiver ?? scopes.find(([, subject]) => subject.test(name))?.[0] ?? name,
  );
}

export type Program = (mark: (name: string) => void, context: ScheduleContext) => unknown;

/** The distinct orders in which a program sets its marks. */
export async function orders(program: Program, options: ScheduleOptions = {}): Promise<readonly string[]> {
  const runs: string[][] = [];
  await check((context) => {
    const marks: string[] = [];
    runs.push(marks);
    return program((name) => void marks.push(name), context);
  }, options);
  return [...new Set(runs.map((marks) => marks.join('')))].toSorted();
}

/** Returns the message of the failure. Its token must give the same one, without the seed. */
export async function expectReplayableFailure(
  scenario: ScheduleScenario,
  options: ScheduleOptions = {},
): Promise<string> {
  const text = await outcome(check(scenario, options));
  expect(text).toMatch(/^diverges/);
  const replay = /replay: '(.*)'/.exec(text)?.[1];
  expect(await outcome(check(scenario, { ...options, seed: undefined, replay }))).toBe(withoutSeed(text));
  return text;
}

export function withoutSeed(text: string): string {
  return text.replace(/\nFound in schedule .*/, '');
}
