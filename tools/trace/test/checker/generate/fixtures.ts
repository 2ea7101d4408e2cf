import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { suiteScope, temporaryDir } from '@synod/testing';
import { type Run, root, synod } from '../../synod.js';

export const twoPhaseExport: string = join(root, 'examples/two-phase-commit/export');

/** A temporary directory in which commands run. It is removed after the test file. */
export interface GenerateFixture {
  readonly dir: string;
  readonly write: (name: string, content: string) => void;
  readonly files: (name: string) => readonly string[];
  readonly lines: (name: string) => readonly unknown[];
  readonly run: (...args: readonly string[]) => Promise<Run>;
}

export function createGenerateFixture(): GenerateFixture {
  const dir = temporaryDir(suiteScope());
  return {
    dir,
    write: (name, content) => writeFileSync(join(dir, name), content),
    files: (name) => readdirSync(join(dir, name)).toSorted(),
    lines: (name) =>
      readFileSync(join(dir, name), 'utf8')
        .trimEnd()
        .split('\n')
        .map((line): unknown => JSON.parse(line)),
    run: (...args) => synod(args, { cwd: dir }),
  };
}

/** Builds a TLC state graph dump (DOT) with states 0, 1, 2, … of one variable n. The first `initial` states are initial. */
export function dumpOf(states: number, initial: number, edges: readonly string[]): string {
  const nodes = Array.from({ length: states }, (_, n) =>
    n < initial ? `${n + 1} [label="n = ${n}",style = filled]` : `${n + 1} [label="n = ${n}"];`,
  );
  const header = [
    'strict digraph DiskGraph {',
    'nodesep=0.35;',
    'subgraph cluster_graph {',
    'color="white";',
  ];
  return [...header, ...nodes, ...edges, '{rank = same; 1;}', '}', '}', ''].join('\n');
}

/** Builds the DOT edge for a transition. Without `label`, the transition has no action name. */
export function edge(from: number, to: number, label?: string): string {
  const attributes = label === undefined ? '' : ` [label="${label}",color="black",fontcolor="black"]`;
  return `${from + 1} -> ${to + 1}${attributes};`;
}
