import { setMaxListeners } from 'node:events';
import { mkdtemp, rm, statfs, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { InputError } from '@synod/tla';
import { untilInterrupted } from '@synod/tlc';
import { markdownTable, plainTable } from '../output/bench-tables.js';
import { type Marks, machineText, thisMachine, writeInto } from '../output/performance-page.js';
import type { LogRow } from './log-table.js';
import type { LogRuns } from './run-log.js';

export const tell = (text: string): void => console.error(text);

/** Linux's number for a file system in memory. */
const tmpfs = 0x01021994;

/** Measures in a new folder, and removes it. The signal ends everything when somebody interrupts. */
export async function inFolder<T>(
  parent: string,
  measure: (folder: string, signal: AbortSignal) => Promise<T>,
): Promise<T> {
  const { type } = await statfs(parent);
  if (type === tmpfs)
    throw new InputError(
      'folder',
      `${parent} is in memory, where nothing is durable: name one on a disk with --folder`,
    );
  return inScratch(parent, measure);
}

/** The same where nothing need be durable. */
export async function inScratch<T>(
  parent: string,
  measure: (folder: string, signal: AbortSignal) => Promise<T>,
): Promise<T> {
  const folder = await mkdtemp(join(parent, 'synod-bench-'));
  try {
    return await untilInterrupted((signal) => {
      // Each server and each load that it ends listens to it.
      setMaxListeners(0, signal);
      return measure(folder, signal);
    });
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}

/** Everything that was measured, and what to say of it. */
export interface Measurement {
  readonly heads: readonly string[];
  readonly rows: readonly LogRow[];
  /** The sentences below the table. */
  readonly text: string;
  readonly results: readonly LogRuns[];
  /** Further figures for programs. */
  readonly more?: object;
}

export interface Destination {
  readonly json: string | undefined;
  /** Whether the table goes into docs/performance.md, between these marks. */
  readonly write: boolean;
  readonly root: string;
  readonly marks: Marks;
}

/** Prints a measurement, and writes it where it is wanted. */
export async function report(
  { heads, rows, text, results, more }: Measurement,
  { json, write, root, marks }: Destination,
): Promise<void> {
  const machine = thisMachine();
  const cells = rows.map((row) => row.cells);
  console.log(`${machineText(machine)}\n\n${plainTable(heads, cells)}\n\n${text}`);
  if (json !== undefined) {
    const runs = results.map(({ name, loads, outages }) => ({
      name,
      loads: Object.fromEntries(loads),
      outages,
    }));
    const all = { format: 'synod-bench-log', version: 1, machine, runs, ...more };
    await writeFile(json, `${JSON.stringify(all, undefined, 2)}\n`);
  }
  if (write) {
    const page = `${machineText(machine)}\n\n${markdownTable(heads, cells)}\n\n${text}`;
    await writeInto(join(root, 'docs', 'performance.md'), page, marks);
  }
}
