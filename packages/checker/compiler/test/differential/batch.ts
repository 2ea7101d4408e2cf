import { isTuple, key, parseValue, readDotValues } from '@synod/tla';
import type { Tlc } from '../../../tlc/src/index.js';
import { endingOf, type Line } from './batch-outcome.js';
import { type Specification, variableNames } from './generate/specification.js';
import { batchModel } from './modules.js';
import { tlcError } from './result.js';
import { filesOf, tlcRun } from './tlc/tlc.js';
import { type Behaviour, type Edge, formatCounts, type Verdict } from './verdict.js';

/**
 * TLC's verdicts on specifications that share a SYMMETRY or have none. This takes one TLC run, plus one for each
 * specification that stops TLC with an error.
 */
export async function runTlcOnBatch(
  tlc: Tlc,
  specifications: readonly Specification[],
): Promise<ReadonlyMap<number, Verdict>> {
  const verdicts = new Map<number, Verdict>();
  let remaining = specifications;
  while (remaining.length > 0) {
    const options = ['-deadlock', '-dump', 'dot,actionlabels', 'graph'];
    const run = await tlcRun(tlc, 'Batch', filesOf(batchModel(remaining)), options);
    if (run.outcome.success)
      return new Map([...verdicts, ...(await behavioursIn(run.printed, run.graph, remaining))]);
    const number = culprit(run.printed);
    if (!remaining.some((spec) => spec.number === number))
      throw new Error(`TLC stopped in an unknown specification:\n${run.text.slice(-3000)}`);
    verdicts.set(number, tlcError(run.outcome.errors.join('\n')) as Verdict);
    remaining = remaining.filter((spec) => spec.number !== number);
  }
  return verdicts;
}

/** The specification that stopped TLC: the last one whose initial states or successors it started to generate. */
function culprit(printed: readonly string[]): number {
  const last = printed.findLast((line) => line.startsWith('<<"B", '));
  return Number(/\d+/u.exec(last ?? '')?.[0] ?? Number.NaN);
}

async function behavioursIn(
  printed: readonly string[],
  graph: string,
  specifications: readonly Specification[],
): Promise<ReadonlyMap<number, Behaviour>> {
  const lines = new Map<number, Line[]>();
  for (const text of printed) {
    if (text.startsWith('<<"B"')) continue;
    const value = parseValue(text);
    if (!isTuple(value)) throw new Error(`TLC printed ${text}`);
    const [kind, number, ...values] = value;
    const specLines = lines.get(number as number) ?? [];
    specLines.push({ kind: kind as Line['kind'], values });
    lines.set(number as number, specLines);
  }
  const parts = await partsOf(graph);
  return new Map(
    specifications.map((spec) => [
      spec.number,
      behaviourOf(spec, lines.get(spec.number) ?? [], parts.get(spec.number) ?? empty),
    ]),
  );
}

/** One specification's part of the state graph that TLC dumps. */
interface Part {
  /** The distinct states, in the order in which TLC found them. */
  readonly distinctStates: readonly string[];
  readonly edges: readonly Edge[];
  /** For each distinct state, the number of states on a shortest path to it. */
  readonly levels: ReadonlyMap<string, number>;
}

const empty: Part = { distinctStates: [], edges: [], levels: new Map() };

function behaviourOf(specification: Specification, lines: readonly Line[], part: Part): Behaviour {
  const texts = (kind: Line['kind'], length: number): readonly string[] =>
    lines.flatMap((line) => (line.kind === kind ? [key(line.values.slice(0, length))] : [])).toSorted();
  const [initial, steps] = [texts('I', 1), texts('T', 5)];
  const depth = Math.max(1, ...part.levels.values());
  const counts = formatCounts(initial.length + steps.length, part.distinctStates.length, depth);
  const ending = endingOf(specification, lines, part);
  return {
    initial,
    steps,
    states: [...new Set(texts('S', 3))],
    distinctStates: part.distinctStates.toSorted(),
    edges: part.edges,
    ending: ending === 'complete' ? `complete, ${counts}` : ending,
    counts,
  };
}

async function partsOf(graph: string): Promise<ReadonlyMap<number, Part>> {
  const nodes = new Map<number, { readonly id: number; readonly text: string }>();
  const levels = new Map<number, number>();
  // If the constraints exclude every state, there is no graph.
  if (!graph.includes('label=')) return new Map();
  const edges: { readonly from: number; readonly to: number; readonly action: string }[] = [];
  await readDotValues(
    [graph],
    {
      node(node, values, initial) {
        nodes.set(node, { id: values[3] as number, text: key(values.slice(0, 3)) });
        if (initial) levels.set(node, 1);
      },
      edge(from, to, label) {
        edges.push({ from, to, action: label ?? '' });
      },
    },
    { variables: [...variableNames, 'id'] },
  );
  // The edges of a state are consecutive, and precede those of its successors.
  for (const { from, to } of edges) {
    if (!levels.has(to)) levels.set(to, (levels.get(from) ?? Number.NaN) + 1);
  }
  return new Map(
    [...new Set([...nodes.values()].map(({ id }) => id))].map((id) => {
      const specNodes = [...nodes].filter(([, node]) => node.id === id);
      const text = (node: number): string => nodes.get(node)?.text ?? '';
      return [
        id,
        {
          distinctStates: specNodes.map(([, node]) => node.text),
          edges: edges
            .filter(({ from }) => nodes.get(from)?.id === id)
            .map(({ from, to, action }) => ({ endpoints: `${text(from)} ${text(to)}`, action })),
          levels: new Map(specNodes.map(([node]) => [text(node), levels.get(node) ?? Number.NaN])),
        },
      ];
    }),
  );
}
