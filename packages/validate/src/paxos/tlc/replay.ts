// Runs TLC on ObservedPaxosReplay.

import { join } from 'node:path';
import { InputError, outcomeReader, SynodError } from '@synod/tla';
import { readText } from '@synod/tla/node/internal';
import { findTlc } from '@synod/tlc';
import { tlcRunner, writeFiles } from '@synod/tlc/internal';
import type { Cut } from '@synod/trace-validation/internal';
import { jvmOptions, toBatches, tupleText, withTimeout } from '@synod/trace-validation/node/internal';
import { remainingSeconds, type ValidationContext } from '../../context.js';
import { asInputError } from '../../run/run-stream.js';

/** An element of `Runs`. */
export interface Replay {
  readonly text: string;
  readonly lines: number;
}

const modules = ['ObservedPaxosReplay.tla', 'ObservedPaxosMembers.tla', 'ObservedPaxosRules.tla'];

const cfg = 'INIT Init NEXT Next VIEW Position CHECK_DEADLOCK FALSE\n';

function rootModule(batch: readonly Replay[]): string {
  return `---- MODULE Runs ----
EXTENDS Integers
VARIABLES slots, floor, promisedAll, requested, configured, members, learned, run, cut, turns, blocked
Runs == ${tupleText(batch.map(({ text }) => text))}
INSTANCE ObservedPaxosReplay
====
`;
}

/** How many lines of each lane TLC takes. If TLC fails or times out, the replays that it has finished keep their results. */
export async function replayWithTlc(
  replays: readonly Replay[],
  { host, search, progress }: ValidationContext,
): Promise<ReadonlyMap<Replay, Cut | InputError>> {
  const results = new Map<Replay, Cut | InputError>();
  if (replays.length === 0) return results;
  const tlc = tlcRunner(await findTlc({ log: progress }));
  const { specs } = await host.openProject();
  const files = new Map([['Runs.cfg', cfg]]);
  for (const name of modules) files.set(name, await readText(join(specs, name)));
  const run = async (batch: readonly Replay[], cwd: string, signal: AbortSignal): Promise<void> => {
    await writeFiles(cwd, files.set('Runs.tla', rootModule(batch)));
    const reader = outcomeReader(progress);
    const onLine = (line: string): void => {
      const [index, ...cut] = /^"<<[\d, <>]+>>"$/.test(line) ? (line.match(/\d+/g) ?? []).map(Number) : [];
      if (index === undefined) reader.line(line);
      else results.set(batch[index - 1] as Replay, cut);
    };
    const exitCode = await tlc.run({
      java: jvmOptions,
      arguments: ['-tool', '-fp', '0', 'Runs'],
      cwd,
      onLine,
      signal,
    });
    if (signal.aborted) throw new SynodError('interrupted', 'TLC was interrupted');
    if (batch.every((replay) => results.has(replay))) return;
    reader.end();
    const details = [tlc.exitMeaning(exitCode), ...reader.outcome().errors]
      .join(': ')
      .replaceAll(/\s+/g, ' ');
    throw new InputError('tlc-failed', `TLC did not finish the run (${details.slice(0, 600)})`);
  };
  await tlc.withScratch(async (dir, interrupted) => {
    for (const batch of toBatches(replays, ({ lines }) => lines)) {
      const timeout = remainingSeconds(search.expired);
      const error = await withTimeout({ timeout }, interrupted, (signal) => run(batch, dir, signal)).catch(
        asInputError,
      );
      for (const replay of batch) if (error && !results.has(replay)) results.set(replay, error);
    }
  });
  return results;
}
