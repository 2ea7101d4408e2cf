import type { JSX } from 'preact';
import { colourOf } from './board-picture.js';
import type { ReachNode } from './page-types.js';

interface ReachProps {
  readonly levels: readonly (readonly ReachNode[])[];
  readonly values: readonly string[];
  readonly go: (node: ReachNode) => void;
}

const [columnWidth, rowHeight] = [118, 26];

/** The states that come next, and those after them. Each has the colours of the values that can still be decided there. */
export function ReachGraph({ levels, values, go }: ReachProps): JSX.Element {
  const rows = Math.max(...levels.map((level) => level.length));
  const place = (level: number, index: number): readonly [number, number] => [
    20 + level * columnWidth,
    ((index + 0.5) * rows * rowHeight) / (levels[level]?.length ?? 1),
  ];
  const at = new Map(
    levels.flatMap((level, column) => level.map((node, index) => [node.to, place(column, index)] as const)),
  );
  return (
    <div class="scroll">
      <svg
        class="reach"
        width={80 + (levels.length - 1) * columnWidth}
        height={rows * rowHeight}
        role="group"
        aria-label="states that can be reached"
      >
        {levels.flat().flatMap(({ to, from }) =>
          from.map((one) => {
            const [start, end] = [at.get(one), at.get(to)];
            return start && end && <path key={`${one} ${to}`} d={`M${start.join()}L${end.join()}`} />;
          }),
        )}
        {levels.flat().map((node) => {
          const [x, y] = at.get(node.to) ?? [0, 0];
          const text =
            node.may.length === 0 ? 'nothing can be decided' : `${node.may.join(' or ')} can be decided`;
          return (
            <a
              key={node.to}
              href="#"
              // One stop for the tab key: the arrows lead to the others.
              tabindex={node === levels[0]?.[0] ? 0 : -1}
              aria-label={text}
              onClick={(event) => (event.preventDefault(), go(node))}
            >
              <title>{text}</title>
              {node.may.length === 0 && <path class="none" d={`M${x - 5} ${y - 5}l10 10m0 -10l-10 10`} />}
              {node.may.map((value, index) => (
                <path
                  key={value}
                  class={colourOf(value, values)}
                  d={slice(x, y, index / node.may.length, (index + 1) / node.may.length)}
                />
              ))}
              {node.may.length < values.length && (
                <text x={x + radius + 3} y={y + 4}>
                  {node.may.join(' ')}
                </text>
              )}
            </a>
          );
        })}
      </svg>
    </div>
  );
}

const radius = 8;

/** A part of a disc, from the top on. */
function slice(x: number, y: number, from: number, to: number): string {
  if (to - from === 1)
    return `M${x - radius} ${y}a${radius} ${radius} 0 1 0 ${2 * radius} 0a${radius} ${radius} 0 1 0 ${-2 * radius} 0`;
  const edge = (part: number): string =>
    `${x + radius * Math.sin(2 * Math.PI * part)} ${y - radius * Math.cos(2 * Math.PI * part)}`;
  return `M${x} ${y}L${edge(from)}A${radius} ${radius} 0 ${to - from > 0.5 ? 1 : 0} 1 ${edge(to)}Z`;
}
