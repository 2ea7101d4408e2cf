import { type Check, Checklist, type Conclusion } from '@synod/checklist/internal';
import type { Shard } from '@synod/validate';
import { type ChildEnd, holdSignals, lastOutput, runChild } from '../../supervise.js';
import { batchScript } from '../../terminal/supervisor.js';
import { type ExploreFlags, toOptions } from '../explore/flags.js';
import { selectEngine } from '../explore/tlc/select.js';
import type { Batch } from './batch.js';
import { filesOf, type Job, type Plan, planChecks } from './plan.js';
import { printResult, rowPrinter } from './report.js';
import { type Row, undecidedRow } from './row.js';

/** Runs `synod check` for several models, or for one with a directive. */
export async function checkModelsCommand(
  operands: readonly string[],
  { shard, ...flags }: ExploreFlags & { readonly shard?: Shard },
): Promise<Conclusion> {
  // A wrong option is one error, and not one in every row.
  toOptions(flags);
  await selectEngine(flags);
  const plan = await planChecks(operands, flags, shard);
  const printRow = rowPrinter(plan, flags);
  const pending = [...plan.jobs];
  const rows: Row[] = [];
  let startedAt = performance.now();
  const finishJob = (found: readonly Row[]): void => {
    pending.shift();
    startedAt = performance.now();
    for (const row of found) printRow(row);
    rows.push(...found);
  };
  let isInterrupted = false;
  // A signal between two processes must not lose the rows so far.
  const release = holdSignals(() => (isInterrupted = true));
  while (pending.length > 0 && !isInterrupted) {
    const end = await runChild({
      argv: [batchScript, ...process.argv.slice(2)],
      input: JSON.stringify({ jobs: pending, flags } satisfies Batch),
      subject: () => pending.flatMap(filesOf)[0],
      onResult: (value) => finishJob(value as readonly Row[]),
    });
    isInterrupted ||= end.isInterrupted;
    const [job] = pending;
    if (job !== undefined && !isInterrupted && end.state.exitCode !== 0)
      finishJob(rowsOfDeath(job, end, (performance.now() - startedAt) / 1000));
  }
  for (const job of pending.splice(0)) finishJob(unfinishedRows(job, 'interrupted', {}));
  const conclusion = concludeRows(rows, plan, flags, isInterrupted);
  await printResult({ rows, plan, conclusion }, flags).finally(release);
  return conclusion;
}

function rowsOfDeath(job: Job, end: ChildEnd, seconds: number): readonly Row[] {
  const outcome = end.isOutOfMemory ? 'out of memory' : 'the process ended without a result';
  const details = end.isOutOfMemory ? lastOutput(end)?.stdout : end.state.crashLog;
  return unfinishedRows(job, outcome, { error: `${outcome}\n${details ?? ''}`.trim(), seconds });
}

function unfinishedRows(job: Job, outcome: string, details: Partial<Row['test']>): readonly Row[] {
  if ('test' in job) return [job];
  return filesOf(job).map((name) =>
    undecidedRow('cfg' in job ? job : {}, outcome, { ...details, name, place: { file: name } }),
  );
}

function concludeRows(
  rows: readonly Row[],
  { shard }: Plan,
  { deny }: ExploreFlags,
  isInterrupted: boolean,
): Conclusion {
  const checklist = new Checklist();
  for (const { conclusion, test } of rows) {
    const qualify = <C extends Check>(check: C): C => ({ ...check, name: `${check.name} in ${test.name}` });
    const { violated, unchecked } = conclusion;
    checklist.include(
      { ...conclusion, violated: violated.map(qualify), unchecked: unchecked.map(qualify) },
      test.name,
    );
  }
  if (shard !== undefined && shard.selected < shard.total) {
    const others = { kind: 'search', name: 'the other files' } as const;
    checklist.add(others);
    checklist.waive(others, 'other-shards');
  }
  return checklist.conclude({ isInterrupted, deny });
}
