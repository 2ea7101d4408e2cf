import { readdirSync, readFileSync } from 'node:fs';
import type { StateGraph } from '@synod/spec';
import type { ExportedGraph, GraphSource } from '../src/graph/exported-graph.js';
import { readGraph } from '../src/graph/read/any-format.js';
import { jsonText, ndjsonText } from '../src/graph/write.js';

const dir = new URL('../../tla/fixtures/', import.meta.url);

/** The fixture files that hold a graph or an error trace. */
export const fixtureNames: readonly string[] = readdirSync(dir).filter((name) =>
  /\.(?:dot|dump|json|out)$/.test(name),
);

/** Reads a TLC fixture as text. */
export function fixtureText(name: string): string {
  return readFileSync(new URL(name, dir), 'utf8');
}

/** Reads a graph from a string. */
export function read(text: string, overrides: Partial<GraphSource> = {}): Promise<ExportedGraph> {
  return readGraph({ chunks: [text], file: 'file', ...overrides });
}

/** Reads a fixture. Bad-tlchead.dot looks truncated, so it is read with the state counts that TLC reported. */
export function readFixture(name: string): Promise<ExportedGraph> {
  return read(fixtureText(name), name === 'Bad-tlchead.dot' ? { counts: { distinct: 5, generated: 6 } } : {});
}

/** A transition, with its states and label formatted as text. */
export interface StepText {
  readonly from: string;
  readonly label: string;
  readonly to: string;
}

/** Lists every transition, formatting its states with `text`. */
export function stepTexts(graph: StateGraph, text: (state: number) => string): StepText[] {
  return Array.from({ length: graph.size }, (_, from) => from).flatMap((from) => {
    const [start, end] = [graph.offsets.at(from), graph.offsets.at(from + 1)];
    const labels = graph.stepLabels.subarray(start, end);
    return Array.from(graph.targets.subarray(start, end), (to, index) => ({
      from: text(from),
      label: graph.labels.at(labels.at(index) ?? -1)?.key ?? '',
      to: text(to),
    }));
  });
}

export function ndjson(exported: ExportedGraph): string {
  return [...ndjsonText(exported)].join('');
}

export function json(exported: ExportedGraph): string {
  return [...jsonText(exported)].join('');
}

/** Wraps lines in TLC's DOT header and footer. `head` selects the header of TLC builds after 1.7. */
export function dotFile(lines: readonly string[], { head = false }: { head?: boolean } = {}): string {
  const style = head ? 'node [shape=box,style=rounded]\n' : '';
  return `strict digraph DiskGraph {\n${style}nodesep=0.35;\nsubgraph cluster_graph {\ncolor="white";\n${lines.join('\n')}\n}\n}\n`;
}

export function dotState(id: number, text: string, initial = false): string {
  return `${id} [label="${escaped(text)}"${initial ? ',style = filled]' : '];'}`;
}

export function dotStep(from: number, label: string, to: number): string {
  return `${from} -> ${to} [label="${escaped(label)}",color="black",fontcolor="black"];`;
}

function escaped(text: string): string {
  return text.replaceAll('\\', '\\\\').replaceAll('"', '\\"').replaceAll('\n', '\\n');
}
