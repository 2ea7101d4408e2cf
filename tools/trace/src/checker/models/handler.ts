import { type Check, Checklist, type Conclusion, settle } from '@synod/checklist/internal';
import type { ShardReport } from '@synod/validate';
import type { Shard } from '@synod/validate/internal';
import { filesOfShard } from '@synod/validate/internal';
import { type ChildEnd, holdSignals, lastOutput, runChild } from '../../supervise.js';
import { withLeftOut } from '../../terminal/left-out.js';
import { batchScript } from '../../terminal/supervisor.js';
import { type ExploreFlags, toOptions } from '../explore/flags.js';
import { selectEngine } from '../explore/tlc/select.js';
import type { ValidateOptions } from '../validate/options.js';
import type { Batch } from './batch.js';
import { type Fates, withUsed } from './fates.js';
import { filesOf, type Job } from './job.js';
import type { Plan } from './plan.js';
import { printResult, rowPrinter } from './report.js';
import { type JobResult, type Row, undecidedRow } from './row.js';

/** Runs `synod check` for several models, or for one with a directive. */
export async function checkModelsCommand(
  plan: Plan,
  flags: ExploreFlags,
  traceFlags: ValidateOptions,
): Promise<Conclusion> {
  // A wrong option is one error, and not one in every row.
  toOptions(flags);
  await selectEngine(flags);
  const { jobs, shard: ofFiles } = selectShard(plan, traceFlags.shard);
  let shard = ofFiles;
  let fates: Fates = plan;
  const printRow = rowPrinter(jobs, flags);
  const pending = [...jobs];
  const rows: Row[] = [];
  let startedAt = performance.now();
  const finishJob = ({ rows: found, shard: part, filesRead = [] }: JobResult): void => {
    fates = withUsed(fates, filesRead);
    const job = pending.shift();
    startedAt = performance.now();
    for (const row of found) {
      const name = job?.type === 'model' ? job.name : undefined;
      rows.push(name === undefined ? row : { ...row, test: { ...row.test, name } });
      printRow(rows.at(-1) as Row);
    }
    if (shard && part)
      shard = { ...shard, selected: shard.selected + part.selected, total: shard.total + part.total };
  };
  let isInterrupted = false;
  // A signal between two processes must not lose the rows so far.
  const release = holdSignals(() => (isInterrupted = true));
  while (pending.length > 0 && !isInterrupted) {
    const end = await runChild({
      argv: [batchScript, ...process.argv.slice(2)],
      input: JSON.stringify({ jobs: pending, flags: { ...flags, leftOut: [] }, traceFlags } satisfies Batch),
      subject: () => pending.flatMap(filesOf)[0],
      onResult: (value) => finishJob(value as JobResult),
    });
    isInterrupted ||= end.isInterrupted;
    const [job] = pending;
    if (job !== undefined && !isInterrupted && end.state.exitCode !== 0)
      finishJob({ rows: rowsForCrash(job, end, (performance.now() - startedAt) / 1000) });
  }
  for (const job of pending.splice(0)) finishJob({ rows: unfinishedRows(job, 'interrupted', {}) });
  const conclusion = settle(
    withLeftOut(concludeRows(rows, shard, isInterrupted), { ...flags, leftOut: fates.leftOut }),
    flags,
  );
  await printResult({ rows, plan: { ...plan, ...fates }, shard, conclusion }, flags).finally(release);
  return conclusion;
}

/** Only their own options say what a run is, so such traces divide themselves. */
const isWhole = (job: Job): boolean => job.type === 'traces' && job.hasOwnOptions;

function selectShard(
  { jobs, files: found }: Plan,
  shard: Shard | undefined,
): { readonly jobs: readonly Job[]; readonly shard?: ShardReport } {
  if (shard === undefined) return { jobs };
  const files = [...new Set(jobs.filter((job) => !isWhole(job)).flatMap(filesOf))];
  const namesInDirectory = new Map(found.map(({ file, name }) => [file, name]));
  const own = new Set(filesOfShard({ files, namesInDirectory }, shard));
  const isOwn = (file: string): boolean => own.has(file);
  return {
    jobs: jobs
      .map((job) =>
        job.type === 'traces' && !isWhole(job) ? { ...job, traces: job.traces.filter(isOwn) } : job,
      )
      .filter((job) => isWhole(job) || filesOf(job).some(isOwn)),
    shard: { ...shard, selected: own.size, total: files.length },
  };
}

function rowsForCrash(job: Job, end: ChildEnd, seconds: number): readonly Row[] {
  const outcome = end.isOutOfMemory ? 'out of memory' : 'the process ended without a result';
  const details = end.isOutOfMemory ? lastOutput(end)?.stdout : end.state.crashLog;
  return unfinishedRows(job, outcome, { error: `${outcome}\n${details ?? ''}`.trim(), seconds });
}

function unfinishedRows(job: Job, outcome: string, details: Partial<Row['test']>): readonly Row[] {
  return filesOf(job).map((name) =>
    undecidedRow(job.type === 'traces' ? {} : job.model, outcome, {
      ...details,
      name,
      place: { file: name },
    }),
  );
}

function concludeRows(
  rows: readonly Row[],
  shard: ShardReport | undefined,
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
    checklist.remark({ kind: 'search', name: 'the other files' }, 'other-shards');
  }
  return checklist.conclude({ isInterrupted });
}
