import { thousands } from '@synod/tla';
import type { JSX } from 'preact';
import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import type { Marker } from '../describe/step.js';
import { colourClass } from './ballot-diagram.js';
import { type Fold, isOpen, layOutRun } from './run-folds.js';

export interface RunRow {
  /** The line number in the trace, or the step number. */
  readonly number: number;
  /** The name of the row's file, if the trace has several. */
  readonly file?: string | undefined;
  readonly description: string;
  readonly label: string;
  /** The process that took the step. */
  readonly lane: string;
  readonly marker: Marker | 'stuttering' | 'crash' | 'rejected' | 'unchecked';
  readonly value?: string | undefined;
  /** The indexes of the rows whose messages this step read. */
  readonly reads: readonly number[];
  /** If this step breaks a Paxos promise, the index of the row in which that promise was made. */
  readonly brokenPromiseRow?: number | undefined;
  /** `heard`: in the causal past of the failing step. `not heard`: concurrent, and would have allowed it. */
  readonly causality?: 'heard' | 'not heard';
}

interface RunProps {
  readonly rows: readonly RunRow[];
  /** The number of steps taken at the current position. */
  readonly position: number;
  /** The proposed values, which determine the colours of the markers. */
  readonly values: readonly string[];
  /** The processes, in lane order. By default they are sorted by name. */
  readonly laneOrder?: readonly string[] | undefined;
  /** Collapsible ranges of rows. */
  readonly folds?: readonly Fold[];
  /** For a lasso-shaped behaviour, the index of the row at which the loop starts. */
  readonly loopStart?: number | undefined;
  readonly goTo: (position: number) => void;
}

const rowHeight = 31;
const laneWidth = 22;
/** Extra rows rendered above and below the viewport, so that scrolling shows no gap. */
const overscanRows = 12;
/** A list with more rows than this gets its own scroll bar. */
export const maxUnscrolledRows = 40;
const noFolds: readonly Fold[] = [];

/** Formats a row's location as `7` or `a1.log:7`. */
function placeOf({ file, number }: RunRow): string {
  return file === undefined ? String(number) : `${file}:${number}`;
}

/** Formats a row's location for a sentence, as `line 7` or `a1.log:7`. */
export function lineText(row: RunRow | undefined, word = 'line'): string {
  return row?.file === undefined ? `${word} ${row?.number}` : placeOf(row);
}

function longest(rows: readonly RunRow[], textOf: (row: RunRow) => string): number {
  return rows.reduce((most, row) => Math.max(most, textOf(row).length), 4);
}

/** Estimates the width at which no row is cut, in rem. */
export function runWidth(rows: readonly RunRow[]): number {
  const characters =
    longest(rows, placeOf) + longest(rows, ({ description, causality = '' }) => causality + description);
  return characters / 2 + (defaultLanes(rows).length * laneWidth) / 16 + 3;
}

/** Lists the steps of a run, with one lane per process. Only the rows near the viewport are rendered. */
export function RunList(props: RunProps): JSX.Element {
  const { rows, position, values, laneOrder, folds = noFolds, loopStart, goTo } = props;
  const lanes = useMemo(() => laneOrder ?? defaultLanes(rows), [laneOrder, rows]);
  const [top, setTop] = useState(0);
  const [openFolds, setOpenFolds] = useState(noFolds);
  const { items, itemIndexByRow } = useMemo(
    () => layOutRun(rows.length, folds, openFolds, position - 1),
    [rows, folds, openFolds, position],
  );
  const container = useRef<HTMLDivElement>(null);
  const isLong = rows.length > maxUnscrolledRows;
  const first = isLong ? Math.max(0, Math.floor(top / rowHeight) - overscanRows) : 0;
  const renderedItems = items.slice(first, first + maxUnscrolledRows + 2 * overscanRows);
  useLayoutEffect(() => {
    const element = container.current;
    if (element === null || !isLong) return;
    const y = (itemIndexByRow[position - 1] ?? 0) * rowHeight;
    const visibleHeight = element.clientHeight - (element.firstElementChild?.clientHeight ?? 0) - rowHeight;
    if (y < element.scrollTop || y > element.scrollTop + visibleHeight)
      element.scrollTop = y - element.clientHeight / 2;
  }, [position, isLong]);
  const toggle = (fold: Fold): void =>
    setOpenFolds(
      isOpen(openFolds, fold)
        ? openFolds.filter(({ first: start }) => start !== fold.first)
        : [...openFolds, fold],
    );
  const digits = useMemo(() => longest(rows, placeOf), [rows]);
  return (
    <div
      class={isLong ? 'run long' : 'run'}
      ref={container}
      style={`--lanes: ${(loopStart === undefined ? lanes.length : 1) * laneWidth}px; --row: ${rowHeight}px; --number: ${digits / 2}rem`}
      onScroll={(event) => setTop(event.currentTarget.scrollTop)}
    >
      <div class={lanes.some((lane) => lane.length > 2) ? 'lanes vertical' : 'lanes'} aria-hidden="true">
        {lanes.map((lane) => (
          <span key={lane} style={`width: ${laneWidth}px`}>
            {lane}
          </span>
        ))}
      </div>
      <ol style={`height: ${items.length * rowHeight}px`}>
        <RunLanes {...{ rows, itemIndexByRow, lanes, values, renderedItems, first, position }} />
        {loopStart !== undefined && <LoopArrow from={rows.length - 1} to={loopStart} />}
        {renderedItems.map((item, index) =>
          typeof item === 'number' ? (
            <RunItem
              key={item}
              {...{ position, goTo }}
              row={rows[item] as RunRow}
              rowIndex={item}
              itemIndex={first + index}
            />
          ) : (
            <FoldItem
              key={`fold ${item.first}`}
              {...{ rows, toggle }}
              fold={item}
              isExpanded={isOpen(openFolds, item)}
              itemIndex={first + index}
            />
          ),
        )}
      </ol>
    </div>
  );
}

/** An arrow from one row back to an earlier one. */
function LoopArrow({ from, to }: { from: number; to: number }): JSX.Element {
  const [top, bottom] = [rowHeight / 2, (from - to + 0.5) * rowHeight];
  const [width, height] = [laneWidth + 4, bottom + top];
  return (
    <svg class="loop" role="img" aria-label="loop" {...{ width, height }} style={`top: ${to * rowHeight}px`}>
      <path d={`M22 ${bottom}H12q-8 0 -8 -8V${top + 8}q0 -8 8 -8H22m-6 -5l6 5l-6 5`} />
    </svg>
  );
}

interface ItemProps extends Pick<RunProps, 'position' | 'goTo'> {
  readonly row: RunRow;
  readonly rowIndex: number;
  readonly itemIndex: number;
}

function RunItem({ row, rowIndex, itemIndex, position, goTo }: ItemProps): JSX.Element {
  const { marker, description, label, causality } = row;
  const kind =
    marker === 'rejected' ? 'failing' : rowIndex >= position || marker === 'unchecked' ? 'future' : '';
  return (
    <li
      class={kind}
      style={`top: ${itemIndex * rowHeight}px`}
      aria-current={rowIndex === position - 1 ? 'step' : undefined}
    >
      <button type="button" onClick={() => goTo(rowIndex + 1)}>
        <span class="number">{placeOf(row)}</span>
        <span class="description" title={description}>
          {causality !== undefined && (
            <span class={causality === 'heard' ? 'heard' : 'unheard'}>{causality}</span>
          )}
          {description}
        </span>
        {label !== description && !description.includes(label) && <code>{label.replace(/\(.*/, '')}</code>}
      </button>
    </li>
  );
}

interface FoldProps extends Pick<RunProps, 'rows'> {
  readonly fold: Fold;
  readonly itemIndex: number;
  readonly isExpanded: boolean;
  readonly toggle: (fold: Fold) => void;
}

function FoldItem({ rows, fold, itemIndex, isExpanded, toggle }: FoldProps): JSX.Element {
  const { first, last } = fold;
  return (
    <li class="fold future" style={`top: ${itemIndex * rowHeight}px`}>
      <button type="button" aria-expanded={isExpanded} onClick={() => toggle(fold)}>
        <span class="number" aria-hidden="true">
          {isExpanded ? '–' : '+'}
        </span>
        <span class="description">
          {isExpanded ? 'hide' : 'show'} {thousands(last - first + 1)}{' '}
          {rows[first]?.marker === 'unchecked' && 'later '}steps
        </span>
      </button>
    </li>
  );
}

/** The processes of a run, or none if there are too many to draw. */
function defaultLanes(rows: readonly RunRow[]): readonly string[] {
  const lanes = [...new Set(rows.map(({ lane }) => lane))].filter((lane) => lane !== '');
  return lanes.length > 9 ? [] : lanes.toSorted((a, b) => a.localeCompare(b, 'en', { numeric: true }));
}

const laneX = (lane: number): number => (lane + 0.5) * laneWidth;

interface LanesProps extends Pick<RunProps, 'rows' | 'position' | 'values'> {
  readonly itemIndexByRow: Int32Array;
  readonly lanes: readonly string[];
  /** The rendered items. `first` is the index of the first one. */
  readonly renderedItems: readonly (number | Fold)[];
  readonly first: number;
}

function RunLanes(props: LanesProps): JSX.Element {
  const { lanes, renderedItems, first } = props;
  const [width, y, height] = [lanes.length * laneWidth, first * rowHeight, renderedItems.length * rowHeight];
  return (
    <svg
      aria-hidden="true"
      {...{ width, height }}
      style={`top: ${y}px`}
      viewBox={`0 ${y} ${width} ${height}`}
    >
      {lanes.map((lane, index) => (
        <path key={lane} class="lane" d={`M${laneX(index)} ${y}v${height}`} />
      ))}
      {renderedItems.map(
        (rowIndex) =>
          typeof rowIndex === 'number' && <RowMarker key={rowIndex} {...props} rowIndex={rowIndex} />,
      )}
    </svg>
  );
}

/** Draws a step's marker, and lines from the steps whose messages it read. */
function RowMarker({
  rows,
  itemIndexByRow,
  rowIndex,
  lanes,
  values,
  position,
}: LanesProps & { rowIndex: number }): JSX.Element | null {
  const row = rows[rowIndex] as RunRow;
  const lane = lanes.indexOf(row.lane);
  if (lane < 0) return null;
  const rowY = (index: number): number => ((itemIndexByRow[index] as number) + 0.5) * rowHeight;
  const [x, y] = [laneX(lane), rowY(rowIndex)];
  const from = (other: number): string => {
    const start = lanes.indexOf((rows[other] as RunRow).lane);
    return `M${laneX(start)} ${rowY(other)}L${x} ${y}`;
  };
  const colour = row.value === undefined ? '' : ` ${colourClass(row.value, values)}`;
  return (
    <g class={`marker ${row.marker}${colour}`}>
      {row.reads.map((other) => (
        <path key={other} class={rowIndex === position - 1 ? 'read current' : 'read'} d={from(other)} />
      ))}
      {row.brokenPromiseRow !== undefined && <path class="broken-promise" d={from(row.brokenPromiseRow)} />}
      <path class="shape" d={markerPaths[row.marker](x, y)} />
    </g>
  );
}

const circle =
  (radius: number) =>
  (x: number, y: number): string =>
    `M${x - radius} ${y}a${radius} ${radius} 0 1 0 ${2 * radius} 0a${radius} ${radius} 0 1 0 ${-2 * radius} 0`;

const markerPaths: { readonly [marker in RunRow['marker']]: (x: number, y: number) => string } = {
  prepare: circle(4),
  proposal: circle(5),
  vote: circle(5.5),
  other: circle(3.5),
  stuttering: circle(1.5),
  unchecked: circle(1.5),
  promise: (x, y) => `M${x} ${y - 7}v14`,
  crash: (x, y) => `M${x - 6} ${y}h12`,
  rejected: (x, y) => `M${x - 4} ${y - 4}l8 8m0 -8l-8 8`,
};
