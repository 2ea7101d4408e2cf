import { readFileSync } from 'node:fs';
import { type Profiler, Session } from 'node:inspector';
import { parentPort, workerData } from 'node:worker_threads';
import { instantiate, type Specification, type TransitionSystem } from '@synod/spec';
import { watchingSteps } from '@synod/spec/internal';
import { equal, InputError, key, parseValue, type TlaValue } from '@synod/tla';
import { importCode } from '../transcription/import-code.js';
import type { FunctionCounts, GuardTask } from './failing-guard.js';

// V8 reports block coverage only for code compiled after coverage starts. A fresh worker guarantees that the
// specification has not been loaded yet.
const session = new Session();
session.connect();
session.post('Profiler.enable');
session.post('Profiler.startPreciseCoverage', { callCount: true, detailed: true });
parentPort?.postMessage(await measureAction(workerData as GuardTask));

async function measureAction(task: GuardTask): Promise<readonly FunctionCounts[]> {
  const module = (await importCode(task.module)) as Record<string, Specification | undefined>;
  const named = module[task.exportName] ?? Object.values(module).find((one) => one?.name === task.exportName);
  if (named === undefined)
    throw new InputError('no-export', `${task.module} does not export ${task.exportName}`);
  // A module with several next-state relations has a specification for each.
  const hasAction = (other: Specification | undefined): boolean =>
    other?.name === named.name && task.action in Object(other.actions);
  const specification = [named, ...Object.values(module)].find(hasAction) ?? named;
  const constants = Object.fromEntries(
    Object.entries(task.constants).map(([name, text]): [string, TlaValue] => [name, parseValue(text)]),
  );
  const system = instantiate(specification, constants);
  const parameters = task.parameters.map((text) => parseValue(text));
  const state = replay(system, task.behaviour);
  takeCoverage();
  // An action that is derived from Next would otherwise run with all other parameters too.
  watchingSteps(
    (action, others) => action === task.action && equal(others, parameters),
    () => Array.from(system.perform(state, task.action, parameters)),
  );
  return takeCoverage().flatMap(({ url, functions }) =>
    functions
      .filter((counts) => counts.isBlockCoverage && nameOf(counts, url) === task.action)
      .map(({ ranges }) => ({ url, functionName: task.action, ranges })),
  );
}

/** V8 has no name for the body in `define.action('Name(s)', function* (s) {…})`, so it is read from the signature. */
function nameOf({ functionName, ranges }: Profiler.FunctionCoverage, url: string): string | undefined {
  if (functionName !== '' || !url.startsWith('file:')) return functionName;
  const before = readFileSync(new URL(url), 'utf8').slice(0, ranges[0]?.startOffset);
  return /define\.action\('(\w+)[^']*', $/.exec(before)?.[1];
}

/** Replays a behaviour and returns its last state in the system's own representation. */
function replay(system: TransitionSystem, behaviour: readonly (readonly string[])[]): unknown {
  const matches = (expected: readonly string[]) => (state: unknown) =>
    system.decode(state).every((value, index) => key(value) === expected[index]);
  const [first = [], ...rest] = behaviour;
  // A model can start in states that Init does not yield, as with `INIT Inv`.
  let state =
    [...system.init()].find(matches(first)) ?? system.encode?.(first.map((text) => parseValue(text)));
  for (const next of rest) {
    state = Array.from(system.next(state), (step) => step.state).find(matches(next));
  }
  return state;
}

/** Returns the coverage counts since the previous call, and resets them. */
function takeCoverage(): readonly Profiler.ScriptCoverage[] {
  let counts: readonly Profiler.ScriptCoverage[] = [];
  session.post('Profiler.takePreciseCoverage', (_, { result }) => {
    counts = result;
  });
  return counts;
}
