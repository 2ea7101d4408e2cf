import { Checklist, type Conclusion, settle } from '@synod/checklist/internal';
import { type LogProtocol, logScheduleText, replayLog, shrinkLog, simulateLog } from '@synod/simulator';
import { colours } from '../../../terminal/display.js';
import { readLogScheduleFile } from '../../schedule-file.js';
import { saveSchedule } from '../batch.js';
import { concludeRuns } from '../checklist.js';
import {
  clusterFrom,
  createRecordDir,
  parseFaults,
  rejectOptions,
  type SimulateOptions,
  selectSeeds,
} from '../options.js';
import { localPool, type RunPool, simulateSeeds, threadPool, workerCount } from '../seeds.js';
import { checkLogRun, emptyLogTally, type LogPlan, type LogTally, runLogBatch } from './batch.js';
import { type LogFailure, printLogReplay, printLogResult } from './report.js';

/** The options that apply only to single-decree Paxos, each with the reason why `--log` rejects it. */
const singleDecreeOptions = {
  learning: 'in a replicated log, the leader counts the votes',
  model: 'log runs are checked without a model',
  coverage: 'coverage requires a model, and log runs have none',
  minStates: 'it requires --coverage',
  mapping: 'log runs always compare every step with the specification',
} as const satisfies Partial<Record<keyof SimulateOptions, string>>;

/**
 * Runs `synod simulate --log`, which simulates a replicated log.
 *
 * @param protocol replaces the production protocol in tests, and forces a single thread
 */
export async function simulateLogCommand(
  options: SimulateOptions,
  protocol?: LogProtocol,
): Promise<Conclusion> {
  rejectSingleDecreeOptions(options);
  if (options.replay !== undefined) {
    const schedule = readLogScheduleFile(options.replay);
    return printLogReplay(schedule, replayLog(schedule, { protocol }), options);
  }
  const selected = selectSeeds(options);
  const { seeds } = selected;
  const plan: LogPlan = {
    isReplicatedLog: true,
    cluster: clusterFrom(options.nodes ?? 3, 'all'),
    faults: parseFaults(options.faults),
    record: createRecordDir(options.record),
  };
  const workers = protocol === undefined ? workerCount(options, seeds.to - seeds.from + 1) : 1;
  const openPool = async (): Promise<RunPool<LogTally>> =>
    workers === 1 ? localPool((batch) => runLogBatch(plan, batch, protocol)) : threadPool(plan, workers);
  const simulated = await simulateSeeds(selected, workers, openPool, emptyLogTally);
  const { failedSeed } = simulated.outcome;
  const failure =
    failedSeed === undefined ? undefined : shrinkAndSave(plan, failedSeed, options.save, protocol);
  const conclusion = settle(concludeRuns(new Checklist(), simulated), options);
  printLogResult({ ...simulated, plan, failure, conclusion }, options, colours(options.color));
  return conclusion;
}

function rejectSingleDecreeOptions(options: SimulateOptions): void {
  for (const [name, reason] of Object.entries(singleDecreeOptions)) {
    const value = options[name as keyof typeof singleDecreeOptions];
    if (value === undefined || value === false) continue;
    rejectOptions(`--${name === 'minStates' ? 'min-states' : name} cannot be used with --log: ${reason}`);
  }
}

/** Shrinks a failing run and saves its schedule. */
function shrinkAndSave(
  { cluster, faults }: LogPlan,
  seed: number,
  save: string | undefined,
  protocol: LogProtocol | undefined,
): LogFailure {
  const run = simulateLog(seed, { cluster, faults: new Set(faults), protocol });
  const { failure } = checkLogRun(run);
  if (failure === undefined) throw new Error(`the failure of seed ${seed} is not reproducible`);
  // A liveness failure (`progress`) can be detected only in the complete run, so it is not shrunk.
  const shrunk =
    failure === 'progress'
      ? { run, replays: 0 }
      : shrinkLog(run, (candidate) => checkLogRun(candidate).failure === failure, { protocol });
  const file = save ?? `simulate-${seed}.schedule.ndjson`;
  saveSchedule(logScheduleText({ ...shrunk.run.schedule, seed }), file);
  return { seed, failure, file, moves: run.schedule.moves.length, ...shrunk };
}
