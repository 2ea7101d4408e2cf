import { existsSync, readdirSync } from 'node:fs';
import { join, relative } from 'node:path';
import type { JudgedTrace } from './trial-host.js';
import { type Members, type MembersOptions, trialMembers } from './trial-members.js';
import type { Findings } from './trial-report.js';
import { eventually } from './watched-processes.js';

/** The answers that clients were given for their commands. No two commands are equal. */
export interface Answers {
  /** The acknowledged commands, each with its index. */
  readonly executed: ReadonlyMap<string, number>;
  /** The commands that will never be executed. */
  readonly refused: ReadonlySet<string>;
}

const noAnswers: Answers = { executed: new Map(), refused: new Set() };

/**
 * Starts members, and has something done to them. Afterwards all of them must have the same commands or keys, those that clients were
 * told of, and their traces must conform.
 *
 * @param work resolves with the answers that clients were given, if these name commands
 * @returns the number of commands or keys, and the judgement of the traces
 */
export async function tryMembers(
  options: MembersOptions,
  findings: Findings,
  work: (members: Members) => Promise<Answers | void>,
): Promise<{ readonly length: number; readonly traces: JudgedTrace }> {
  const { failures, doubts } = findings;
  const members = await trialMembers(options);
  const { ids } = members;
  try {
    await Promise.all(ids.map((id) => members.start(id, { isEarlier: options.earlier !== undefined })));
    const answers = (await work(members)) ?? noAnswers;
    failures.push(...(members.failures.length > 0 ? members.failures : await untilEqual(members)));
    await members.stop();
    const logs = new Map<string, readonly string[]>();
    for (const id of ids) {
      const lines = members.linesOf(id);
      if (lines !== undefined) logs.set(id, lines);
    }
    const missing = ids.filter((id) => !logs.has(id));
    if (missing.length === 0) failures.push(...compareLogs(logs, answers));
    // One that has failed is told of already.
    else doubts.push(`${missing.join(' and ')} did not stop in time, so nobody knows what it had`);
    const traces = await judgeTraces(ids, options);
    findings.events += traces.events;
    if (traces.failure !== undefined) failures.push(traces.failure);
    return { length: logs.get('a1')?.length ?? 0, traces };
  } finally {
    await members.stop();
  }
}

/** The milliseconds that members may take to agree when nobody disturbs them any more. */
const patience = 30_000;

/** Waits until all members have applied the same slots. @returns a sentence if they do not come to that */
async function untilEqual({ ids, status }: Pick<Members, 'ids' | 'status'>): Promise<readonly string[]> {
  let said = '';
  const look = async (): Promise<true | undefined> => {
    const all = await Promise.all(ids.map(status));
    const states = all.map((one) => one && `${one.slot} slots, ${one.applied} of ${one.index} commands`);
    const now = ids.map((id, at) => `${id} has ${states[at] ?? 'no answer'}`).join('; ');
    // Twice the same: nothing is on its way any more.
    const isSettled = states[0] !== undefined && new Set(states).size === 1 && now === said;
    said = now;
    return isSettled || undefined;
  };
  if (await eventually(look, patience, 200)) return [];
  return [`the members did not come to the same log within ${patience / 1000} s: ${said}.`];
}

/**
 * Compares the logs of all members with each other, and with what clients were told.
 *
 * @param logs the commands of each member, in their order
 * @returns the problems, one sentence each; none if all is well
 */
export function compareLogs(
  logs: ReadonlyMap<string, readonly string[]>,
  { executed, refused }: Answers,
): readonly string[] {
  const problems: string[] = [];
  const [first] = logs;
  if (first === undefined) return ['no member has a log.'];
  const [whose, log] = first;
  for (const [id, other] of logs) {
    const length = Math.max(log.length, other.length);
    let at = 0;
    while (at < length && log[at] === other[at]) at += 1;
    if (at === length) continue;
    const [one, another] = [log[at] ?? 'nothing', other[at] ?? 'nothing'];
    problems.push(`at index ${at + 1} ${whose} has ${one}, and ${id} has ${another}.`);
  }
  const places = new Map<string, number>();
  for (const [at, command] of log.entries()) {
    const before = places.get(command);
    if (before !== undefined) problems.push(`${command} is in the log twice, at ${before} and ${at + 1}.`);
    places.set(command, at + 1);
  }
  for (const [command, index] of executed) {
    const place = places.get(command);
    if (place === index) continue;
    const found = place === undefined ? 'it is not in the log' : `it is at ${place}`;
    problems.push(`a client was told that ${command} has the index ${index}, and ${found}.`);
  }
  for (const command of refused) {
    const place = places.get(command);
    if (place !== undefined)
      problems.push(`a client was told that ${command} was not executed, and it is at ${place}.`);
  }
  return problems;
}

/** Holds the traces of all members to ReplicatedLog.tla: those of each configuration of members together. */
async function judgeTraces(
  ids: readonly string[],
  { host, folder }: Pick<MembersOptions, 'host' | 'folder'>,
): Promise<JudgedTrace> {
  const traces = relative(process.cwd(), join(folder, 'traces'));
  const first = ids.map((id) => join(traces, `${id}.ndjson`));
  const missing = first.find((file) => !existsSync(file));
  if (missing !== undefined) return { events: 0, seconds: 0, failure: `there is no trace ${missing}.` };
  const later = readdirSync(traces)
    .filter((name) => /^configuration\.\d+$/.test(name))
    .map((name) => join(traces, name))
    .map((place) => readdirSync(place).map((name) => join(place, name)));
  let all: JudgedTrace = { events: 0, seconds: 0, failure: undefined };
  for (const files of [first, ...later.map((some) => some.filter((file) => file.endsWith('.ndjson')))]) {
    if (files.length === 0) continue;
    const { events, seconds, failure } = await host.judgeLog(files);
    all = {
      events: all.events + events,
      seconds: all.seconds + seconds,
      failure: all.failure ?? failure,
    };
  }
  return all;
}
