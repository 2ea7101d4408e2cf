import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';
import { InputError } from '@synod/tla';
import {
  type Child,
  createMembers,
  type Members,
  type MembersOptions,
  startProcess,
} from '@synod/trace/faults/internal';
import type { MemberTask } from '@synod/trace/member/internal';
import { type InjectedFaults, noFaults } from './faults/in-process.js';

/** `faulty store` supports fault injection, but not membership changes. */
type Program = 'store' | 'faulty store';

/** The argument of a store's member process. */
export interface StoreTask extends MemberTask {
  readonly program: Program;
}

/** A JSON line to a member: its new fault settings (`trouble`), or a request to read a key. */
export type MemberMessage =
  | { readonly trouble: InjectedFaults }
  /** `question` is the request id. */
  | { readonly question: number; readonly key: string };

/** A JSON line from a member: the response to a read. `question` is the request id. `value` is absent if the read failed. */
export interface ReadResponse {
  readonly question: number;
  readonly value?: string | null;
}

/** Options for starting or restarting a member. */
type StartOptions = {
  /** The disk space that the member must keep free, in bytes. */
  readonly reserve?: number;
  /** Whether to run the earlier release given by `TestClusterOptions.earlier`. */
  readonly isEarlier?: boolean;
};

/** A local cluster of store members, each in its own process. */
export interface TestCluster extends Members<StartOptions> {
  /** Changes the faults that are injected into a member. A restart clears them. */
  readonly trouble: (id: string, change: Partial<InjectedFaults>) => void;
  /**
   * Reads a key linearizably inside one member's process.
   *
   * @returns null if the key does not exist
   * @throws if the read fails or times out
   */
  readonly ask: (id: string, key: string) => Promise<string | null>;
}

export interface TestClusterOptions extends MembersOptions {
  readonly program: Program;
  /** The directory of a built checkout of an earlier version. */
  readonly earlier?: string | undefined;
}

const readTimeoutMs = 3000;

/** Allocates ports for a local store, without starting its members. */
export async function createTestCluster(options: TestClusterOptions): Promise<TestCluster> {
  const { program, earlier } = options;
  const entry = new URL('./member-process.js', import.meta.url);
  const earlierEntry = earlier === undefined ? entry : findEarlierEntry(earlier);
  const members = await createMembers<StartOptions>(
    options,
    (given, { isEarlier = false, ...overrides } = {}) => {
      const task: StoreTask = { ...given, program, options: { ...given.options, ...overrides } };
      // Earlier versions expect all options in one flat object, and select the store with `services`.
      const earlierTask = { ...task.options, ...task, services: true };
      const child = isEarlier ? startProcess(earlierEntry, earlierTask) : startProcess(entry, task);
      control.attach(child);
      return child;
    },
  );
  const control = createControlChannel(members.tell);
  return { ...members, ...control };
}

/** Exchanges JSON lines with `faulty store` members over standard input and output. */
function createControlChannel(
  send: (id: string, message: MemberMessage) => void,
): Pick<TestCluster, 'trouble' | 'ask'> & { readonly attach: (child: Child) => void } {
  const faults = new Map<string, InjectedFaults>();
  const pendingReads = new Map<number, (response: ReadResponse) => void>();
  let readCount = 0;
  return {
    attach(child) {
      faults.delete(child.id);
      // `onSaid` receives each line of the child's standard output.
      child.onSaid = (line) => {
        if (!line.startsWith('{')) return;
        const response = JSON.parse(line) as ReadResponse;
        pendingReads.get(response.question)?.(response);
      };
    },
    trouble(id, change) {
      const updated = { ...(faults.get(id) ?? noFaults), ...change };
      faults.set(id, updated);
      send(id, { trouble: updated });
    },
    async ask(id, key) {
      readCount += 1;
      const requestId = readCount;
      const pendingResponse = new Promise<ReadResponse>((resolve) => {
        pendingReads.set(requestId, resolve);
      });
      send(id, { question: requestId, key });
      const response = await Promise.race([pendingResponse, delay(readTimeoutMs, undefined, { ref: false })]);
      pendingReads.delete(requestId);
      if (response?.value === undefined) throw new Error(`${id} did not return a result`);
      return response.value;
    },
  };
}

/** Finds the member script of an earlier version. */
function findEarlierEntry(dir: string): URL {
  // The script's path depends on the version.
  const files = [
    'tools/trials/dist/member-process.js',
    'tools/selfcheck/trials/dist/member-process.js',
    'tools/trace/dist/cluster/log/member-process.js',
  ];
  const entry = files.map((file) => join(dir, file)).find((file) => existsSync(file));
  if (entry !== undefined) return pathToFileURL(entry);
  throw new InputError(
    'options',
    `${dir} is not a built clone of synod; run "node tools/dev/setup/earlier.mjs" to create one and print its path`,
  );
}
