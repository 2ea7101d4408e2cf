import { Checklist, type Conclusion } from '@synod/checklist/internal';
import {
  drawText,
  explain,
  type HistoryEvent,
  type HistoryText,
  type Linearizable,
  type NotLinearizable,
} from '@synod/linearizable';
import { counted, thousands } from '@synod/tla';
import type { Colours } from '../../terminal/display.js';
import type { HistoryResult } from './check-file.js';

export function resultToJson(result: HistoryResult, conclusion: Conclusion): object {
  const { file, history, model, verdict } = result;
  const { type: _, ...details } = verdict;
  const reason = inconclusiveReason(result);
  return {
    file,
    verdict: verdictName(conclusion),
    model,
    format: history.format,
    events: history.events.length,
    ...details,
    ...(reason === undefined ? {} : { reason }),
  };
}

/**
 * Finds an operation whose timestamps show that it completed before an operation earlier in the file was invoked. This
 * happens when the histories of several clients or runs are concatenated.
 *
 * @returns the operation's invocation, or undefined if there is none
 */
export function findOutOfOrder(events: readonly HistoryEvent[]): HistoryEvent | undefined {
  /** Pending invocations by process. `minTime` is the latest invocation time among the operations already completed. */
  const pending = new Map<
    HistoryEvent['process'],
    { readonly invocationEvent: HistoryEvent; readonly minTime: number }
  >();
  let latest = -Infinity;
  for (const event of events) {
    const { process, type, time = Number.NaN } = event;
    const invocation = pending.get(process);
    if (type === 'invoke') pending.set(process, { invocationEvent: event, minTime: latest });
    else if (invocation !== undefined) {
      if (time < invocation.minTime) return invocation.invocationEvent;
      pending.delete(process);
      latest = Math.max(latest, invocation.invocationEvent.time ?? -Infinity);
    }
  }
  return undefined;
}

/** The verdict as it appears in JSON output. */
export function verdictName({ verdict }: Conclusion): string {
  return { passed: 'linearizable', violated: 'not linearizable', inconclusive: 'could not tell' }[verdict];
}

/** Explains an inconclusive result and what to do about it. */
function inconclusiveReason({ verdict, model }: HistoryResult): string | undefined {
  if (verdict.type === 'initial') {
    return `the history is linearizable only if each ${model === 'store' ? 'key' : 'register'} is initially 0; specify --initial 0 if so, or else --initial nil`;
  }
  if (verdict.type !== 'unknown') return undefined;
  const subject = verdict.key === undefined ? 'the history' : `key ${JSON.stringify(verdict.key)}`;
  return verdict.reason === 'time'
    ? `checking ${subject} timed out; increase --timeout`
    : `checking ${subject} exceeded the limit on search states; increase --max-configurations`;
}

/** Formats a result for the terminal. */
export function formatResult(result: HistoryResult, colours: Colours): string {
  const { file, history, model, verdict } = result;
  if (verdict.type === 'linearizable') {
    const objects = verdict.objects === 1 ? `a ${model}` : `${thousands(verdict.objects)} objects`;
    const count = `${counted(verdict.operations, 'operation')} on ${objects}`;
    return `${file}: ${colours.green('linearizable')} (${count}${unknownOutcomesNote(verdict)}${parsingNotes(history)})`;
  }
  if (verdict.type !== 'not-linearizable')
    return `${file}: ${colours.yellow('inconclusive')}: ${inconclusiveReason(result) ?? ''}`;
  return formatViolation(file, verdict, colours);
}

function formatViolation(file: string, verdict: NotLinearizable, colours: Colours): string {
  const { line } = verdict.operation;
  const location = line === undefined ? file : `${file}:${line}`;
  const [summary = '', ...details] = explain(verdict);
  const columns = process.stdout.columns || 120;
  const picture = drawText(verdict, { columns: columns - 2, mark: colours.red });
  const { part: subhistory } = verdict;
  const count = subhistory.length;
  // `isShortest` is false if minimization timed out.
  const caveat = verdict.isShortest ? '' : ' (may not be minimal)';
  const heading =
    count === 1
      ? 'no ordering of the other operations explains this operation:'
      : `these ${count} operations cannot be linearized, regardless of the others${caveat}:`;
  return [
    `${location}: ${colours.red('not linearizable')}: ${summary}`,
    ...[...details, heading, ...picture.split('\n')].map((text) => `  ${text}`),
  ].join('\n');
}

function unknownOutcomesNote({ operations, unknown }: Linearizable): string {
  if (unknown === 0) return operations > 0 ? '' : '; no responses to check';
  const isAll = unknown === operations;
  return isAll ? '; all outcomes unknown' : `; ${thousands(unknown)} with unknown outcome`;
}

/** Formats notes on how the file was interpreted. */
function parsingNotes({ otherLines, isIndependent: hasKeyedValues }: HistoryText): string {
  const notes = [
    ...(hasKeyedValues ? ['values read as [key value]'] : []),
    ...(otherLines > 0
      ? [otherLines === 1 ? '1 non-event line skipped' : `${thousands(otherLines)} non-event lines skipped`]
      : []),
  ];
  return notes.map((note) => `; ${note}`).join('');
}

/** Concludes the check of one history. An error means that the file could not be read. */
export function concludeHistory(file: string, result: HistoryResult | Error): Conclusion {
  const check = { kind: 'history', name: file } as const;
  const checklist = new Checklist([check]);
  if (result instanceof Error) checklist.leaveUndecided(check, result.message);
  else if (result.verdict.type === 'not-linearizable') checklist.fail(check);
  else if (result.verdict.type !== 'linearizable')
    checklist.leaveUndecided(check, inconclusiveReason(result) ?? '');
  else if (result.verdict.operations === result.verdict.unknown) checklist.waive(check, 'no-responses');
  else checklist.pass(check, result.verdict.operations - result.verdict.unknown);
  return checklist.conclude();
}
