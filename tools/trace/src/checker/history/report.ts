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
import type { JudgedFile } from './check-file.js';

export function jsonOf(judged: JudgedFile): object {
  const { file, history, model, verdict } = judged;
  const { type: _, ...details } = verdict;
  const reason = reasonOf(judged);
  return {
    file,
    verdict: wordsOf(exitCodeOf(judged)),
    model,
    format: history.format,
    events: history.events.length,
    ...details,
    ...(reason === undefined ? {} : { reason }),
  };
}

/**
 * Looks for an operation that returned, by the clock, before another was called that stands before it in the file. So it is where
 * the logs of many clients stand one after another, or many histories.
 *
 * @returns the event with its call; undefined if there is none
 */
export function outOfOrder(events: readonly HistoryEvent[]): HistoryEvent | undefined {
  /** The calls that have not returned, and the time of the last call that had returned before each. */
  const open = new Map<HistoryEvent['process'], { readonly call: HistoryEvent; readonly after: number }>();
  let latest = -Infinity;
  for (const event of events) {
    const { process, type, time = Number.NaN } = event;
    const own = open.get(process);
    if (type === 'invoke') open.set(process, { call: event, after: latest });
    else if (own !== undefined) {
      if (time < own.after) return own.call;
      open.delete(process);
      latest = Math.max(latest, own.call.time ?? -Infinity);
    }
  }
  return undefined;
}

/** The verdict in words; the same as in JSON. */
export function wordsOf(exitCode: 0 | 1 | 2): string {
  return (['linearizable', 'not linearizable', 'could not tell'] as const)[exitCode];
}

/** Why it could not be told, and what to do. */
function reasonOf({ verdict, model }: JudgedFile): string | undefined {
  if (verdict.type === 'initial') {
    return `each ${model === 'store' ? 'key' : 'register'} would have to be 0 at first: say --initial 0 if it is, or --initial nil`;
  }
  if (verdict.type !== 'unknown') return undefined;
  const what = verdict.key === undefined ? 'it' : `key ${JSON.stringify(verdict.key)}`;
  return verdict.reason === 'time'
    ? `${what} takes more time: allow it with --timeout`
    : `${what} takes more memory: allow it with --max-configurations`;
}

/** The report for people. */
export function reportOf(judged: JudgedFile, paint: Colours): string {
  const { file, history, model, verdict } = judged;
  const words = wordsOf(exitCodeOf(judged));
  if (verdict.type === 'linearizable') {
    const objects = verdict.objects === 1 ? `a ${model}` : `${thousands(verdict.objects)} objects`;
    const count = `${counted(verdict.operations, 'operation')} on ${objects}`;
    return `${file}: ${paint.green(words)} (${count}${unknownIn(verdict)}${notesOf(history)})`;
  }
  if (verdict.type !== 'not-linearizable')
    return `${file}: ${paint.yellow(words)}: ${reasonOf(judged) ?? ''}`;
  return wrong(file, verdict, paint);
}

function wrong(file: string, verdict: NotLinearizable, paint: Colours): string {
  const { line } = verdict.operation;
  const place = line === undefined ? file : `${file}:${line}`;
  const [sentence = '', ...others] = explain(verdict);
  const columns = process.stdout.columns || 120;
  const picture = drawText(verdict, { columns: columns - 2, mark: paint.red });
  const count = verdict.part.length;
  // Else there was no time to leave out what is not needed.
  const doubt = verdict.isShortest ? '' : ' (perhaps fewer are enough)';
  const heading =
    count === 1
      ? 'nothing that the others did explains this operation:'
      : `these ${count} operations cannot all be right, whatever the others did${doubt}:`;
  return [
    `${place}: ${paint.red('not linearizable')}: ${sentence}`,
    ...[...others, heading, ...picture.split('\n')].map((one) => `  ${one}`),
  ].join('\n');
}

function unknownIn({ operations, unknown }: Linearizable): string {
  if (unknown === 0) return operations > 0 ? '' : '; nothing in it has an answer that could be wrong';
  const isAll = unknown === operations;
  return isAll ? '; the outcome of none is known' : `; the outcome of ${thousands(unknown)} is unknown`;
}

/** Things that a reader might not expect. */
function notesOf({ otherLines, isIndependent }: HistoryText): string {
  const notes = [
    ...(isIndependent ? ['values taken as [key value]'] : []),
    ...(otherLines > 0
      ? [otherLines === 1 ? '1 line is no event' : `${thousands(otherLines)} lines are no events`]
      : []),
  ];
  return notes.map((note) => `; ${note}`).join('');
}

/** The exit code for a history. */
export function exitCodeOf({ verdict }: JudgedFile): 0 | 1 | 2 {
  if (verdict.type === 'linearizable') return 0;
  return verdict.type === 'not-linearizable' ? 1 : 2;
}
