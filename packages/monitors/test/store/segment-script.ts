import { appendFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import type { TraceReport } from '@synod/conformance';
import { openProject } from '@synod/models/internal';
import { temporaryDir } from '@synod/testing';
import { type SegmentOptions, validateSegments } from '../../src/store/validate.js';

const members = ['a1', 'a2', 'a3'];

/** Writes scripted segments for three members. `a1` leads ballots 0, 3, …, and `a2` leads 1, 4, …. */
export class Script {
  readonly directory: string = temporaryDir();
  readonly #clocks = new Map<string, number[]>(
    members.map((member, i) => [member, members.map((_, j) => (i === j ? 1000 : 0))]),
  );
  readonly #numbers = new Map<string, number>();
  #configuration = 1;

  /** Starts a segment. */
  header(member: string, cause: string, state: object = {}, fields: object = {}): this {
    if (cause === 'start' && this.#numbers.has(member)) this.skip(member, 1000);
    this.#numbers.set(member, (this.#numbers.get(member) ?? 0) + 1);
    const checkpoint = { maxBal: -1, base: 0, done: 0, votes: [], ...state };
    const identity = {
      cluster: 'c',
      identity: 'first',
      configuration: this.#configuration,
      members,
      member,
      disk: member,
      time: 'noon',
    };
    const header = { segment: 1, clock: this.#clock(member), ...identity, cause, recovered: 0, untraced: [] };
    return this.line(member, JSON.stringify({ ...header, checkpoint, ...fields }));
  }

  event(member: string, action: string, fields: object): this {
    this.skip(member, 1);
    return this.line(member, JSON.stringify({ clock: this.#clock(member), action, ...fields }));
  }

  line(member: string, text: string): this {
    appendFileSync(this.fileOf(member), `${text}\n`);
    return this;
  }

  /** The member's current segment. */
  fileOf(member: string): string {
    const number = String(this.#numbers.get(member)).padStart(6, '0');
    return join(this.directory, `${member}.c${this.#configuration}.${number}.ndjson`);
  }

  /** Starts a configuration with the same members, in which `a1` executes slot 1. */
  configuration(number: number, fields: object = {}): this {
    this.#configuration = number;
    this.#numbers.clear();
    for (const [i, member] of members.entries()) {
      this.#clocks.set(
        member,
        members.map((_, j) => (i === j ? 1000 : 0)),
      );
      this.header(member, 'start', {}, fields);
    }
    return this.elect('a1', 'a2', 0).commit('a1', 'a2', 0, 1);
  }

  stop(member: string): this {
    return this.event(member, 'Stop', { index: 1, number: this.#configuration + 1, members });
  }

  /** Advances the member's clock by `events` steps without recording them. */
  skip(member: string, events: number): this {
    this.#clock(member)[members.indexOf(member)] = this.count(member) + events;
    return this;
  }

  /** The member's own vector clock entry. */
  count(member: string): number {
    return this.#clock(member)[members.indexOf(member)] as number;
  }

  send(from: string, to: string): this {
    const sent = this.#clock(from);
    this.#clocks.set(
      to,
      this.#clock(to).map((count, i) => Math.max(count, sent[i] as number)),
    );
    return this;
  }

  elect(leader: string, follower: string, b: number): this {
    this.event(leader, 'Phase1a', { b }).event(leader, 'Phase1b', { b }).send(leader, follower);
    return this.event(follower, 'Phase1b', { b }).send(follower, leader);
  }

  /** The leader proposes a batch, and both members vote for it. */
  choose(leader: string, follower: string, b: number, s: number, v = `${b}.${s}`): this {
    this.event(leader, 'Phase2a', { b, s, v }).send(leader, follower).event(leader, 'Phase2b', { b, s, v });
    return this.event(follower, 'Phase2b', { b, s, v }).send(follower, leader);
  }

  commit(leader: string, follower: string, b: number, s: number): this {
    return this.choose(leader, follower, b, s).event(leader, 'Execute', { s, v: `${b}.${s}` });
  }

  /** Validates the segments. Returns the first report whose verdict is not `conforms`, or else the first report. */
  async validate(options: Partial<SegmentOptions> = {}): Promise<TraceReport> {
    const list = (): string[] => readdirSync(this.directory).map((name) => join(this.directory, name));
    const project = (): ReturnType<typeof openProject> =>
      openProject(join(import.meta.dirname, '../../../..'));
    const reports = await validateSegments(project, { list, ...options });
    return (reports.find(({ verdict }) => verdict !== 'conforms') ?? reports[0]) as TraceReport;
  }

  /** Returns `member:line condition` for a divergence, and the verdict otherwise. */
  async outcome(): Promise<string> {
    const { verdict, divergence } = await this.validate();
    const { event, conjuncts = [], message = '' } = divergence?.prefixes[0]?.next[0] ?? {};
    return event === undefined
      ? verdict
      : `${event.process}:${event.line} ${conjuncts[0]?.text ?? message.split(' ')[0]}`;
  }

  #clock(member: string): number[] {
    return this.#clocks.get(member) as number[];
  }
}

/** A new cluster in which `a1` leads ballot 0 and has executed slot 1, with the vote of `a2`. */
export function fromStart(): Script {
  return new Script().configuration(1);
}

/** A cluster whose traces start after slot 100, while `a1` leads ballot 3. */
export function fromCheckpoints(a3: object = {}): Script {
  const state = { maxBal: 3, base: 50, done: 100 };
  return new Script()
    .header('a1', 'rotation', { ...state, proposed: { bal: 3, slot: 100 } })
    .header('a2', 'rotation', state)
    .header('a3', 'rotation', { ...state, ...a3 });
}
