import { InputError } from '@synod/tla';

/** The size of an exported state graph: the numbers of nodes and edges in `steps.dot`, and of lines in `states.txt`. */
export interface ExportCounts {
  nodes: number;
  edges: number;
  states: number;
}

const quote = '"'.charCodeAt(0);
const minus = '-'.charCodeAt(0);
const edgeMarker = Buffer.from(' -> ');
const labelMarker = Buffer.from(' [label="');

/** Counts the nodes and edges in the lines of TLC's DOT output, and checks that every edge has a label in `labels`. */
export function dotCounter(
  labels: Iterable<string>,
  counts: Pick<ExportCounts, 'nodes' | 'edges'>,
): (line: Buffer) => void {
  const known = new Set(labels);
  return (line) => {
    const first = line[0] ?? 0;
    if (first !== minus && !(first >= 48 && first <= 57)) return;
    const label = line.indexOf(labelMarker);
    // Look for the arrow only before the label, which may contain one as text.
    const isEdge = line.subarray(0, label < 0 ? undefined : label).includes(edgeMarker);
    if (!isEdge) {
      counts.nodes++;
      return;
    }
    counts.edges++;
    const from = label + labelMarker.length;
    const name = label < 0 ? '' : line.toString('utf8', from, line.indexOf(quote, from));
    if (known.has(name)) return;
    throw new InputError(
      'unknown-label',
      `TLC labelled a transition "${name}", which is not a label of this export: please report this, with your TLC version`,
    );
  };
}

const stateMarker = Buffer.from('<<"S", ');

/** Counts the state lines that the generated wrapper module makes TLC print. */
export function stateCounter(counts: Pick<ExportCounts, 'states'>): (line: Buffer) => void {
  return (line) => {
    if (!line.subarray(0, stateMarker.length).equals(stateMarker)) {
      const start = line.toString('utf8', 0, 60);
      const message = `the specification prints its own output ("${start}"), which cannot be distinguished from states: remove the Print or PrintT call`;
      throw new InputError('foreign-output', message);
    }
    counts.states++;
  };
}
