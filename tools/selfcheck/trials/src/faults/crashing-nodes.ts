import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { readLedger } from '@synod/roles';
import { ledgerFile } from '@synod/runtime';
import type { DieAfter, TrialHost, ValueNodes } from '../host.js';
import { superviseProcesses } from '../processes.js';
import { pickRandom, type Random } from '../random.js';
import type { Findings } from '../report.js';

/** Nodes that are repeatedly killed and restarted. */
export interface CrashingNodes {
  readonly kills: Readonly<Record<DieAfter['moment'] | 'any', number>>;
  readonly restarts: number;
  /** Starts a round, which resets the budget of kills. */
  readonly startRound: () => void;
  /**
   * Makes sure that a node is killed in this round. Nodes with a crash point get until the proposals are answered to
   * reach it. If none does, and in some rounds regardless, a node is killed from outside.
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

/** Roughly how often a node passes each crash point in one round. */
const crashPointHits = { ledger: 2, trace: 3, send: 10 } as const;

export interface CrashingOptions {
  readonly host: TrialHost;
  readonly cluster: ValueNodes;
  /** The parent of the nodes' data directories. */
  readonly folder: string;
  readonly random: Random;
  /** Receives a failure for each record that disappears from a ledger. */
  readonly findings: Pick<Findings, 'failures'>;
}

/** Starts the nodes, most of them with a random crash point, and restarts each node that is killed. */
export async function startCrashingNodes(options: CrashingOptions): Promise<CrashingNodes> {
  const { host, cluster, folder, random, findings } = options;
  const kills = { ledger: 0, trace: 0, send: 0, any: 0 };
  const failures: string[] = [];
  const checkLedger = createLedgerChecker(folder, findings.failures);
  /** The running nodes, with their crash points. */
  const up = new Map<string, DieAfter | undefined>();
  const killedFromOutside = new Set<string>();
  const { notifyChange, nextChange, stableForMs } = createChangeNotifier();
  const stopping = new AbortController();
  const isStopping = (): boolean => stopping.signal.aborted;
  let [killed, restarts] = [0, 0];
  const processes = superviseProcesses<DieAfter>(host, (id, dieAfter) => cluster.start(id, dieAfter));
  const startNode = async (id: string): Promise<void> => {
    const dieAfter = killed < maxKillsPerRound && random() >= 0.25 ? randomCrashPoint(random) : undefined;
    const ready = processes.start(id, dieAfter);
    void restartOnExit(id, dieAfter?.moment ?? 'any');
    await ready;
    up.set(id, dieAfter);
    notifyChange();
  };
  const restartOnExit = async (id: string, moment: keyof typeof kills): Promise<void> => {
    const { code, signal, lastWords } = await processes.untilEnded(id);
    up.delete(id);
    if (isStopping()) return;
    if (signal !== 'SIGKILL') {
      failures.push(`${id} exited with ${signal ?? `exit code ${code}`}: ${lastWords}`);
      return notifyChange();
    }
    kills[killedFromOutside.delete(id) ? 'any' : moment] += 1;
    killed += 1;
    checkLedger(id);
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
      killed = 0;
      notifyChange();
    },
    async killOne(responses) {
      const randomDelay = delay(random() * 300);
      const target = pickRandom(random, cluster.ids as [string, ...string[]]);
      await (random() < 0.75 && [...up.values()].some(Boolean) ? responses : randomDelay);
      if (killed > 0 || !up.has(target)) return;
      killedFromOutside.add(target);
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

function randomCrashPoint(random: Random): DieAfter {
  const moment = pickRandom(random, ['ledger', 'trace', 'send'] as const);
  return { moment, times: 1 + Math.floor(random() * crashPointHits[moment]) };
}

/** Lets callers wait for the next change, and tracks the time since the last one. */
function createChangeNotifier(): Pick<CrashingNodes, 'stableForMs'> & {
  readonly notifyChange: () => void;
  readonly nextChange: () => Promise<void>;
} {
  const waiting: (() => void)[] = [];
  let last = performance.now();
  return {
    notifyChange() {
      last = performance.now();
      for (const resume of waiting.splice(0)) resume();
    },
    nextChange: () => new Promise((resolve) => waiting.push(resolve)),
    stableForMs: () => performance.now() - last,
  };
}

/** Returns a function that checks a node's ledger after a kill: its promises, votes and ballots must never go back. */
export function createLedgerChecker(folder: string, failures: string[]): (id: string) => void {
  const before = new Map<string, ReadonlyMap<string, number>>();
  return (id) => {
    const file = join(folder, id, ledgerFile);
    const { entries, rest, reason } = readLedger(readFileSync(file));
    if (rest === 'damaged') failures.push(`${file} is corrupt: ${reason ?? ''}`);
    const now = new Map<string, number>();
    for (const { instance = '', record } of entries) {
      const name = `${record.type} for ${instance}`;
      now.set(name, Math.max(now.get(name) ?? -1, record.bal));
    }
    for (const [name, bal] of before.get(id) ?? []) {
      const recovered = now.get(name) ?? -1;
      if (recovered < bal) failures.push(`${id}: ${name} regressed from ballot ${bal} to ${recovered}`);
    }
    before.set(id, now);
  };
}
