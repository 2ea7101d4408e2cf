import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { readLedger } from '@synod/roles';
import { ledgerFile } from '@synod/runtime';
import { type Chance, oneOf } from './cluster-faults.js';
import type { DieAfter, TrialHost, ValueNodes } from './trial-host.js';
import type { Findings } from './trial-report.js';
import { watchedProcesses } from './watched-processes.js';

/** Nodes that are killed and come back. */
export interface CrashingNodes {
  readonly kills: Readonly<Record<DieAfter['moment'] | 'any', number>>;
  readonly restarts: number;
  /** A round begins: nodes that come back may be killed again. */
  readonly begin: () => void;
  /**
   * Has a node killed: one that is to kill itself is given the time until the round's proposals are answered; if none does, and in
   * some rounds anyway, one is killed from outside.
   */
  readonly killSomeone: (answered: Promise<unknown>) => Promise<void>;
  /** Resolves when all nodes are up. */
  readonly allUp: () => Promise<void>;
  /** How long ago a node was killed or came back, or the round began, in milliseconds. */
  readonly quiet: () => number;
  readonly stop: () => Promise<void>;
  /** The last messages of nodes that ended by themselves. */
  readonly failures: readonly string[];
}

/** How often nodes may kill themselves in one round. */
const budget = 2;

/** Of each moment, there are about so many in a round for a node. */
const moments = { ledger: 2, trace: 3, send: 10 } as const;

export interface CrashingOptions {
  readonly host: TrialHost;
  readonly cluster: ValueNodes;
  /** The folder in which each has its own. */
  readonly folder: string;
  readonly chance: Chance;
  /** Is told of records that have disappeared from ledgers. */
  readonly findings: Pick<Findings, 'failures'>;
}

/** Starts nodes, each of which is to kill itself at some time, and starts them again whenever they were killed. */
export async function crashingNodes(options: CrashingOptions): Promise<CrashingNodes> {
  const { host, cluster, folder, chance, findings } = options;
  const kills = { ledger: 0, trace: 0, send: 0, any: 0 };
  const failures: string[] = [];
  const lookAtLedger = ledgerWatch(folder, findings.failures);
  /** Those that are up, each with the moment at which it is to kill itself. */
  const up = new Map<string, DieAfter | undefined>();
  /** Those that were killed from outside. */
  const fromOutside = new Set<string>();
  const { changed, anyChange, quiet } = changes();
  const over = new AbortController();
  const isOver = (): boolean => over.signal.aborted;
  let [killed, restarts] = [0, 0];
  const processes = watchedProcesses<DieAfter>(host, (id, dieAfter) => cluster.start(id, dieAfter));
  const begin = async (id: string): Promise<void> => {
    const dieAfter = killed < budget && chance() >= 0.25 ? drawnMoment(chance) : undefined;
    const ready = processes.start(id, dieAfter);
    void startAgain(id, dieAfter?.moment ?? 'any');
    await ready;
    up.set(id, dieAfter);
    changed();
  };
  const startAgain = async (id: string, moment: keyof typeof kills): Promise<void> => {
    const { code, signal, lastWords } = await processes.untilEnded(id);
    up.delete(id);
    if (isOver()) return;
    if (signal !== 'SIGKILL') {
      failures.push(`${id} ended with ${signal ?? `exit code ${code}`}: ${lastWords}`);
      return changed();
    }
    kills[fromOutside.delete(id) ? 'any' : moment] += 1;
    killed += 1;
    lookAtLedger(id);
    changed();
    await delay(chance() * 150);
    if (isOver()) return;
    restarts += 1;
    // A failure shows when the process has ended.
    await begin(id).catch(() => {});
  };
  await Promise.all(cluster.ids.map(begin));
  return {
    kills,
    failures,
    get restarts() {
      return restarts;
    },
    begin() {
      killed = 0;
      changed();
    },
    async killSomeone(answered) {
      const moment = delay(chance() * 300);
      const victim = oneOf(chance, cluster.ids as [string, ...string[]]);
      await (chance() < 0.75 && [...up.values()].some(Boolean) ? answered : moment);
      if (killed > 0 || !up.has(victim)) return;
      fromOutside.add(victim);
      processes.signal(victim, 'SIGKILL');
      await anyChange();
    },
    async allUp() {
      while (failures.length === 0 && up.size < cluster.ids.length) await anyChange();
    },
    quiet,
    async stop() {
      over.abort();
      await processes.stop();
    },
  };
}

function drawnMoment(chance: Chance): DieAfter {
  const moment = oneOf(chance, ['ledger', 'trace', 'send'] as const);
  return { moment, times: 1 + Math.floor(chance() * moments[moment]) };
}

/** Lets others wait for the next change, and remembers when the last one was. */
function changes(): Pick<CrashingNodes, 'quiet'> & {
  readonly changed: () => void;
  readonly anyChange: () => Promise<void>;
} {
  const waiting: (() => void)[] = [];
  let last = performance.now();
  return {
    changed() {
      last = performance.now();
      for (const resume of waiting.splice(0)) resume();
    },
    anyChange: () => new Promise((resolve) => waiting.push(resolve)),
    quiet: () => performance.now() - last,
  };
}

/** Looks at ledgers as kills have left them: promises, votes and ballots never go back. */
export function ledgerWatch(folder: string, failures: string[]): (id: string) => void {
  const before = new Map<string, ReadonlyMap<string, number>>();
  return (id) => {
    const file = join(folder, id, ledgerFile);
    const { entries, rest, reason } = readLedger(readFileSync(file));
    if (rest === 'damaged') failures.push(`${file} is damaged: ${reason ?? ''}`);
    const now = new Map<string, number>();
    for (const { instance = '', record } of entries) {
      const name = `${record.type} of ${instance}`;
      now.set(name, Math.max(now.get(name) ?? -1, record.bal));
    }
    for (const [name, bal] of before.get(id) ?? []) {
      const left = now.get(name) ?? -1;
      if (left < bal) failures.push(`${id}: ${name} went back from ballot ${bal} to ${left}`);
    }
    before.set(id, now);
  };
}
