import type { NotLinearizable } from './check.js';
import { checkOptionNames, type Operation } from './history.js';
import { exactKey } from './values.js';

/** Options for drawing a counterexample in a terminal. */
export interface TextOptions {
  /** The maximum width (default 120). A wider counterexample is shown as a list. */
  readonly columns?: number | undefined;
  /** Highlights the operation that cannot be linearized, for example with a colour. */
  readonly mark?: ((text: string) => string) | undefined;
}

const optionNames: Record<keyof TextOptions, true> = { columns: true, mark: true };

const maxListed = 20;

/** Draws the counterexample as a timeline: one line per process, with time from left to right. */
export function drawText(verdict: NotLinearizable, options: TextOptions = {}): string {
  checkOptionNames(options, optionNames, 'drawText');
  const { columns = 120, mark = (text: string): string => text } = options;
  const { part, operation } = verdict;
  const { lines, width } = layOut(part, (label) => label.length + 3, 2);
  const names = lines.map(({ process }) => `process ${formatValue(process)}`);
  const margin = Math.max(...names.map(({ length }) => length)) + 2;
  if (margin + width >= columns) return drawList(verdict, mark);
  const draw = ({ label, from, to, ...bar }: Bar): string => {
    const isViolation = bar.operation === operation;
    const [start, end, line] = isViolation ? ['╞', '╡', '═'] : ['├', '┤', '─'];
    const text = `${start} ${label} ${line.repeat(to - from - label.length - 3)}${end}`;
    return isViolation ? mark(text) : text;
  };
  return lines
    .map(({ operations }, index) => {
      let text = (names[index] ?? '').padEnd(margin);
      let column = 0;
      for (const bar of operations) {
        text += ' '.repeat(bar.from - column) + draw(bar);
        column = bar.to + 1;
      }
      return text;
    })
    .join('\n');
}

function drawList({ part, operation }: NotLinearizable, mark: (text: string) => string): string {
  // The last operations are the closest to the violation.
  const shown = part.slice(-maxListed);
  const lines = shown.map((listed) => {
    const location = listed.line === undefined ? '' : `line ${listed.line}: `;
    const text = `${location}process ${formatValue(listed.process)}: ${labelOf(listed)}`;
    return listed === operation ? mark(text) : text;
  });
  const rest = part.length - shown.length;
  return [
    ...(rest > 0 ? [`${rest === 1 ? '1 earlier operation' : `${rest} earlier operations`}, then`] : []),
    ...lines,
  ].join('\n');
}

/** An operation's position on the timeline. */
export interface Bar {
  readonly operation: Operation;
  readonly label: string;
  readonly from: number;
  readonly to: number;
}

export interface Layout {
  /** One line per process, in the order of their first invocations. */
  readonly lines: readonly { readonly process: number | string; readonly operations: readonly Bar[] }[];
  readonly width: number;
}

/**
 * Lays out operations so that A is to the left of B if A completed before B was invoked. Widths do not reflect
 * durations, because a long wait would squeeze everything else.
 *
 * @param widthOf the width that an operation needs for its label
 * @param step the distance between two events
 */
function layOut(operations: readonly Operation[], widthOf: (label: string) => number, step: number): Layout {
  const labels = new Map(operations.map((operation) => [operation, labelOf(operation)]));
  const events = operations
    .flatMap((operation) => [
      { at: operation.called, operation, isCall: true },
      { at: operation.returned, operation, isCall: false },
    ])
    .sort((a, b) => a.at - b.at || Number(b.isCall) - Number(a.isCall));
  const starts = new Map<Operation, number>();
  const lines = new Map<number | string, Bar[]>();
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
  return {
    lines: [...lines].map(([process, bars]) => ({ process, operations: bars })),
    width: Math.max(x, 0),
  };
}

/** A short label, such as `write 3` or `read → 3`. */
function labelOf({ f, arguments: args, answer: result }: Operation): string {
  // In many histories the result repeats the arguments, with the values read filled in. Then only the result is shown.
  const isRepeated = Array.isArray(result) ? Array.isArray(args) : exactKey(result) === exactKey(args);
  if (isRepeated && result !== null) return `${formatValue(f)} ${formatValue(result)}`;
  const call = args === null ? formatValue(f) : `${formatValue(f)} ${formatValue(args)}`;
  if (result === undefined) return `${call} → ?`;
  const hasNoResult = result === null && !['read', 'get', 'dequeue'].includes(f);
  return hasNoResult ? call : `${call} → ${formatValue(result)}`;
}

/** Formats a value for display: short, on one line, and without terminal control characters. */
function formatValue(value: unknown): string {
  const text = typeof value === 'string' && /^[\w.:/-]+$/.test(value) ? value : exactKey(value);
  const shown = text.replaceAll(
    /[\u007F-\u009F\u200E\u200F\u2028-\u202E\u2066-\u2069\uFFFE\uFFFF]/g,
    (char) => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
  // Truncate by code points, so that no surrogate pair is split.
  return shown.replace(/^(.{28}).{5,}(.{28})$/su, '$1…$2');
}

/** Describes the violation in one line. Further lines list the valid results, if they are known, and what was presumed. */
export function explain(verdict: NotLinearizable): readonly string[] {
  return [...describeViolation(verdict), ...(verdict.presumed === undefined ? [] : [verdict.presumed])];
}

function describeViolation(verdict: NotLinearizable): readonly string[] {
  const { operation, part, cause, possible = [] } = verdict;
  const label = labelOf(operation);
  const subject = `process ${formatValue(operation.process)}`;
  if (cause === 'revisions') {
    const other = part.find((candidate) => candidate !== operation);
    if (other === undefined) return [`${subject}: the revisions in ${label} contradict each other`];
    return [`${subject}: the revision of ${label} contradicts that of ${labelOf(other)}`];
  }
  const onKey = verdict.key === undefined ? '' : `, on key ${formatValue(verdict.key)}`;
  const sentence = `${subject}${onKey}: ${label} cannot be linearized`;
  if (possible.length === 0) return [sentence];
  const shown = possible.slice(0, possible.length === 9 ? 9 : 8).map(formatValue);
  if (possible.length > shown.length) shown.push(`${possible.length - shown.length} others`);
  const last = shown.pop() ?? '';
  return [sentence, `valid results: ${shown.length === 0 ? last : `${shown.join(', ')} or ${last}`}`];
}

const charWidth = 8;
const rowHeight = 44;
const style = [
  'text{font:13px ui-monospace,Menlo,Consolas,monospace;fill:#1f2328}',
  '.time{stroke:#d0d7de}',
  '.operation{fill:#ddf4ff;stroke:#0969da}',
  '.wrong{fill:#ffebe9;stroke:#cf222e;stroke-width:2}',
].join('');

/** Draws the counterexample as an SVG timeline. Strings from the history are escaped. */
export function drawSvg(verdict: NotLinearizable): string {
  const { lines, width } = layOut(verdict.part, (label) => label.length * charWidth + 16, 16);
  const names = lines.map(({ process }) => `process ${formatValue(process)}`);
  const notes = explain(verdict);
  const left = Math.max(...names.map(({ length }) => length)) * charWidth + 32;
  const top = notes.length * 20 + 24;
  const totalWidth = Math.max(left + width + 16, ...notes.map(({ length }) => length * charWidth + 32));
  const height = top + lines.length * rowHeight;
  const rows = lines.map(({ operations }, index) => {
    const y = top + index * rowHeight;
    const time = `<line class="time" x1="${left}" x2="${left + width}" y1="${y + 14}" y2="${y + 14}"/>`;
    const bar = operations.map((box) => svgBox(box, left, y, box.operation === verdict.operation));
    return [svgText(16, y + 18, names[index] ?? ''), time, ...bar].join('\n');
  });
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" width="${totalWidth}" height="${height}" viewBox="0 0 ${totalWidth} ${height}">`,
    `<style>${style}</style>`,
    '<rect width="100%" height="100%" fill="#fff"/>',
    ...notes.map((note, index) => svgText(16, 24 + index * 20, note)),
    ...rows,
    '</svg>\n',
  ].join('\n');
}

function svgBox({ label, from, to }: Bar, left: number, y: number, isViolation: boolean): string {
  const name = isViolation ? 'wrong' : 'operation';
  const box = `<rect class="${name}" x="${left + from}" y="${y}" width="${to - from}" height="28" rx="4"/>`;
  return box + svgText(left + from + 8, y + 18, label);
}

function svgText(x: number, y: number, content: string): string {
  return `<text x="${x}" y="${y}" xml:space="preserve">${escapeXml(content)}</text>`;
}

function escapeXml(content: string): string {
  return content.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;');
}
