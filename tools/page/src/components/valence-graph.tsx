import type { JSX } from 'preact';
import type { ValenceNode } from '../types.js';
import { colourClass } from './ballot-diagram.js';

interface ValenceGraphProps {
  /** The states by distance from the current one. A node's `to` is its state id. */
  readonly levels: readonly (readonly ValenceNode[])[];
  readonly values: readonly string[];
  readonly onSelect: (node: ValenceNode) => void;
}

const [columnWidth, rowHeight] = [118, 26];

/**
 * Draws the next few levels of the state graph. Each state is coloured by its valence: the values that can still be
 * decided from it.
 */
export function ValenceGraph({ levels, values, onSelect }: ValenceGraphProps): JSX.Element {
  const rows = Math.max(...levels.map((level) => level.length));
  const position = (level: number, index: number): readonly [number, number] => [
    20 + level * columnWidth,
    ((index + 0.5) * rows * rowHeight) / (levels[level]?.length ?? 1),
  ];
  const positions = new Map(
    levels.flatMap((level, column) =>
      level.map((node, index) => [node.id, position(column, index)] as const),
    ),
  );
  return (
    <div class="scroll">
      <svg
        class="valence-graph"
        width={80 + (levels.length - 1) * columnWidth}
        height={rows * rowHeight}
        role="group"
        aria-label="Reachable states"
      >
        {levels.flat().flatMap(({ id: stateId, predecessors }) =>
          predecessors.map((predecessor) => {
            const [start, end] = [positions.get(predecessor), positions.get(stateId)];
            return (
              start && end && <path key={`${predecessor} ${stateId}`} d={`M${start.join()}L${end.join()}`} />
            );
          }),
        )}
        {levels.flat().map((node) => {
          const [x, y] = positions.get(node.id) ?? [0, 0];
          const text =
            node.valence.length === 0
              ? 'no value can be decided'
              : `${node.valence.join(' or ')} can be decided`;
          return (
            <a
              key={node.id}
              href="#"
              // The graph has one tab stop. The arrow keys reach the other nodes.
              tabindex={node === levels[0]?.[0] ? 0 : -1}
              aria-label={text}
              onClick={(event) => (event.preventDefault(), onSelect(node))}
            >
              <title>{text}</title>
              {node.valence.length === 0 && <path class="none" d={`M${x - 5} ${y - 5}l10 10m0 -10l-10 10`} />}
              {node.valence.map((value, index) => (
                <path
                  key={value}
                  class={colourClass(value, values)}
                  d={slice(x, y, index / node.valence.length, (index + 1) / node.valence.length)}
                />
              ))}
              {node.valence.length < values.length && (
                <text x={x + radius + 3} y={y + 4}>
                  {node.valence.join(' ')}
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

/** The SVG path of a pie slice. `from` and `to` are fractions of a turn, clockwise from the top. */
function slice(x: number, y: number, from: number, to: number): string {
  if (to - from === 1)
    return `M${x - radius} ${y}a${radius} ${radius} 0 1 0 ${2 * radius} 0a${radius} ${radius} 0 1 0 ${-2 * radius} 0`;
  const edge = (fraction: number): string =>
    `${x + radius * Math.sin(2 * Math.PI * fraction)} ${y - radius * Math.cos(2 * Math.PI * fraction)}`;
  return `M${x} ${y}L${edge(from)}A${radius} ${radius} 0 ${to - from > 0.5 ? 1 : 0} 1 ${edge(to)}Z`;
}
