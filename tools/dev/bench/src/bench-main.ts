#!/usr/bin/env node
import { writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, InputError } from '@synod/tla';
import { findTlc } from '@synod/tlc';
import { Command, CommanderError, InvalidArgumentError, Option } from 'commander';
import { corpusCommand } from './corpus/corpus-command.js';
import { logCommand } from './log/log-command.js';
import { inScratch, tell } from './log/print-report.js';
import { resultMarkdown, resultTable } from './output/bench-tables.js';
import { type Machine, machineText, thisMachine, writeInto } from './output/performance-page.js';
import { rowsOf } from './rows/all-rows.js';
import { alternate, type Group, groups, type RowResult, resultOf, type SideResult } from './rows/row.js';
import { servicesCommand } from './services/services-command.js';

interface Options {
  readonly only: readonly Group[];
  readonly runs: number;
  readonly large: boolean;
  readonly json?: string;
  readonly write: boolean;
}

const root = resolve(fileURLToPath(new URL('../../../..', import.meta.url)));

function count(text: string): number {
  if (!/^[1-9]\d{0,2}$/.test(text)) throw new InvalidArgumentError('it is a number from 1 to 999.');
  return Number(text);
}

function groupsIn(text: string): readonly Group[] {
  const names = text.split(',');
  const unknown = names.find((name) => !(groups as readonly string[]).includes(name));
  if (unknown !== undefined) throw new InvalidArgumentError(`there are ${groups.join(', ')}.`);
  return names as Group[];
}

const program = new Command('bench')
  .enablePositionalOptions()
  .description('Measures Synod as whole processes, beside TLC in the same run.')
  .addOption(
    new Option('--only <groups>', `of ${groups.join(', ')}`).argParser(groupsIn).default(groups, 'all'),
  )
  .addOption(new Option('--runs <n>', 'how often each side is run').argParser(count).default(3))
  .option('--no-large', 'without 4 ballots, of which TLC alone takes minutes')
  .option('--json <file>', 'also as JSON')
  .option('--write', 'put the table into docs/performance.md', false)
  .exitOverride()
  .action(async (options: Options) => {
    process.exitCode = await bench(options);
  })
  .addCommand(corpusCommand(root))
  .addCommand(logCommand(root))
  .addCommand(servicesCommand(root));

try {
  await program.parseAsync();
} catch (error) {
  if (error instanceof CommanderError) process.exitCode = error.exitCode === 0 ? 0 : 2;
  else {
    console.error(`bench: ${error instanceof InputError ? describe(error) : (error as Error).message}`);
    process.exitCode = 2;
  }
}

/** Exit code 1 if something that is wanted is not met. */
async function bench({ only, runs, large, json, write }: Options): Promise<number> {
  const tlc = await findTlc({ log: tell });
  const results = await inScratch(tmpdir(), async (scratch, signal) => {
    const measured: RowResult[] = [];
    for (const row of await rowsOf(only, { root, scratch, tlc }, large)) {
      const say = (side: string, run: number): void => tell(`${row.work}: ${side}, run ${run}`);
      const { runs: own, againstRuns } = await alternate(row, runs, say, signal);
      measured.push(resultOf(row, own, againstRuns));
    }
    return measured;
  });
  const machine = thisMachine();
  console.log(`${machineText(machine)}\n\n${resultTable(results)}`);
  if (json !== undefined) await writeFile(json, resultJson(machine, results));
  if (write) {
    const page = `${machineText(machine)}\n\n${resultMarkdown(results)}`;
    await writeInto(join(root, 'docs', 'performance.md'), page);
  }
  return results.some(({ met }) => met === false) ? 1 : 0;
}

/** Writes the measurements for programs: seconds, bytes, and the limits. */
function resultJson(machine: Machine, results: readonly RowResult[]): string {
  const rows = results.map(({ row, side, against, ratio, met }) => ({
    id: row.id,
    group: row.group,
    work: row.work,
    amount: row.amount,
    measured: sideJson(side),
    against: against && sideJson(against),
    ratio,
    wanted: row.wanted,
    met,
  }));
  return `${JSON.stringify({ format: 'synod-bench', version: 1, machine, rows }, undefined, 2)}\n`;
}

function sideJson({ name, seconds, peakBytes }: SideResult): object {
  return { name, seconds, peakBytes };
}
