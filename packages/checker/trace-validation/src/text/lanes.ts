import type { Colours } from '@synod/state-space/internal';
import { thousands } from '@synod/tla';
import type { DivergenceReport, EventReport, PrefixReport } from '../report.js';
import { columns, shorten } from './layout.js';

/**
 * The number of context rows to show before the cut (the end of the matching prefix), after the unmatched events, and
 * before the cut if there is only one lane.
 */
const [rowsBefore, rowsAfter, rowsBeforeSingleLane] = [10, 3, 6];
/** The minimum width of a lane, and the gap between lanes. */
const [minLaneWidth, gap] = [10, 2];

/**
 * Draws the events around a cut, with one lane per process: `+` for a matched event, `x` for a next event that does not
 * match, `.` for later events, and `~` for a hidden step. The result fits the width of a CI log viewer.
 */
export function lanesText(
  divergence: DivergenceReport,
  prefix: PrefixReport,
  colours: Colours,
): readonly string[] {
  const rows = laneRows(divergence, prefix);
  const omitted = (direction: 'earlier' | 'later'): number =>
    divergence.lanes.reduce((sum, lane) => sum + (lane[direction] ?? 0), 0);
  const before = rows.before.slice(-(divergence.lanes.length === 1 ? rowsBeforeSingleLane : rowsBefore));
  const after = rows.after.slice(0, rowsAfter);
  const drawing = layOut(divergence, [...rows.next, ...before.toReversed(), ...after]);
  const draw = (
    mark: string,
    shown: readonly LaneRow[],
    colourize: (text: string) => string,
  ): readonly string[] => shown.flatMap((row) => drawRow(drawing, mark, row, colourize));
  return [
    ...headerText(drawing, divergence, colours),
    ...elided(drawing, omitted('earlier') + rows.before.length - before.length, 'earlier'),
    ...draw('+', before, (text) => text),
    `${drawing.indent}${'-'.repeat(drawing.width)}`,
    ...draw('x', rows.next, colours.red),
    ...draw('.', after, colours.dim),
    ...elided(drawing, omitted('later') + rows.after.length - after.length, 'later'),
    ...(drawing.hiddenLaneCount > 0
      ? [
          `  ${thousands(drawing.hiddenLaneCount)} more ${drawing.hiddenLaneCount === 1 ? 'process is' : 'processes are'} not shown`,
        ]
      : []),
    legend(before),
  ];
}

function legend(before: readonly LaneRow[]): string {
  const hidden = before.some(({ type }) => type === 'hidden') ? '   ~ not logged' : '';
  return `        + matched   x mismatch   . not reached${hidden}`;
}

type Drawing = ReturnType<typeof layOut>;

/**
 * Chooses which lanes to show, and their widths.
 *
 * @param visibleRows the rows to show, nearest to the cut first
 */
function layOut(divergence: DivergenceReport, visibleRows: readonly LaneRow[]) {
  const events = visibleRows.filter((row): row is EventRow => row.type === 'event');
  const gutter = Math.max(4, ...events.map(({ event }) => lineNumberText(event).length));
  const indent = ' '.repeat(gutter + 4);
  const available = columns - indent.length;
  // If not all lanes fit, prefer the lanes that have an unmatched next event.
  const activeLanes = new Set(events.map(({ lane }) => lane));
  const maxLanes = Math.max(1, Math.floor((available + gap) / (minLaneWidth + gap)));
  const lanes = [...activeLanes].slice(0, maxLanes).toSorted((a, b) => a - b);
  const naturalWidths = lanes.map(
    (lane) =>
      Math.max(
        (divergence.lanes[lane]?.process ?? '').length,
        ...events.filter((row) => row.lane === lane).map(({ event }) => event.text.length),
      ) + 2,
  );
  const availableWidth = available - gap * (lanes.length - 1);
  const widths = fitWidths(naturalWidths, availableWidth);
  return {
    lanes,
    widths: new Map(lanes.map((lane, i) => [lane, widths[i] as number])),
    /** The number of lanes not shown. */
    hiddenLaneCount: divergence.lanes.length - lanes.length,
    /** The width of the line numbers. */
    gutter,
    indent,
    width: Math.max(
      20,
      widths.reduce((sum, width) => sum + width, gap * (lanes.length - 1)),
    ),
  };
}

/** Gives each lane its natural width, narrowing the widest until all fit. */
function fitWidths(naturalWidths: readonly number[], availableWidth: number): readonly number[] {
  let limit = Math.max(0, ...naturalWidths);
  const total = (): number => naturalWidths.reduce((sum, width) => sum + Math.min(width, limit), 0);
  while (total() > availableWidth && limit > 1) limit--;
  return naturalWidths.map((width) => Math.min(width, limit));
}

function headerText(drawing: Drawing, { lanes }: DivergenceReport, colours: Colours): readonly string[] {
  const names = drawing.lanes.map((lane) => lanes[lane]?.process ?? '');
  const cells = drawing.lanes.map((lane, i) => cell(drawing, lane, names[i] as string));
  const headerRow = cells.join(' '.repeat(gap)).trimEnd();
  if (headerRow === '') return [`  ${'line'.padStart(drawing.gutter)}`];
  return [`  ${'line'.padStart(drawing.gutter)}  ${colours.bold(headerRow)}`];
}

function drawRow(
  drawing: Drawing,
  mark: string,
  row: LaneRow,
  colourize: (text: string) => string,
): readonly string[] {
  if (row.type === 'hidden') return [`${drawing.indent}~ ${shorten(row.label, drawing.width - 2)}`];
  const { lanes, gutter } = drawing;
  if (!lanes.includes(row.lane)) return [];
  const before = lanes.slice(0, lanes.indexOf(row.lane));
  const skip = before.map((lane) => ' '.repeat((drawing.widths.get(lane) as number) + gap)).join('');
  const text = cell(drawing, row.lane, `${mark} ${row.event.text}`).trimEnd();
  return [`  ${lineNumberText(row.event).padStart(gutter)}  ${skip}${colourize(text)}`];
}

/** An event's line number, or its position if it has no line. */
function lineNumberText({ line, index }: EventRow['event']): string {
  return String(line ?? index + 1);
}

function cell(drawing: Drawing, lane: number, text: string): string {
  const width = drawing.widths.get(lane) as number;
  return shorten(text, width).padEnd(width);
}

function elided(drawing: Drawing, count: number, direction: string): readonly string[] {
  if (count <= 0) return [];
  return [`${drawing.indent}... ${thousands(count)} ${direction} ${count === 1 ? 'row' : 'rows'}`];
}

/** A row that shows an event. */
export interface EventRow {
  readonly type: 'event';
  /** The index of the lane. */
  readonly lane: number;
  readonly event: EventReport;
}

/** A row in the lanes: an event or a hidden step. */
export type LaneRow = EventRow | { readonly type: 'hidden'; readonly label: string };

/** The reported events of all lanes as rows, split at the end of a matching prefix. */
export interface LaneRows {
  /** The events of the prefix, in the order of a matching behaviour. */
  readonly before: readonly LaneRow[];
  /** The next events that do not match: at most one per lane. */
  readonly next: readonly EventRow[];
  /** All later events. */
  readonly after: readonly EventRow[];
}

/** Merges the events of all lanes into one sequence, split at the end of a matching prefix. */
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
      prefix.behaviour === undefined ? sortByLine(matched, true) : sortByBehaviour(matched, prefix.behaviour),
    next: rest.flatMap((row) => row.slice(0, 1).filter(isNext)),
    after: sortByLine(
      rest.map((row) => row.filter((candidate) => !isNext(candidate))),
      false,
    ),
  };
}

/** Orders rows along a behaviour. In each lane, events that the behaviour omits come before those that it includes. */
function sortByBehaviour(
  lanes: readonly (readonly EventRow[])[],
  behaviour: NonNullable<PrefixReport['behaviour']>,
): readonly LaneRow[] {
  const positions = new Map(
    lanes.flatMap((rows) =>
      rows.map((row, indexInLane) => [row.event.index, { lane: row.lane, indexInLane }] as const),
    ),
  );
  const emitted = lanes.map(() => 0);
  const result: LaneRow[] = [];
  const emitUpTo = (lane: number, end: number): void => {
    const from = emitted[lane] as number;
    if (end <= from) return;
    for (const row of lanes[lane]?.slice(from, end) ?? []) result.push(row);
    emitted[lane] = end;
  };
  for (const { label, event } of behaviour) {
    const position = event === undefined ? undefined : positions.get(event);
    if (position !== undefined) emitUpTo(position.lane, position.indexInLane + 1);
    else if (event === undefined) result.push({ type: 'hidden', label });
  }
  for (const [lane, rows] of lanes.entries()) emitUpTo(lane, rows.length);
  return result;
}

/** Sorts rows by line number. Rows from different files have no common order, so they are interleaved by distance from the cut. */
function sortByLine(lanes: readonly (readonly EventRow[])[], beforeCut: boolean): readonly EventRow[] {
  const files = new Set(lanes.flatMap((rows) => rows.map(({ event }) => event.file)));
  if (files.size <= 1) return lanes.flat().toSorted((a, b) => a.event.index - b.event.index);
  const withDistances = lanes.flatMap((rows) =>
    rows.map((row, position) => ({ row, distance: beforeCut ? position - rows.length : position })),
  );
  return withDistances
    .toSorted((a, b) => a.distance - b.distance || a.row.lane - b.row.lane)
    .map(({ row }) => row);
}
