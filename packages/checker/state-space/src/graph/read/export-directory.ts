import { join } from 'node:path';
import { type Chunks, parseValue } from '@synod/tla';
import { readExportFile } from '@synod/tla/node';
import { readManifest } from '@synod/tla/node/internal';
import type { Signature } from '../../operators/table.js';
import type { ParsedLabel } from '../exported-graph.js';

/** The content of a TLC export directory: its manifest data, and its decompressed graph and state files. */
export interface TlcExportSource {
  /** The name of the module. */
  readonly module: string;
  readonly variables: readonly string[];
  /** The action and arguments of each label in the graph. */
  readonly labels: ReadonlyMap<string, ParsedLabel>;
  /** The operators, in the order of their values on each line of `states`. */
  readonly operators: readonly Signature[];
  readonly counts: { readonly distinct: number; readonly generated: number };
  /** The graph, as `-dump dot,actionlabels` writes it. */
  readonly steps: { readonly chunks: Chunks; readonly file: string };
  /** One line per state: `<<"S", <<variables>>, operators…>>`. */
  readonly states: { readonly chunks: Chunks; readonly file: string };
}

/** Opens the files of an export directory, with the metadata from its manifest. */
export async function openExportDirectory(dir: string): Promise<TlcExportSource> {
  const manifest = await readManifest(dir);
  const { module, variables, operators, counts } = manifest;
  const file = join(dir, 'manifest.json');
  const labels = manifest.labels.map(({ label, action, parameters }) => {
    const values = parameters.map((text) => parseValue(text, { file }));
    return [label, { action, parameters: values }] as const;
  });
  const openFile = (name: 'steps.dot' | 'states.txt'): TlcExportSource['steps'] => ({
    chunks: readExportFile(dir, manifest, name),
    file: join(dir, `${name}.gz`),
  });
  return {
    module,
    variables,
    operators,
    counts: { distinct: counts.distinct, generated: counts.generated },
    labels: new Map(labels),
    steps: openFile('steps.dot'),
    states: openFile('states.txt'),
  };
}
