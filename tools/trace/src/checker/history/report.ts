import type { Conclusion } from '@synod/checklist/internal';
import {
  drawText,
  explain,
  type HistoryText,
  type Linearizable,
  type NotLinearizable,
} from '@synod/linearizable';
import { counted, thousands } from '@synod/tla/internal';
import type { Colours } from '../../terminal/display.js';
import type { HistoryResult } from './check-file.js';

export function resultToJson(result: HistoryResult): object {
  const { history, model, verdict } = result;
  // The warnings list the unused fields, including those that the reader removed before the check.
  const { type: _, unusedFields: _unused, ...details } = { unusedFields: undefined, ...verdict };
  const reason = inconclusiveReason(result);
  return {
    model,
    format: history.format,
    events: history.events.length,
    ...details,
    ...(reason === undefined ? {} : { reason }),
  };
}

/** The verdict as it appears in JSON output. */
export function verdictName({ verdict }: Conclusion): string {
  return { passed: 'linearizable', violated: 'not linearizable', inconclusive: 'could not tell' }[verdict];
}

/** Explains an inconclusive result and what to do about it. */
export function inconclusiveReason({ verdict, model, lacksKey }: HistoryResult): string | undefined {
  if (verdict.type === 'initial') {
    return `the history is linearizable only if each ${model === 'store' ? 'key' : 'register'} is initially 0; specify --initial 0 if so, or else --initial nil`;
  }
  if (verdict.type === 'order') {
    return `the lines are not in the order of their timestamps, and the history is linearizable only in the order of the ${verdict.linearizableBy}; sort the lines by "time" if the file combines several logs, or remove "time" if the clocks disagree`;
  }
  if (verdict.type !== 'unknown') return undefined;
  if (verdict.reason === 'doubt') return verdict.message;
  const subject = verdict.key === undefined ? 'the history' : `key ${JSON.stringify(verdict.key)}`;
  const advice = lacksKey ? ', or give the model a key(state) method if its states are not plain data' : '';
  return verdict.reason === 'time'
    ? `checking ${subject} timed out; increase --timeout${advice}`
    : `checking ${subject} exceeded the limit on search states; increase --max-configurations${advice}`;
}

/** Formats a result for the terminal. */
export function formatResult(result: HistoryResult, colours: Colours): string {
  const { file, history, model, verdict } = result;
  if (verdict.type === 'linearizable') {
    const objects = verdict.objects === 1 ? `a ${model}` : `${thousands(verdict.objects)} objects`;
    const count = `${counted(verdict.operations, 'operation')} on ${objects}`;
    const isInDoubt = result.unchecked.length > 0 || result.emptiness !== undefined;
    const outcome = isInDoubt ? colours.yellow('no violation found') : colours.green('linearizable');
    return `${file}: ${outcome} (${count}${unknownOutcomesNote(verdict)}${failuresNote(history)}${parsingNotes(history)})`;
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

function failuresNote({ events }: HistoryText): string {
  const failed = events.filter(({ type, process }) => type === 'fail' && process !== 'nemesis').length;
  return failed === 0 ? '' : `; ${thousands(failed)} more failed`;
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
