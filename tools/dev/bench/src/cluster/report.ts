import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { currentMachine, machineText } from '../output/machine.js';
import { type Markers, replaceTable } from '../output/performance-page.js';
import { markdownTable, type ResultRow, tableWithGoals } from '../output/tables.js';
import type { TargetResults } from './measure-targets.js';

/** The results of a cluster benchmark. */
export interface ClusterReport {
  readonly headings: readonly string[];
  readonly rows: readonly ResultRow[];
  /** The text below the table in the terminal. */
  readonly text: string;
  /** The text below the table in tools/dev/bench/results.md. Unlike `text`, it omits the performance goals. */
  readonly markdown: string;
  readonly results: readonly TargetResults[];
  /** Extra fields for the JSON output. */
  readonly extraJson?: object;
}

export interface Destination {
  readonly json: string | undefined;
  /** Whether to write the table to tools/dev/bench/results.md, between the markers. */
  readonly write: boolean;
  readonly root: string;
  readonly markers: Markers;
}

/** Prints a report, and writes it to the requested files. */
export async function writeReport(
  { headings, rows, text, markdown, results, extraJson }: ClusterReport,
  { json, write, root, markers }: Destination,
): Promise<void> {
  const machine = currentMachine();
  console.log(`${machineText(machine)}\n\n${tableWithGoals(headings, rows)}\n\n${text}`);
  if (json !== undefined) {
    const runs = results.map(({ name, loads, outageSeconds }) => ({
      name,
      loads: Object.fromEntries(loads),
      outageSeconds,
    }));
    const all = { format: 'synod-bench-log', version: 2, machine, runs, ...extraJson };
    await writeFile(json, `${JSON.stringify(all, undefined, 2)}\n`);
  }
  if (write) {
    const cells = rows.map((row) => row.cells);
    const page = `${machineText(machine)}\n\n${markdownTable(headings, cells)}\n\n${markdown}`;
    await replaceTable(join(root, 'tools/dev/bench/results.md'), page, markers);
  }
}
