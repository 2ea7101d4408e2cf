import { thousands } from '@synod/tla';
import type { DivergenceReport, EventReport, PrefixReport } from '../trace-report.js';
import type { Colours } from './shown-values.js';
import { columns, shorten } from './wrap-text.js';

/** How many rows are shown before the cut, and after the unmatched events; with a single lane, fewer before. */
const [rowsBefore, rowsAfter, rowsOfOne] = [10, 3, 6];
/** A lane is at least so wide, and so much apart from the next. */
const [narrowest, gap] = [10, 2];

/**
 * The lanes around a cut, one a process: `+` for an event of the prefix, `x` for one that could be next and does
 * not match, `.` for later ones, `~` for a step that nobody logged. Not wider than a log viewer.
 */
export function lanesText(
  divergence: DivergenceReport,
  prefix: PrefixReport,
  colours: Colours,
): readonly string[] {
  const rows = laneRows(divergence, prefix);
  const left = (which: 'earlier' | 'later'): number =>
    divergence.lanes.reduce((sum, lane) => sum + (lane[which] ?? 0), 0);
  const before = rows.before.slice(-(divergence.lanes.length === 1 ? rowsOfOne : rowsBefore));
  const after = rows.after.slice(0, rowsAfter);
  const drawing = layOut(divergence, [...rows.next, ...before.toReversed(), ...after]);
  const draw = (
    mark: string,
    shown: readonly LaneRow[],
    shade: (text: string) => string,
  ): readonly string[] => shown.flatMap((row) => drawRow(drawing, mark, row, shade));
  return [
    ...headText(drawing, divergence, colours),
    ...elided(drawing, left('earlier') + rows.before.length - before.length, 'earlier'),
    ...draw('+', before, (text) => text),
    `${drawing.indent}${'-'.repeat(drawing.width)}`,
    ...draw('x', rows.next, colours.red),
    ...draw('.', after, colours.dim),
    ...elided(drawing, left('later') + rows.after.length - after.length, 'later'),
    ...(drawing.left > 0
      ? [`  ${thousands(drawing.left)} more ${drawing.left === 1 ? 'process is' : 'processes are'} not shown`]
      : []),
    legend(before),
  ];
}

function legend(before: readonly LaneRow[]): string {
  const hidden = before.some(({ type }) => type === 'hidden') ? '   ~ not logged' : '';
  return `        + matches   x does not match here   . not reached${hidden}`;
}

type Drawing = ReturnType<typeof layOut>;

/** Which lanes are shown, and where. @param near the rows to be shown, those nearest to the cut first */
function layOut(divergence: DivergenceReport, near: readonly LaneRow[]) {
  const events = near.filter((row): row is EventRow => row.type === 'event');
  const gutter = Math.max(4, ...events.map(({ event }) => numberOf(event).length));
  const indent = ' '.repeat(gutter + 4);
  const room = columns - indent.length;
  // If not all have room, those that could go on, and do not, come first.
  const wanted = new Set(events.map(({ lane }) => lane));
  const most = Math.max(1, Math.floor((room + gap) / (narrowest + gap)));
  const lanes = [...wanted].slice(0, most).toSorted((one, other) => one - other);
  const longest = lanes.map(
    (lane) =>
      Math.max(
        (divergence.lanes[lane]?.process ?? '').length,
        ...events.filter((row) => row.lane === lane).map(({ event }) => event.text.length),
      ) + 2,
  );
  const free = room - gap * (lanes.length - 1);
  const widths = share(longest, free);
  return {
    lanes,
    widths: new Map(lanes.map((lane, i) => [lane, widths[i] as number])),
    /** How many are not shown. */
    left: divergence.lanes.length - lanes.length,
    /** The width of the numbers on the left. */
    gutter,
    indent,
    width: Math.max(
      20,
      widths.reduce((sum, width) => sum + width, gap * (lanes.length - 1)),
    ),
  };
}

/** As wide as each must be; what does not fit is taken from the widest. */
function share(longest: readonly number[], free: number): readonly number[] {
  let limit = Math.max(0, ...longest);
  const total = (): number => longest.reduce((sum, width) => sum + Math.min(width, limit), 0);
  while (total() > free && limit > 1) limit--;
  return longest.map((width) => Math.min(width, limit));
}

function headText(drawing: Drawing, { lanes }: DivergenceReport, colours: Colours): readonly string[] {
  const names = drawing.lanes.map((lane) => lanes[lane]?.process ?? '');
  const cells = drawing.lanes.map((lane, i) => cell(drawing, lane, names[i] as string));
  const heads = cells.join(' '.repeat(gap)).trimEnd();
  if (heads === '') return [`  ${'line'.padStart(drawing.gutter)}`];
  return [`  ${'line'.padStart(drawing.gutter)}  ${colours.bold(heads)}`];
}

function drawRow(
  drawing: Drawing,
  mark: string,
  row: LaneRow,
  shade: (text: string) => string,
): readonly string[] {
  if (row.type === 'hidden') return [`${drawing.indent}~ ${shorten(row.label, drawing.width - 2)}`];
  const { lanes, gutter } = drawing;
  if (!lanes.includes(row.lane)) return [];
  const before = lanes.slice(0, lanes.indexOf(row.lane));
  const skip = before.map((lane) => ' '.repeat((drawing.widths.get(lane) as number) + gap)).join('');
  const text = cell(drawing, row.lane, `${mark} ${row.event.text}`).trimEnd();
  return [`  ${numberOf(row.event).padStart(gutter)}  ${skip}${shade(text)}`];
}

/** The line of an event, or its place among all where lines are not known. */
function numberOf({ line, index }: EventRow['event']): string {
  return String(line ?? index + 1);
}

function cell(drawing: Drawing, lane: number, text: string): string {
  const width = drawing.widths.get(lane) as number;
  return shorten(text, width).padEnd(width);
}

function elided(drawing: Drawing, count: number, which: string): readonly string[] {
  if (count <= 0) return [];
  return [`${drawing.indent}... ${thousands(count)} ${which} ${count === 1 ? 'row' : 'rows'}`];
}

/** A row of the lanes that shows an event. */
export interface EventRow {
  readonly type: 'event';
  /** Which lane. */
  readonly lane: number;
  readonly event: EventReport;
}

/** A row of the lanes: an event of one of them, or a step that nobody logged. */
export type LaneRow = EventRow | { readonly type: 'hidden'; readonly label: string };

/** The events of all lanes that are listed, below each other, as a prefix divides them. */
export interface LaneRows {
  /** The events of the prefix, in the order of a behaviour that has it. */
  readonly before: readonly LaneRow[];
  /** The events that could be next and do not match: at most one a lane. */
  readonly next: readonly EventRow[];
  /** All later ones. */
  readonly after: readonly EventRow[];
}

/** Puts the events of all lanes into one order, divided by a prefix. */
export function laneRows(divergence: DivergenceReport, prefix: PrefixReport): LaneRows {
  const rows = divergence.lanes.map(({ events }, lane) =>
    events.map((event): EventRow => ({ type: 'event', lane, event })),
  );
  const end = (lane: number): number => (prefix.cut[lane] ?? 0) - (divergence.lanes[lane]?.earlier ?? 0);
  const unmatched = new Set(prefix.next.map(({ event }) => event.index));
  const isNext = ({ event, lane }: EventRow): boolean =>
    unmatched.has(event.index) && rows[lane]?.[end(lane)]?.event.index === event.index;
  const matched = rows.map((row, lane) => row.slice(0, end(lane)));
  const rest = rows.map((row, lane) => row.slice(end(lane)));
  return {
    before:
      prefix.behaviour === undefined ? inOrder(matched, true) : alongBehaviour(matched, prefix.behaviour),
    next: rest.flatMap((row) => row.slice(0, 1).filter(isNext)),
    after: inOrder(
      rest.map((row) => row.filter((one) => !isNext(one))),
      false,
    ),
  };
}

/** The steps of a behaviour; of each lane, what the behaviour does not name before what it names. */
function alongBehaviour(
  lanes: readonly (readonly EventRow[])[],
  behaviour: NonNullable<PrefixReport['behaviour']>,
): readonly LaneRow[] {
  const places = new Map(
    lanes.flatMap((rows) => rows.map((row, place) => [row.event.index, { lane: row.lane, place }] as const)),
  );
  const taken = lanes.map(() => 0);
  const result: LaneRow[] = [];
  const takeTo = (lane: number, end: number): void => {
    const from = taken[lane] as number;
    if (end <= from) return;
    for (const row of lanes[lane]?.slice(from, end) ?? []) result.push(row);
    taken[lane] = end;
  };
  for (const { label, event } of behaviour) {
    const found = event === undefined ? undefined : places.get(event);
    if (found !== undefined) takeTo(found.lane, found.place + 1);
    else if (event === undefined) result.push({ type: 'hidden', label });
  }
  for (const [lane, rows] of lanes.entries()) takeTo(lane, rows.length);
  return result;
}

/**
 * By lines. Those of several files are not ordered among each other: there, what is equally far from the cut
 * stands together.
 */
function inOrder(lanes: readonly (readonly EventRow[])[], beforeCut: boolean): readonly EventRow[] {
  const files = new Set(lanes.flatMap((rows) => rows.map(({ event }) => event.file)));
  if (files.size <= 1) return lanes.flat().toSorted((one, other) => one.event.index - other.event.index);
  const distant = lanes.flatMap((rows) =>
    rows.map((row, place) => ({ row, distance: beforeCut ? place - rows.length : place })),
  );
  return distant
    .toSorted((one, other) => one.distance - other.distance || one.row.lane - other.row.lane)
    .map(({ row }) => row);
}
