import { thousands } from '@synod/tla';
import type { JSX } from 'preact';
import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import { colourOf } from './board-picture.js';
import { type Fold, foldedRun } from './run-folds.js';
import type { Sign } from './step-words.js';

/** A row of the run. */
export interface RunRow {
  /** The line of the log, or the number of the step. */
  readonly number: number;
  readonly says: string;
  readonly label: string;
  readonly lane: string;
  readonly sign: Sign | 'nothing' | 'crashes' | 'refused' | 'unread';
  readonly value?: string | undefined;
  /** The places of the rows whose messages it read. */
  readonly reads: readonly number[];
  /** The place of the row that made it wrong. */
  readonly brokenBy?: number | undefined;
}

interface RunProps {
  readonly rows: readonly RunRow[];
  /** How many rows have happened at the moment shown. */
  readonly at: number;
  readonly values: readonly string[];
  /** The processes in the order of their lanes; by name, unless given. */
  readonly order?: readonly string[] | undefined;
  readonly folds?: readonly Fold[];
  readonly go: (at: number) => void;
}

const rowHeight = 31;
const laneWidth = 22;
/** Rows above and below what is seen, so that scrolling shows no gap. */
const spare = 12;
/** A run longer than this scrolls within itself. */
export const longest = 40;
const noFolds: readonly Fold[] = [];

/** The steps of a run, one below the other, with a lane for each process. Only rows that can be seen are drawn. */
export function RunList({ rows, at, values, order, folds = noFolds, go }: RunProps): JSX.Element {
  const lanes = useMemo(() => order ?? lanesOf(rows), [order, rows]);
  const [top, setTop] = useState(0);
  const [opened, setOpened] = useState(noFolds);
  const { items, itemOf } = useMemo(
    () => foldedRun(rows.length, folds, opened, at - 1),
    [rows, folds, opened, at],
  );
  const box = useRef<HTMLDivElement>(null);
  const isLong = rows.length > longest;
  const first = isLong ? Math.max(0, Math.floor(top / rowHeight) - spare) : 0;
  const shown = items.slice(first, first + longest + 2 * spare);
  useLayoutEffect(() => {
    const element = box.current;
    if (element === null || !isLong) return;
    const y = (itemOf[at - 1] ?? 0) * rowHeight;
    const room = element.clientHeight - (element.firstElementChild?.clientHeight ?? 0) - rowHeight;
    if (y < element.scrollTop || y > element.scrollTop + room)
      element.scrollTop = y - element.clientHeight / 2;
  }, [at, isLong]);
  const toggle = (fold: Fold): void =>
    setOpened(opened.includes(fold) ? opened.filter((one) => one !== fold) : [...opened, fold]);
  const digits = Math.max(4, String(rows.at(-1)?.number ?? 0).length);
  return (
    <div
      class={isLong ? 'run long' : 'run'}
      ref={box}
      style={`--lanes: ${lanes.length * laneWidth}px; --row: ${rowHeight}px; --number: ${digits / 2}rem`}
      onScroll={(event) => setTop(event.currentTarget.scrollTop)}
    >
      <div class={lanes.some((lane) => lane.length > 2) ? 'lanes upright' : 'lanes'} aria-hidden="true">
        {lanes.map((lane) => (
          <span key={lane} style={`width: ${laneWidth}px`}>
            {lane}
          </span>
        ))}
      </div>
      <ol style={`height: ${items.length * rowHeight}px`}>
        <RunLanes {...{ rows, itemOf, lanes, values, shown, first, at }} />
        {shown.map((item, index) =>
          typeof item === 'number' ? (
            <RunItem
              key={item}
              {...{ at, go }}
              row={rows[item] as RunRow}
              place={item}
              item={first + index}
            />
          ) : (
            <FoldItem
              key={`fold ${item.first}`}
              {...{ rows, toggle }}
              fold={item}
              isOpen={opened.includes(item)}
              item={first + index}
            />
          ),
        )}
      </ol>
    </div>
  );
}

interface ItemProps extends Pick<RunProps, 'at' | 'go'> {
  readonly row: RunRow;
  readonly place: number;
  readonly item: number;
}

function RunItem({ row, place, item, at, go }: ItemProps): JSX.Element {
  const { sign, number, says, label } = row;
  const kind = sign === 'refused' ? 'no' : place >= at || sign === 'unread' ? 'later' : '';
  return (
    <li
      class={kind}
      style={`top: ${item * rowHeight}px`}
      aria-current={place === at - 1 ? 'step' : undefined}
    >
      <button type="button" onClick={() => go(place + 1)}>
        <span class="number">{number}</span>
        <span class="says" title={says}>
          {says}
        </span>
        {label !== says && <code>{label.replace(/\(.*/, '')}</code>}
      </button>
    </li>
  );
}

interface FoldProps extends Pick<RunProps, 'rows'> {
  readonly fold: Fold;
  readonly item: number;
  readonly isOpen: boolean;
  readonly toggle: (fold: Fold) => void;
}

function FoldItem({ rows, fold, item, isOpen, toggle }: FoldProps): JSX.Element {
  const { first, last } = fold;
  return (
    <li class="fold later" style={`top: ${item * rowHeight}px`}>
      <button type="button" aria-expanded={isOpen} onClick={() => toggle(fold)}>
        <span class="number" aria-hidden="true">
          {isOpen ? '–' : '+'}
        </span>
        <span class="says">
          {isOpen ? 'fold' : 'show'} {thousands(last - first + 1)}{' '}
          {rows[first]?.sign === 'unread' && 'later '}steps
        </span>
      </button>
    </li>
  );
}

/** The processes, if there is room for all of them. */
function lanesOf(rows: readonly RunRow[]): readonly string[] {
  const lanes = [...new Set(rows.map(({ lane }) => lane))].filter((lane) => lane !== '');
  return lanes.length > 9
    ? []
    : lanes.toSorted((one, other) => one.localeCompare(other, 'en', { numeric: true }));
}

const xOf = (lane: number): number => (lane + 0.5) * laneWidth;

interface LanesProps extends Pick<RunProps, 'rows' | 'at' | 'values'> {
  readonly itemOf: Int32Array;
  readonly lanes: readonly string[];
  /** The items that are drawn, and the number of the first. */
  readonly shown: readonly (number | Fold)[];
  readonly first: number;
}

function RunLanes(props: LanesProps): JSX.Element {
  const { lanes, shown, first } = props;
  const [width, y, height] = [lanes.length * laneWidth, first * rowHeight, shown.length * rowHeight];
  return (
    <svg
      aria-hidden="true"
      {...{ width, height }}
      style={`top: ${y}px`}
      viewBox={`0 ${y} ${width} ${height}`}
    >
      {lanes.map((lane, index) => (
        <path key={lane} class="lane" d={`M${xOf(index)} ${y}v${height}`} />
      ))}
      {shown.map((place) => typeof place === 'number' && <RowSigns key={place} {...props} place={place} />)}
    </svg>
  );
}

/** The sign of a step, and lines from the messages that it read. */
function RowSigns({
  rows,
  itemOf,
  place,
  lanes,
  values,
  at,
}: LanesProps & { place: number }): JSX.Element | null {
  const row = rows[place] as RunRow;
  const lane = lanes.indexOf(row.lane);
  if (lane < 0) return null;
  const yOf = (one: number): number => ((itemOf[one] as number) + 0.5) * rowHeight;
  const [x, y] = [xOf(lane), yOf(place)];
  const from = (other: number): string => {
    const start = lanes.indexOf((rows[other] as RunRow).lane);
    return `M${xOf(start)} ${yOf(other)}L${x} ${y}`;
  };
  const colour = row.value === undefined ? '' : ` ${colourOf(row.value, values)}`;
  return (
    <g class={`sign ${row.sign}${colour}`}>
      {row.reads.map((other) => (
        <path key={other} class={place === at - 1 ? 'read now' : 'read'} d={from(other)} />
      ))}
      {row.brokenBy !== undefined && <path class="broken" d={from(row.brokenBy)} />}
      <path class="form" d={forms[row.sign](x, y)} />
    </g>
  );
}

const circle =
  (radius: number) =>
  (x: number, y: number): string =>
    `M${x - radius} ${y}a${radius} ${radius} 0 1 0 ${2 * radius} 0a${radius} ${radius} 0 1 0 ${-2 * radius} 0`;

const forms: { readonly [sign in RunRow['sign']]: (x: number, y: number) => string } = {
  begins: circle(4),
  proposes: circle(5),
  votes: circle(5.5),
  other: circle(3.5),
  nothing: circle(1.5),
  unread: circle(1.5),
  promises: (x, y) => `M${x} ${y - 7}v14`,
  crashes: (x, y) => `M${x - 6} ${y}h12`,
  refused: (x, y) => `M${x - 4} ${y - 4}l8 8m0 -8l-8 8`,
};
