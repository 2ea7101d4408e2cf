import { type LogProtocol, logScheduleText, replayLog, shrinkLog, simulateLog } from '@synod/simulator';
import { colours } from '../../../terminal/display.js';
import { readLogScheduleFile } from '../../schedule-file.js';
import { saveSchedule } from '../batch.js';
import {
  clusterFrom,
  readFaults,
  readSeeds,
  recordFolder,
  refuse,
  type SimulateOptions,
} from '../options.js';
import { localPool, type RunPool, simulateSeeds, threadPool, workersFor } from '../seeds.js';
import { judgeLog, type LogPlan, type LogTally, noLogs, runLogBatch } from './batch.js';
import { type LogFailure, printLogReplay, printLogs } from './report.js';

/** Options that are about Paxos for single values, and why the log has no use for them. */
const others = {
  learning: 'the leader counts the votes of a log',
  model: 'runs of a log are checked without a model',
  coverage: 'it counts in the graph of a model, and a log has none',
  minStates: 'it is about what --coverage counts',
  mapping: 'every step of a log is compared with the specification anyway',
} as const satisfies Partial<Record<keyof SimulateOptions, string>>;

/**
 * `synod simulate --log`: the same for clusters that keep a log.
 *
 * @param protocol for tests: another one, in this thread only
 * @returns the exit code: 1 if a run fails, 2 if it was stopped before all were made, else 0
 */
export async function simulateLogCommand(
  options: SimulateOptions,
  protocol?: LogProtocol,
): Promise<0 | 1 | 2> {
  refuseOthers(options);
  if (options.replay !== undefined) {
    const schedule = readLogScheduleFile(options.replay);
    return printLogReplay(schedule, replayLog(schedule, { protocol }), options);
  }
  const seeds = readSeeds(options.seeds);
  const plan: LogPlan = {
    keepsLog: true,
    cluster: clusterFrom(options.nodes ?? 3, 'all'),
    faults: readFaults(options.faults),
    record: recordFolder(options.record),
  };
  const workers = protocol === undefined ? workersFor(options, seeds.to - seeds.from + 1) : 1;
  const openPool = async (): Promise<RunPool<LogTally>> =>
    workers === 1 ? localPool((some) => runLogBatch(plan, some, protocol)) : threadPool(plan, workers);
  const simulated = await simulateSeeds(seeds, workers, openPool, noLogs);
  const { failed } = simulated.outcome;
  const failure = failed === undefined ? undefined : shortened(plan, failed, options.save, protocol);
  return printLogs({ ...simulated, plan, failure }, options, colours(options.color));
}

function refuseOthers(options: SimulateOptions): void {
  for (const [name, why] of Object.entries(others)) {
    const given = options[name as keyof typeof others];
    if (given === undefined || given === false) continue;
    refuse(`--${name === 'minStates' ? 'min-states' : name} is not for --log: ${why}`);
  }
}

/** Makes a failing run short, and saves its schedule. */
function shortened(
  { cluster, faults }: LogPlan,
  seed: number,
  save: string | undefined,
  protocol: LogProtocol | undefined,
): LogFailure {
  const run = simulateLog(seed, { cluster, faults: new Set(faults), protocol });
  const { failure } = judgeLog(run);
  if (failure === undefined) throw new Error(`seed ${seed} failed, and does not fail again`);
  // Only the whole run shows that somebody does not get on.
  const shrunk =
    failure === 'progress'
      ? { run, replays: 0 }
      : shrinkLog(run, (candidate) => judgeLog(candidate).failure === failure, { protocol });
  const file = save ?? `simulate-${seed}.schedule.ndjson`;
  saveSchedule(logScheduleText({ ...shrunk.run.schedule, seed }), file);
  return { seed, failure, file, moves: run.schedule.moves.length, ...shrunk };
}
