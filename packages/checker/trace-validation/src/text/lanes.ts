import type { Colours } from '@synod/state-space/internal';
import { thousands } from '@synod/tla/internal';
import type { DivergenceReport, EventReport, PrefixReport } from '../report/report.js';
import { loggedStateText, shortFileNames } from './event-list.js';
import { columns, shorten } from './layout.js';

/**
 * The number of context rows to show before the cut (the end of the matching prefix), after the unmatched events, and
 * before the cut if there is only one lane.
 */
const [rowsBefore, rowsAfter, rowsBeforeSingleLane] = [10, 3, 6];
/** The maximum numbers of lanes and of mismatched events, and the gap between lanes. */
const [maxLanes, maxNextRows, gap] = [5, 8, 2];

/**
 * Draws the events around a cut, in lanes or as a list: `+` for a matched event, `x` for a next event that does not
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
  const next = rows.next.slice(0, maxNextRows);
  const visible = [...before, ...next, ...after].filter((row) => row.type === 'event');
  const drawing = asLanes(divergence, visible, colours) ?? asList(divergence, visible);
  const draw = (
    mark: string,
    shown: readonly LaneRow[],
    colourize: (text: string) => string,
  ): readonly string[] =>
    shown.map((row) =>
      row.type === 'hidden'
        ? `${drawing.indent}~ ${shorten(row.label, drawing.width - 2)}`
        : drawing.row(row, (text, width) => colourize(shorten(`${mark} ${text}`, width))),
    );
  const hiddenLanes = divergence.lanes.length - new Set(visible.map(({ lane }) => lane)).size;
  return [
    drawing.header,
    ...elided(drawing, omitted('earlier') + rows.before.length - before.length, 'earlier'),
    ...draw('+', before, (text) => text),
    `${drawing.indent}${'-'.repeat(drawing.width)}`,
    ...draw('x', next, colours.red),
    ...draw('.', after, colours.dim),
    ...elided(
      drawing,
      omitted('later') + rows.next.length - next.length + rows.after.length - after.length,
      'later',
    ),
    ...(hiddenLanes > 0
      ? [`  ${thousands(hiddenLanes)} more ${hiddenLanes === 1 ? 'process is' : 'processes are'} not shown`]
      : []),
    legend(before),
  ];
}

function legend(before: readonly LaneRow[]): string {
  const hidden = before.some(({ type }) => type === 'hidden') ? '   ~ not logged' : '';
  return `        + matched   x mismatch   . not reached${hidden}`;
}

interface Drawing {
  readonly header: string;
  /** The space before the events, and their width. */
  readonly indent: string;
  readonly width: number;
  readonly row: (row: EventRow, marked: (text: string, width: number) => string) => string;
}

/** One column per process. Returns undefined if they do not fit, or if a lane does not identify the file of a line. */
function asLanes(
  divergence: DivergenceReport,
  rows: readonly EventRow[],
  colours: Colours,
): Drawing | undefined {
  const spansFiles = divergence.lanes.some(({ events }) =>
    events.some(({ file }) => file !== events[0]?.file),
  );
  if (spansFiles || divergence.lanes.length > maxLanes) return undefined;
  const gutter = Math.max(4, ...rows.map(({ event }) => String(lineNumber(event)).length));
  const indent = ' '.repeat(gutter + 4);
  const available = columns - indent.length;
  const offsets: number[] = [];
  let names = '';
  for (const [lane, { process = '' }] of divergence.lanes.entries()) {
    const lengths = rows.filter((row) => row.lane === lane).map(({ event }) => event.text.length);
    offsets.push(names.length);
    if (lengths.length > 0) names += process.padEnd(Math.max(process.length, ...lengths) + 2 + gap);
  }
  const width = names.length - gap;
  if (width > available && divergence.lanes.length > 1) return undefined;
  const heads = shorten(names.trimEnd(), available);
  return {
    header: `  ${'line'.padStart(gutter)}${heads === '' ? '' : `  ${colours.bold(heads)}`}`,
    indent,
    width: Math.max(20, Math.min(width, available)),
    row: ({ lane, event }, marked) =>
      `  ${String(lineNumber(event)).padStart(gutter)}  ${' '.repeat(offsets[lane] ?? 0)}${marked(event.text, available)}`,
  };
}

/** One column for all processes, which leaves room for each event's file and logged state. */
function asList({ lanes }: DivergenceReport, rows: readonly EventRow[]): Drawing {
  const names = shortFileNames(lanes.flatMap(({ events }) => events));
  const labelOf = ({ lane, event }: EventRow): string => {
    const place = `${names.get(event.file)?.concat(':') ?? ''}${lineNumber(event)}`;
    const process = lanes[lane]?.process ?? event.process ?? '';
    return place.startsWith(`${process}.`) ? place : `${place} ${shorten(process, 24)}`.trimEnd();
  };
  const textOf = ({ event }: EventRow): string => `${event.text}  ${loggedStateText(event)}`.trimEnd();
  const gutter = Math.max(4, ...rows.map((row) => labelOf(row).length));
  const available = Math.max(40, columns - gutter - 4);
  return {
    header: `  ${'line'.padEnd(gutter)}  event`,
    indent: ' '.repeat(gutter + 4),
    width: Math.min(available, Math.max(20, ...rows.map((row) => textOf(row).length + 2))),
    row: (row, marked) => `  ${labelOf(row).padEnd(gutter)}  ${marked(textOf(row), available)}`,
  };
}

/** An event's line number, or its position if it has no line. */
function lineNumber({ line, index }: EventReport): number {
  return line ?? index + 1;
}

function elided(drawing: Drawing, count: number, direction: string): readonly string[] {
  if (count <= 0) return [];
  return [`${drawing.indent}... ${thousands(count)} ${direction} ${count === 1 ? 'row' : 'rows'}`];
}

/** A row that shows an event. */
type EventRow = {
  readonly type: 'event';
  /** The index of the lane. */
  readonly lane: number;
  readonly event: EventReport;
};

/** A row in the lanes: an event or a hidden step. */
export type LaneRow = EventRow | { readonly type: 'hidden'; readonly label: string };

/** The reported events of all lanes as rows, split at the end of a matching prefix. */
type LaneRows = {
  /** The events of the prefix, in the order of a matching behaviour. */
  readonly before: readonly LaneRow[];
  /** The next events that do not match: at most one per lane. */
  readonly next: readonly EventRow[];
  /** All later events. */
  readonly after: readonly EventRow[];
};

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
