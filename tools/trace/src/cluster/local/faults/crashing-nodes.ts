import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { readLedger } from '@synod/roles/internal';
import { ledgerFile } from '@synod/runtime/internal';
import type { NodeCommandOptions } from '../../node/command.js';
import type { LocalCluster } from '../nodes.js';
import type { Child } from '../processes.js';
import { pickRandom, type Random } from './random.js';
import type { Findings } from './report.js';
import { superviseProcesses } from './supervisor.js';

type CrashPoint = NonNullable<NodeCommandOptions['dieAfter']>;

/** Nodes that are repeatedly killed and restarted. */
export interface CrashingNodes {
  /** The number of kills at each crash point. `any` counts the kills at arbitrary times. */
  readonly kills: Readonly<Record<CrashPoint['moment'] | 'any', number>>;
  readonly restarts: number;
  /** Starts a round, which resets the kill budget. */
  readonly startRound: () => void;
  /**
   * Makes sure that a node is killed in this round. Usually waits for `responses` (the round's client requests), so
   * that a node can reach its crash point. If no node has been killed by then, sends SIGKILL to a random one.
   */
  readonly killOne: (responses: Promise<unknown>) => Promise<void>;
  /** Resolves when all nodes are up. */
  readonly allUp: () => Promise<void>;
  /** Milliseconds since the last kill, restart or start of a round. */
  readonly stableForMs: () => number;
  readonly stop: () => Promise<void>;
  /** The last error output of nodes that exited unexpectedly. */
  readonly failures: readonly string[];
}

/** Once this many nodes have been killed in a round, restarted nodes get no crash point. */
const maxKillsPerRound = 2;

/** Roughly how often a node passes each crash point (WAL sync, trace write, message send) in one round. */
const crashPointHits = { ledger: 2, trace: 3, send: 10 } as const;

export interface CrashingNodesOptions {
  readonly cluster: LocalCluster;
  /** The parent of the nodes' data directories. */
  readonly folder: string;
  readonly random: Random;
  /** Receives a failure for each record that disappears from a write-ahead log (WAL). */
  readonly findings: Pick<Findings, 'failures'>;
}

function startQuietly(cluster: LocalCluster, id: string, dieAfter?: CrashPoint): Child {
  return cluster.start(id, { logLevel: 'silent', ...(dieAfter && { dieAfter }) });
}

/** Starts the nodes, most of them with a random crash point, and restarts each node that is killed. */
export async function startCrashingNodes(options: CrashingNodesOptions): Promise<CrashingNodes> {
  const { cluster, folder, random, findings } = options;
  const kills = { ledger: 0, trace: 0, send: 0, any: 0 };
  const failures: string[] = [];
  const checkWal = createWalChecker(folder, findings.failures);
  /** The running nodes, with their crash points. */
  const up = new Map<string, CrashPoint | undefined>();
  const killedExternally = new Set<string>();
  const { notifyChange, nextChange, stableForMs } = createChangeNotifier();
  const stopping = new AbortController();
  const isStopping = (): boolean => stopping.signal.aborted;
  let [killsInRound, restarts] = [0, 0];
  const processes = superviseProcesses<CrashPoint>((id, crashPoint) => startQuietly(cluster, id, crashPoint));
  const startNode = async (id: string): Promise<void> => {
    const crashPoint =
      killsInRound < maxKillsPerRound && random() >= 0.25 ? randomCrashPoint(random) : undefined;
    const ready = processes.start(id, crashPoint);
    void restartOnExit(id, crashPoint?.moment ?? 'any');
    await ready;
    up.set(id, crashPoint);
    notifyChange();
  };
  const restartOnExit = async (id: string, location: keyof typeof kills): Promise<void> => {
    const { code, signal, lastWords: stderr } = await processes.untilEnded(id);
    up.delete(id);
    if (isStopping()) return;
    if (signal !== 'SIGKILL') {
      failures.push(`${id} exited with ${signal ?? `exit code ${code}`}: ${stderr}`);
      return notifyChange();
    }
    kills[killedExternally.delete(id) ? 'any' : location] += 1;
    killsInRound += 1;
    checkWal(id);
    notifyChange();
    await delay(random() * 150);
    if (isStopping()) return;
    restarts += 1;
    // A failed start is reported when the process exits.
    await startNode(id).catch(() => {});
  };
  await Promise.all(cluster.ids.map(startNode));
  return {
    kills,
    failures,
    get restarts() {
      return restarts;
    },
    startRound() {
      killsInRound = 0;
      notifyChange();
    },
    async killOne(responses) {
      const randomDelay = delay(random() * 300);
      const target = pickRandom(random, cluster.ids as [string, ...string[]]);
      await (random() < 0.75 && [...up.values()].some(Boolean) ? responses : randomDelay);
      if (killsInRound > 0 || !up.has(target)) return;
      killedExternally.add(target);
      processes.signal(target, 'SIGKILL');
      await nextChange();
    },
    async allUp() {
      while (failures.length === 0 && up.size < cluster.ids.length) await nextChange();
    },
    stableForMs,
    async stop() {
      stopping.abort();
      await processes.stop();
    },
  };
}

function randomCrashPoint(random: Random): CrashPoint {
  const location = pickRandom(random, ['ledger', 'trace', 'send'] as const);
  return { moment: location, times: 1 + Math.floor(random() * crashPointHits[location]) };
}

/** Lets callers wait for the next change, and tracks the time since the last one. */
function createChangeNotifier(): Pick<CrashingNodes, 'stableForMs'> & {
  readonly notifyChange: () => void;
  readonly nextChange: () => Promise<void>;
} {
  const waiting: (() => void)[] = [];
  let changedAt = performance.now();
  return {
    notifyChange() {
      changedAt = performance.now();
      for (const resume of waiting.splice(0)) resume();
    },
    nextChange: () => new Promise((resolve) => waiting.push(resolve)),
    stableForMs: () => performance.now() - changedAt,
  };
}

/** Returns a function that checks a node's WAL after a kill: its promises, votes and ballots must never regress. */
export function createWalChecker(dir: string, failures: string[]): (id: string) => void {
  const previousBallots = new Map<string, ReadonlyMap<string, number>>();
  return (id) => {
    const file = join(dir, id, ledgerFile);
    const { entries, rest, reason } = readLedger(readFileSync(file));
    if (rest === 'damaged') failures.push(`${file} is corrupt: ${reason ?? ''}`);
    const ballots = new Map<string, number>();
    for (const { instance = '', record } of entries) {
      const name = `${record.type} for ${instance}`;
      ballots.set(name, Math.max(ballots.get(name) ?? -1, record.bal));
    }
    for (const [name, bal] of previousBallots.get(id) ?? []) {
      const recovered = ballots.get(name) ?? -1;
      if (recovered < bal) failures.push(`${id}: ${name} regressed from ballot ${bal} to ${recovered}`);
    }
    previousBallots.set(id, ballots);
  };
}
