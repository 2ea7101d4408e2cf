import { type Operation, refuseUnknown } from './client-history.js';
import { canonical } from './history-model.js';
import type { NotLinearizable } from './judge-history.js';

/** How a part is drawn in a terminal. */
export interface TextOptions {
  /** The most columns: 120 if it is not given. A part that needs more is a list. */
  readonly columns?: number | undefined;
  /** Makes the operation stand out that fits nowhere, as by a colour. */
  readonly mark?: ((text: string) => string) | undefined;
}

const optionNames: Record<keyof TextOptions, true> = { columns: true, mark: true };

/** The most operations in a list. */
const most = 20;

/** Draws the part of a history that cannot be explained: a line for each process, with time from left to right. */
export function drawText(verdict: NotLinearizable, options: TextOptions = {}): string {
  refuseUnknown(options, optionNames, 'drawText');
  const { columns = 120, mark = (text: string): string => text } = options;
  const { part, operation } = verdict;
  const { lines, width } = layoutOf(part, (label) => label.length + 3, 2);
  const names = lines.map(({ process }) => `process ${textOf(process)}`);
  const margin = Math.max(...names.map(({ length }) => length)) + 2;
  if (margin + width >= columns) return list(verdict, mark);
  const draw = ({ label, from, to, ...drawn }: Drawn): string => {
    const isWrong = drawn.operation === operation;
    const [start, end, line] = isWrong ? ['╞', '╡', '═'] : ['├', '┤', '─'];
    const text = `${start} ${label} ${line.repeat(to - from - label.length - 3)}${end}`;
    return isWrong ? mark(text) : text;
  };
  return lines
    .map(({ operations }, index) => {
      let text = (names[index] ?? '').padEnd(margin);
      let at = 0;
      for (const drawn of operations) {
        text += ' '.repeat(drawn.from - at) + draw(drawn);
        at = drawn.to + 1;
      }
      return text;
    })
    .join('\n');
}

function list({ part, operation }: NotLinearizable, mark: (text: string) => string): string {
  // The last ones are nearest to what is wrong.
  const shown = part.slice(-most);
  const lines = shown.map((one) => {
    const place = one.line === undefined ? '' : `line ${one.line}: `;
    const text = `${place}process ${textOf(one.process)}: ${labelOf(one)}`;
    return one === operation ? mark(text) : text;
  });
  const rest = part.length - shown.length;
  return [
    ...(rest > 0 ? [`${rest === 1 ? '1 operation' : `${rest} operations`}, and then`] : []),
    ...lines,
  ].join('\n');
}

/** An operation on a time line. */
export interface Drawn {
  readonly operation: Operation;
  readonly label: string;
  readonly from: number;
  readonly to: number;
}

export interface Layout {
  /** A line for each process, in the order of their first calls. */
  readonly lines: readonly { readonly process: number | string; readonly operations: readonly Drawn[] }[];
  readonly width: number;
}

/**
 * Places operations so that one stands left of another if it returned before the other was called. Lengths say nothing: else a
 * long wait would push everything else together.
 *
 * @param widthOf the width that an operation needs for its text
 * @param step the distance between two events
 */
function layoutOf(
  operations: readonly Operation[],
  widthOf: (label: string) => number,
  step: number,
): Layout {
  const labels = new Map(operations.map((operation) => [operation, labelOf(operation)]));
  const events = operations
    .flatMap((operation) => [
      { at: operation.called, operation, isCall: true },
      { at: operation.returned, operation, isCall: false },
    ])
    .sort((one, other) => one.at - other.at || Number(other.isCall) - Number(one.isCall));
  const starts = new Map<Operation, number>();
  const lines = new Map<number | string, Drawn[]>();
  let x = -step;
  for (const { operation, isCall } of events) {
    const label = labels.get(operation) ?? '';
    const from = starts.get(operation) ?? 0;
    x = Math.max(x + step, isCall ? 0 : from + widthOf(label));
    if (isCall) {
      starts.set(operation, x);
      if (!lines.has(operation.process)) lines.set(operation.process, []);
    } else lines.get(operation.process)?.push({ operation, label, from, to: x });
  }
  return { lines: [...lines].map(([process, own]) => ({ process, operations: own })), width: Math.max(x, 0) };
}

/** An operation in few words, such as `write 3` or `read → 3`. */
function labelOf({ f, arguments: args, answer }: Operation): string {
  // In many histories the answer is the call again, in full.
  const isRepeated = Array.isArray(answer) ? Array.isArray(args) : canonical(answer) === canonical(args);
  if (isRepeated && answer !== null) return `${textOf(f)} ${textOf(answer)}`;
  const call = args === null ? textOf(f) : `${textOf(f)} ${textOf(args)}`;
  if (answer === undefined) return `${call} → ?`;
  const isNothing = answer === null && !['read', 'get', 'dequeue'].includes(f);
  return isNothing ? call : `${call} → ${textOf(answer)}`;
}

/** A value for people: short, on one line, and without characters that a terminal would obey. */
function textOf(value: unknown): string {
  const text = typeof value === 'string' && /^[\w.:/-]+$/.test(value) ? value : canonical(value);
  const shown = text.replaceAll(
    /[\u007F-\u009F\u200E\u200F\u2028-\u202E\u2066-\u2069\uFFFE\uFFFF]/g,
    (char) => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
  // By whole characters, for half of one cannot be shown.
  return shown.replace(/^(.{28}).{5,}(.{28})$/su, '$1…$2');
}

/** Says in one sentence what is wrong with a history, and in another which answers would have been right. */
export function explain(verdict: NotLinearizable): readonly string[] {
  const { operation, part, cause, possible = [] } = verdict;
  const label = labelOf(operation);
  const who = `process ${textOf(operation.process)}`;
  if (cause === 'revisions') {
    const other = part.find((one) => one !== operation);
    if (other === undefined) return [`${who}: the revisions in ${label} contradict each other`];
    return [`${who}: the revision of ${label} contradicts that of ${labelOf(other)}`];
  }
  const where = verdict.key === undefined ? '' : `, on key ${textOf(verdict.key)}`;
  const sentence = `${who}${where}: ${label} fits into no order of the operations`;
  if (possible.length === 0) return [sentence];
  const shown = possible.slice(0, possible.length === 9 ? 9 : 8).map(textOf);
  if (possible.length > shown.length) shown.push(`${possible.length - shown.length} others`);
  const last = shown.pop() ?? '';
  return [sentence, `possible: ${shown.length === 0 ? last : `${shown.join(', ')} or ${last}`}`];
}

const letter = 8;
const row = 44;
const style = [
  'text{font:13px ui-monospace,Menlo,Consolas,monospace;fill:#1f2328}',
  '.time{stroke:#d0d7de}',
  '.operation{fill:#ddf4ff;stroke:#0969da}',
  '.wrong{fill:#ffebe9;stroke:#cf222e;stroke-width:2}',
].join('');

/** Draws the part of a history that cannot be explained as a picture, in SVG. Texts of the history stay texts in it. */
export function drawSvg(verdict: NotLinearizable): string {
  const { lines, width } = layoutOf(verdict.part, (label) => label.length * letter + 16, 16);
  const names = lines.map(({ process }) => `process ${textOf(process)}`);
  const notes = explain(verdict);
  const left = Math.max(...names.map(({ length }) => length)) * letter + 32;
  const top = notes.length * 20 + 24;
  const full = Math.max(left + width + 16, ...notes.map(({ length }) => length * letter + 32));
  const height = top + lines.length * row;
  const rows = lines.map(({ operations }, index) => {
    const y = top + index * row;
    const time = `<line class="time" x1="${left}" x2="${left + width}" y1="${y + 14}" y2="${y + 14}"/>`;
    const drawn = operations.map((one) => boxOf(one, left, y, one.operation === verdict.operation));
    return [textAt(16, y + 18, names[index] ?? ''), time, ...drawn].join('\n');
  });
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" width="${full}" height="${height}" viewBox="0 0 ${full} ${height}">`,
    `<style>${style}</style>`,
    '<rect width="100%" height="100%" fill="#fff"/>',
    ...notes.map((note, index) => textAt(16, 24 + index * 20, note)),
    ...rows,
    '</svg>\n',
  ].join('\n');
}

function boxOf({ label, from, to }: Drawn, left: number, y: number, isWrong: boolean): string {
  const name = isWrong ? 'wrong' : 'operation';
  const box = `<rect class="${name}" x="${left + from}" y="${y}" width="${to - from}" height="28" rx="4"/>`;
  return box + textAt(left + from + 8, y + 18, label);
}

function textAt(x: number, y: number, content: string): string {
  return `<text x="${x}" y="${y}" xml:space="preserve">${escaped(content)}</text>`;
}

function escaped(content: string): string {
  return content.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;');
}
