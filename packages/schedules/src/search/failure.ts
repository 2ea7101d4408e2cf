import { allowanceFor, type RemarkOptions } from '@synod/checklist/internal';
import { conjunctText, noColours } from '@synod/state-space/text/internal';
import {
  firstMismatch,
  mismatchText,
  readsText,
  ruleText,
  shorten,
  type TraceReport,
  violationText,
} from '@synod/trace-validation/internal';
import { isFailedAssertion } from '../run/assertions.js';
import type { AwaitObserver } from '../run/awaits.js';
import { locationText, userLocationText } from '../run/location.js';
import type { Run, StoryEntry } from '../run/run.js';
import { errorText } from '../run/tasks.js';

export interface Failure {
  readonly run: Run;
  /** Shrinking keeps this the same, so that it does not drift to another bug. */
  readonly kind: string;
  readonly title: string;
  readonly details: readonly string[];
  /** The run's story up to the failure. */
  readonly story: readonly StoryEntry[];
  readonly cause?: unknown;
}

const pollingRemedy =
  'A task or a pause was still stalled. If a polling loop of the scenario gave up on it, await the promises of spawn() instead.';

export function withJoins(hang: Failure, { joins }: AwaitObserver): Failure {
  return {
    ...hang,
    details: [...hang.details, ...Array.from(joins.found, ([place, { text }]) => `The ${text}${place}.`)],
  };
}

/** @param report the validator's, if the events do not conform */
export function failureOf(run: Run, report: TraceReport | undefined): Failure | undefined {
  if (report?.verdict === 'diverges') return violationOf(run, report) ?? divergenceOf(run, report);
  const { story, sandbox } = run;
  const { unfinished, errors } = sandbox.tasks;
  const [error] = errors;
  if (error !== undefined) {
    const { title, cause } = error;
    const hasGivenUp = run.endsInStall && !sandbox.tasks.throwers.has(cause);
    return {
      run,
      story,
      kind: title,
      title: title + locationText(cause),
      details: [errorText(cause), ...(hasGivenUp ? [pollingRemedy] : [])],
      cause,
    };
  }
  if (unfinished.length === 0 || run.scheduler.isTruncated) return undefined;
  const title = `hang: ${sandbox.tasks.unfinishedText} never finished`;
  const details = [
    'No task, pause or timer is left to run. Timers and connections from outside the scenario do not run.',
  ];
  if (sandbox.tasks.awaitsLoneTask)
    details.push(
      '"await spawn(…)" waits until that task has finished. If it needs a later task, remove the "await".',
    );
  return { run, story, kind: 'hang', title, details };
}

/** The errors that the language throws for a bug, and that a program rarely means to throw. */
const crashes = new Set(['TypeError', 'ReferenceError', 'RangeError']);

/** A failed assertion or a crashed task that something caught, unless that is allowed. */
export function caughtFailureOf(run: Run, options: RemarkOptions): Failure | undefined {
  const { story, sandbox } = run;
  const caught = (
    doubt: 'caught-assertion' | 'caught-failure',
    kind: string,
    cause: unknown,
    purpose: string,
  ): Failure | undefined => {
    if (allowanceFor({ kind: 'search', name: '' }, doubt, options) !== undefined) return undefined;
    const title = `${kind}${userLocationText(cause)}, and the error was caught`;
    const details = [errorText(cause), `If it is caught on purpose, ${purpose}, pass allow: ['${doubt}'].`];
    return { run, story, kind, title, details, cause };
  };
  const assertion = sandbox.createdErrors.values().find(isFailedAssertion);
  const [crash, task] =
    sandbox.tasks.throwers.entries().find(([cause]) => Error.isError(cause) && crashes.has(cause.name)) ?? [];
  return (
    (assertion &&
      caught('caught-assertion', 'an assertion failed', assertion, 'as by a retry or waitFor helper')) ??
    (task === undefined
      ? undefined
      : caught('caught-failure', `${task} failed`, crash, 'and cannot be caught inside the task'))
  );
}

function violationOf(run: Run, { invariants }: TraceReport): Failure | undefined {
  const violation = invariants?.find(({ status }) => status === 'violated');
  if (violation === undefined) return undefined;
  const details = violationText(violation, noColours).map(unindented);
  const title = `${violation.names.join(' or ')} is violated`;
  return { run, kind: title, title, details, story: storyUpTo(run, violation.line ?? 0) };
}

function divergenceOf(run: Run, { divergence, matched, reason, warnings }: TraceReport): Failure {
  const story = storyUpTo(run, matched + 1);
  const found = divergence && firstMismatch(divergence);
  if (found === undefined) return { run, story, kind: 'diverges', title: reason ?? 'diverges', details: [] };
  const { mismatch, prefix } = found;
  const { action = '', text } = mismatch.event;
  const { rule, bound } = divergence ?? {};
  const notes = bound === undefined ? [] : [bound];
  if (rule !== undefined) {
    const details = [mismatch.message, ...ruleText(rule, noColours), ...notes, ...warnings];
    return { run, story, kind: rule.name, title: `${text} violates ${rule.name}`, details };
  }
  const conjuncts = mismatch.conjuncts
    .slice(0, 4)
    .map((conjunct) => `false conjunct: ${conjunctText(conjunct)}`);
  const details = [
    ...(conjuncts.length > 0 ? conjuncts : mismatchText(mismatch, noColours)),
    ...(conjuncts.length > 0 ? readsText(mismatch.reads ?? [], 'reads:').map(unindented) : []),
    ...notes,
    prefix.stateCount > 1 ? 'one possible state before that step:' : 'state before that step:',
    ...Object.entries(prefix.states[0] ?? {}).map(([name, value]) => `  ${name} = ${shorten(value, 200)}`),
  ];
  const title =
    action === 'Idle'
      ? 'the program is idle, but the specification requires progress'
      : `the specification does not allow ${text} here`;
  return { run, story, kind: action, title, details };
}

function unindented(line: string): string {
  return line.replace(/^ {2}/, '');
}

function storyUpTo({ story }: Run, eventCount: number): readonly StoryEntry[] {
  const positions = story.flatMap((entry, index) => ('line' in entry ? [index] : []));
  return story.slice(0, (positions[eventCount - 1] ?? -1) + 1);
}
