import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';
import { connectLog, type LogClient, type LogStatus } from '@synod/log';
import { InputError } from '@synod/tla';
import { noTrouble, type Trouble } from './member-faults.js';
import type { Child, TrialHost } from './trial-host.js';
import { eventually, type Processes, watchedProcesses } from './watched-processes.js';

/** The task of a process that runs one member. */
export interface MemberTask {
  readonly id: string;
  /** A log of lines, or the store. A faulty one takes troubles, and its members cannot change. */
  readonly program: 'log' | 'store' | 'faulty store';
  /** The file to which it writes all commands or keys when it stops, one a line. */
  readonly commands: string;
  readonly options: {
    /** All members, each with its `HOST:PORT`. */
    readonly members: Readonly<Record<string, string>>;
    readonly data: string;
    readonly trace?: string;
    readonly snapshotEvery: number;
    readonly reserve?: number;
    /** The slots that it keeps behind a snapshot. Whoever is further behind gets the snapshot. */
    readonly limits?: { readonly kept: number };
  };
}

/** A line of JSON that a member is told: its troubles from then on, or a question for the value of a key. */
export type MemberMessage =
  | { readonly trouble: Trouble }
  | { readonly question: number; readonly key: string };

/** The answer to a question, as a line of JSON. Without a value the member could not tell. */
export interface MemberAnswer {
  readonly question: number;
  readonly value?: string | null;
}

/** How a member is started, if not as the others. */
interface StartOptions {
  /** The bytes that should be free on its disk. */
  readonly reserve?: number;
  /** Whether it has the program of the earlier version. */
  readonly isEarlier?: boolean;
}

/** The members of a log or of a store on this machine, each a process of its own. */
export interface Members extends Processes<StartOptions> {
  readonly ids: readonly string[];
  /** The `HOST:PORT` of each. */
  readonly addresses: Readonly<Record<string, string>>;
  /** The commands or keys that a member has left when it stopped; undefined if it has left none. */
  readonly linesOf: (id: string) => readonly string[] | undefined;
  /** Returns a connection to a member: the last one, as long as it holds. Undefined if it cannot be reached now. */
  readonly client: (id: string) => Promise<LogClient | undefined>;
  /** Undefined if it does not answer. */
  readonly status: (id: string) => Promise<LogStatus | undefined>;
  /** Waits until a member leads. @param except one that the others follow no more. @throws if none does for long */
  readonly leader: (except?: string) => Promise<string>;
  /** Changes the troubles of a member. One that starts again has none. */
  readonly trouble: (id: string, change: Partial<Trouble>) => void;
  /**
   * Asks the program of one member for the value of a key, as it is now.
   *
   * @returns null if there is none
   * @throws if the member could not tell, or did not answer in time
   */
  readonly ask: (id: string, key: string) => Promise<string | null>;
}

export interface MembersOptions extends Pick<MemberTask, 'program'> {
  readonly host: TrialHost;
  /** An empty one, for their files and traces. */
  readonly folder: string;
  readonly count?: number;
  /** They take a snapshot after so many bytes of commands, and keep so many slots behind it. */
  readonly snapshotEvery: number;
  readonly kept?: number;
  readonly isTraced?: boolean;
  /** A built clone of an earlier version. */
  readonly earlier?: string | undefined;
}

/** The time after which a question to one member is given up, and in which one of them leads, in milliseconds. */
const patience = { answer: 3000, status: 200, leader: 30_000 };

/** Finds ports for members. None of them runs yet. */
export async function trialMembers(options: MembersOptions): Promise<Members> {
  const { host, folder, program, count = 3, snapshotEvery, kept, isTraced = true, earlier } = options;
  const ids = Array.from({ length: count }, (_, at) => `a${at + 1}`);
  const ports = await host.freePorts(count);
  const addresses = Object.fromEntries(ids.map((id, at) => [id, `127.0.0.1:${ports[at]}`]));
  const entry = new URL('./member-process.js', import.meta.url);
  const earlierEntry = earlier === undefined ? entry : earlierProgram(earlier);
  const commands = (id: string): string => join(folder, `${id}.commands`);
  const processes = watchedProcesses<StartOptions>(host, (id, { isEarlier = false, ...more } = {}) => {
    const given: MemberTask['options'] = {
      ...more,
      members: addresses,
      data: join(folder, id),
      snapshotEvery,
      ...(kept === undefined ? {} : { limits: { kept } }),
      ...(isTraced ? { trace: join(folder, 'traces') } : {}),
    };
    const task: MemberTask = { id, program, commands: commands(id), options: given };
    // An earlier program has all options in one object, and another name for the store.
    const earlierTask = { ...given, ...task, services: true };
    const child = isEarlier ? host.startProcess(earlierEntry, earlierTask) : host.startProcess(entry, task);
    talk.begin(child);
    return child;
  });
  const talk = conversation(processes.tell);
  const { close, ...clients } = clientsOf(addresses);
  return {
    ...processes,
    ...clients,
    ...talk,
    ids,
    addresses,
    linesOf(id) {
      const file = commands(id);
      return existsSync(file) ? readFileSync(file, 'utf8').split('\n').slice(0, -1) : undefined;
    },
    async stop() {
      await close();
      await processes.stop();
    },
  };
}

/** Connections to the logs of all members. */
function clientsOf(
  addresses: Members['addresses'],
): Pick<Members, 'client' | 'status' | 'leader'> & { readonly close: () => Promise<void> } {
  const clients = new Map<string, Promise<LogClient | undefined>>();
  const connect = (id: string): Promise<LogClient | undefined> =>
    connectLog(addresses[id] ?? '', { connectTimeout: 2000 }).catch(() => undefined);
  const client: Members['client'] = async (id) => {
    const before = clients.get(id);
    const last = await before;
    if (last?.isOpen === true) return last;
    // Many ask at once, and share one attempt.
    if (clients.get(id) === before) clients.set(id, connect(id));
    return clients.get(id);
  };
  const status: Members['status'] = async (id) => (await client(id))?.status().catch(() => undefined);
  const leaderOf = async (id: string): Promise<string | undefined> =>
    (await Promise.race([status(id), delay(patience.status, undefined, { ref: false })]))?.leader;
  return {
    client,
    status,
    async leader(except) {
      const others = Object.keys(addresses).filter((id) => id !== except);
      const found = await eventually(async () => {
        const told = await Promise.all(others.map(leaderOf));
        return told.find((id) => id !== undefined && id !== except);
      }, patience.leader);
      if (found !== undefined) return found;
      throw new Error(`no member has led for ${patience.leader / 1000} s, although a majority is well.`);
    },
    async close() {
      await Promise.all([...clients.values()].map(async (each) => (await each)?.close()));
    },
  };
}

/** Lines of JSON to and from faulty members. */
function conversation(
  tell: (id: string, told: MemberMessage) => void,
): Pick<Members, 'trouble' | 'ask'> & { readonly begin: (child: Child) => void } {
  const troubles = new Map<string, Trouble>();
  const asked = new Map<number, (answer: MemberAnswer) => void>();
  let questions = 0;
  return {
    begin(child) {
      troubles.delete(child.id);
      child.onSaid = (line) => {
        if (!line.startsWith('{')) return;
        const answer = JSON.parse(line) as MemberAnswer;
        asked.get(answer.question)?.(answer);
      };
    },
    trouble(id, change) {
      const trouble = { ...(troubles.get(id) ?? noTrouble), ...change };
      troubles.set(id, trouble);
      tell(id, { trouble });
    },
    async ask(id, key) {
      questions += 1;
      const question = questions;
      const answered = new Promise<MemberAnswer>((resolve) => {
        asked.set(question, resolve);
      });
      tell(id, { question, key });
      const answer = await Promise.race([answered, delay(patience.answer, undefined, { ref: false })]);
      asked.delete(question);
      if (answer?.value === undefined) throw new Error(`${id} could not tell`);
      return answer.value;
    },
  };
}

/** The program of an earlier version has a process of the same kind for its own trials. */
function earlierProgram(folder: string): URL {
  // Its path depends on the version.
  const files = [
    'tools/trials/dist/member-process.js',
    'tools/selfcheck/trials/dist/member-process.js',
    'tools/trace/dist/cluster/log/member-process.js',
  ];
  const found = files.map((file) => join(folder, file)).find((file) => existsSync(file));
  if (found !== undefined) return pathToFileURL(found);
  throw new InputError(
    'options',
    `${folder} has no built clone of synod: "node tools/dev/setup/earlier.mjs" makes one, and prints its folder`,
  );
}
