import { mkdir, writeFile } from 'node:fs/promises';
import { dirname } from 'node:path';
import { type Conclusion, concludeRun, type Unchecked, uncheckedLines } from '@synod/checklist/internal';
import { printUnchecked } from '@synod/model-testing/drive/internal';
import { divergenceError } from '@synod/state-space/internal';
import { type FileReference, modelSettings, pathOf } from '@synod/state-space/node/internal';
import { InputError } from '@synod/tla';
import { rejectOptions, thousands } from '@synod/tla/internal';
import { atomicStepsText, decideSearch, schedulesCheck } from './conclude.js';
import { readArguments, type ScheduleBounds, type ScheduleOptions } from './options.js';
import { withGlobals } from './run/globals.js';
import { captureStack, framesOf, originOf } from './run/location.js';
import { Sandbox } from './run/sandbox.js';
import type { ScheduleScenario } from './scenario.js';
import type { Failure } from './search/failure.js';
import type { ScheduleSample } from './search/random.js';
import { runSearch } from './search/run-search.js';
import type { Search } from './search/search.js';
import { openValidator } from './specifications.js';
import { failureText, runText } from './story.js';

/** What a passing search covered. */
export interface ScheduleReport {
  /** `exhaustive`: every schedule within `bounds` was run. */
  readonly mode: 'exhaustive' | 'random' | 'replay';
  /** The number of schedules, without reruns. A random search may draw one more than once. */
  readonly schedules: number;
  readonly bounds: ScheduleBounds;
  readonly coverage: {
    /** The number of the specification's states that some schedule is known to have reached. */
    readonly states: number;
    /** The actions that some schedule logged. */
    readonly actions: readonly string[];
    readonly missedActions: readonly string[];
  };
  /** Only for a random search. */
  readonly sample?: ScheduleSample;
  /** The first 1,000 labels of `perform`, if any. Each call was one step, so no race inside it was searched for. */
  readonly atomicSteps?: readonly string[];
  /** What the verdict does not cover, and why. */
  readonly unchecked: readonly Unchecked[];
}

/**
 * Runs a scenario under every order of its tasks, mocked I/O and timers, and validates the steps that each run logs
 * against a specification and the invariants and safety properties of its cfg file. It prints what it did not check.
 *
 * @param module the path or URL of a TLA+ module, or `Limiter`, `Pool`, `SingleFlight`, `Paxos`, `ObservedPaxos` or
 * `ObservedRaft`
 * @throws SynodError `diverges` for a violation, a hang or an unhandled error, with the schedule and a replay token
 * @throws InputError if the model or an option is invalid, or the result is `inconclusive`, as it is after real I/O
 */
export function assertSchedules(
  module: FileReference,
  scenario: ScheduleScenario,
  options?: ScheduleOptions,
): Promise<ScheduleReport>;
/**
 * Runs a scenario under every order of its tasks, mocked I/O and timers. It prints what it did not check.
 *
 * @throws SynodError `diverges` for a failed assertion, a hang or an unhandled error, with the schedule and a replay token
 * @throws InputError if an option is invalid, or the result is `inconclusive`, as it is after real I/O
 */
export function assertSchedules(
  scenario: ScheduleScenario,
  options?: ScheduleOptions,
): Promise<ScheduleReport>;
export async function assertSchedules(...args: readonly unknown[]): Promise<ScheduleReport> {
  const { module, scenario, options } = readArguments(args);
  if (Sandbox.active !== undefined)
    throw new InputError('options', 'a scenario cannot call assertSchedules.');
  const callers = framesOf(captureStack());
  const isInTest = (stack: Error | undefined): boolean =>
    callers.some(({ file }) => file === originOf(stack)?.file);
  const { replay, saveTrace } = options;
  const settings = modelSettings(options);
  const validator = await openValidator(module, options, settings);
  const { name } = validator;
  const checklist = validator.checklist();
  const rules = { ...settings, allow: [...checklist.allowed, ...(options.allow ?? [])], deny: options.deny };
  const result = await withGlobals(() => runSearch({ scenario, isInTest }, validator, options, rules));
  const { search, sample } = result;
  const { schedules, setup } = search;

  if (module === undefined && search.hasLogged && search.failure === undefined)
    rejectOptions('the scenario logs steps, so assertSchedules needs a specification as its first argument.');
  decideSearch(checklist, result, options);
  const conclusion = concludeRun(checklist, 'schedules', options);
  if (conclusion.verdict === 'inconclusive')
    throw new InputError('inconclusive', `${name}: ${inconclusiveText(conclusion, search)}`);
  if (conclusion.verdict === 'violated') {
    const failure = search.failure as Failure;
    const saved =
      saveTrace === undefined
        ? ''
        : `\n${await save(pathOf(saveTrace), validator.traceText(failure.run.events))}`;
    const found =
      sample === undefined
        ? ''
        : `\nFound in schedule ${thousands(schedules)} of a random search with seed ${sample.seed}.`;
    const message = `${name}: ${failureText(failure)}${found}${saved}`;
    const logged = failure.run.events.slice(0, failure.story.filter((entry) => 'line' in entry).length);
    const events = validator.nativeEvents(logged);
    throw divergenceError(message, events, 'cause' in failure ? { cause: failure.cause } : {});
  }
  setup.doubts.hasPassed = true;
  const { unchecked } = conclusion;
  printUnchecked(unchecked, name);
  const atomicSteps = setup.doubts.atomicSteps && [...setup.doubts.atomicSteps];
  // Correct programs get this line too. They may use stdout for their result, or fail a test on console.warn.
  if (atomicSteps) process.stderr.write(`synod: ${name}: ${atomicStepsText(atomicSteps)}\n`);
  const mode = replay !== undefined ? 'replay' : sample !== undefined ? 'random' : 'exhaustive';
  return {
    mode,
    schedules,
    bounds: setup.bounds,
    coverage: validator.coverage(),
    ...(sample && { sample }),
    ...(atomicSteps && { atomicSteps }),
    unchecked,
  };
}

function inconclusiveText({ unchecked }: Conclusion, { failure, escapedRun, undecided }: Search): string {
  const open = unchecked.filter(({ status }) => status === 'undecided');
  // An unfinished search leaves every invariant open too, which would only distract.
  const cause = open.find(({ name }) => name === schedulesCheck.name);
  const text = ['the result is inconclusive', ...uncheckedLines(cause === undefined ? open : [cause])].join(
    '\n',
  );
  if (failure !== undefined) return `${text}\n\nThis failure could not be confirmed: ${failureText(failure)}`;
  const run = escapedRun ?? undecided?.run;
  return run === undefined ? text : `${text}\n\n${runText(run)}`;
}

/** Returns a line for the report. An unwritable file must not hide the failure. */
async function save(file: string, text: string): Promise<string> {
  try {
    await mkdir(dirname(file), { recursive: true });
    await writeFile(file, text);
    return `The trace is in ${file}.`;
  } catch (error) {
    return `The trace could not be saved: ${(error as Error).message}`;
  }
}
