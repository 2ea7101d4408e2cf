// ObservedLog.tla for long traces: only undecided slots are held in memory.

import type { Place } from '@synod/tla';
import { digestOf, type EntryTable } from '../entry-table.js';
import { uncommitted } from '../machine/rules.js';
import { withStateMachine } from '../machine/specification.js';
import {
  type Explanation,
  type LogMonitor,
  type MonitorContext,
  type ObservedSpecification,
  serverList,
  type Violation,
} from '../monitor.js';
import { hasQuorum, type QuorumSizes } from '../quorums.js';
import { logSituations, type Situations } from '../situations.js';
import type { Step, StepOf } from '../steps.js';
import { IntervalSet } from './interval-set.js';

const signatures = {
  Write: { server: 'server', index: 'index', value: 'value' },
  WriteBatch: { server: 'server', index: 'index', values: 'values' },
  Truncate: { server: 'server', index: 'index' },
  Decide: { server: 'server', index: 'index', value: 'value' },
  Snapshot: { server: 'server', index: 'index' },
  Configure: { server: 'server', index: 'index', voters: 'servers' },
  Commit: { server: 'server', index: 'index' },
  Apply: { server: 'server', index: 'index', value: 'value' },
  Restart: { server: 'server' },
} as const;

export type LogStep = StepOf<typeof signatures>;

const rules = {
  Agreement: 'no two servers decide different values in a slot',
  DecidedOnMajority: 'a value is decided only when a majority stores it',
  DecidedEntrySurvives: 'a majority keeps each decided value',
  SnapshotIsDecided: 'a snapshot covers only decided slots',
  ConfigurationAgreement: 'the servers agree on the voters of a slot before it is decided',
} as const;

/** How far concurrent writes may run ahead of a decision. Once a slot is decided, fewer writes to it are allowed. */
const decisionLag = 4096;

/** The row of the entry table. This specification has no terms. */
const row = 0;

interface Disk {
  /** The last slot that its snapshot covers. */
  snapshot: number;
  /** The slots that have a value. */
  readonly written: IntervalSet;
  /** Those whose value is not the decided one, with its digest. */
  readonly undecided: Map<number, { readonly digest: number; readonly place: Place }>;
}

interface Members {
  readonly index: number;
  readonly voters: readonly string[];
  readonly place?: Place;
}

class SlotMonitor implements LogMonitor {
  lastCommitted: number;
  committedCount = 0;
  readonly #disks = new Map<string, Disk>();
  readonly #decided = new IntervalSet();
  /** In ascending order of indexes, starting with the initial voters. */
  readonly #members: Members[];
  /** The decided slots that a forced step has left without a majority. */
  readonly #endangered = new Map<number, { readonly step: Step; readonly violation: Violation }>();
  /** For each undecided slot and digest, the servers that have stored that value and then removed it. */
  readonly #removed = new Map<number, Map<number, Set<string>>>();
  readonly #values: EntryTable;
  readonly #firstIndex: number;
  readonly #quorums: readonly QuorumSizes[];
  readonly #situations: Situations;

  constructor({ constants, table, situations, leniency }: MonitorContext) {
    const { voters, firstIndex, quorums } = constants;
    const known = [...(leniency?.configurations ?? [])].toSorted(([a], [b]) => a - b);
    this.#members = [
      { index: Number.NEGATIVE_INFINITY, voters },
      ...known.map(([index, members]) => ({ index, ...members })),
    ];
    this.#firstIndex = firstIndex;
    this.#values = table;
    this.#quorums = quorums;
    this.#situations = situations;
    this.lastCommitted = firstIndex - 1;
  }

  step(anyStep: Step, force: boolean): Violation | undefined {
    const step = anyStep as LogStep;
    switch (step.action) {
      case 'Write':
        return this.#save(step, step.index, [step.value], false, force);
      case 'WriteBatch':
        return this.#save(step, step.index, step.values, true, force);
      case 'Truncate':
        return this.#save(step, step.index + 1, [], true, force);
      case 'Decide':
        return this.#decide(step, step.index, digestOf(step.value), force);
      case 'Snapshot':
        return this.#snapshot(step, step.index);
      case 'Configure':
        return this.#configure(step);
      case 'Commit':
        return uncommitted(step, this.lastCommitted);
      case 'Apply':
        return (
          uncommitted(step, this.lastCommitted) ?? this.#disagreement(step, step.index, digestOf(step.value))
        );
      case 'Restart':
        return undefined;
    }
  }

  priority(anyStep: Step): number {
    const step = anyStep as LogStep;
    if (step.action === 'Configure' || step.action === 'Restart') return Number.MIN_SAFE_INTEGER;
    return step.action === 'Decide' ? step.index + decisionLag : step.index;
  }

  unrepaired(): { readonly step: Step; readonly violation: Violation } | undefined {
    for (const [slot, forced] of this.#endangered)
      if (!this.#isQuorum(this.#votersOf(slot), (server) => this.#keeps(server, slot))) return forced;
    return undefined;
  }

  #disk(server: string): Disk {
    return this.#disks.getOrInsertComputed(server, () => ({
      snapshot: this.#firstIndex - 1,
      written: new IntervalSet(),
      undecided: new Map(),
    }));
  }

  #isQuorum(voters: readonly string[], has: (server: string) => boolean): boolean {
    return hasQuorum(this.#quorums, 'commit', voters, has);
  }

  #votersOf(slot: number): readonly string[] {
    return (this.#members.findLast(({ index }) => index <= slot) as Members).voters;
  }

  /** Whether the server stores the slot's decided value. */
  #keeps(server: string, slot: number): boolean {
    const { written, undecided } = this.#disk(server);
    return written.has(slot) && !undecided.has(slot);
  }

  #isDecided(slot: number, digest: number | undefined): boolean {
    return this.#decided.has(slot) && this.#values.digest(row, slot) === digest;
  }

  #decision(slot: number): Explanation['evidence'][number] {
    return [this.#values.place(row, slot), `slot ${slot} is first decided`];
  }

  /** Writes consecutive slots, and with `truncates` removes all later ones. */
  #save(
    step: Step,
    first: number,
    values: readonly string[],
    truncates: boolean,
    force: boolean,
  ): Violation | undefined {
    const { written, undecided, snapshot } = this.#disk(step.server);
    const changes = new Map<number, number | undefined>(
      values.map((value, at) => [first + at, digestOf(value)]),
    );
    if (truncates) {
      const end = first + values.length;
      for (const slot of written.between(end, this.#firstIndex - 1)) changes.set(slot, undefined);
      for (const slot of written.between(Math.max(end, snapshot + 1), written.max))
        changes.set(slot, undefined);
    }
    for (const [slot, digest] of changes) {
      const violation = this.#isDecided(slot, digest) ? undefined : this.#loss(step, slot);
      if (violation === undefined) continue;
      if (!force) return violation;
      this.#endangered.set(slot, { step, violation });
    }
    this.#situations.note('a truncation', changes.size > values.length);
    for (const [slot, digest] of changes) {
      const old = undecided.get(slot)?.digest;
      this.#situations.note(
        'an overwritten value',
        old !== undefined && digest !== undefined && old !== digest,
      );
      if (old !== undefined && old !== digest && !this.#decided.has(slot)) {
        const removed = this.#removed.getOrInsertComputed(slot, () => new Map<number, Set<string>>());
        removed.getOrInsertComputed(old, () => new Set<string>()).add(step.server);
      }
      if (digest === undefined) written.delete(slot);
      else written.add(slot, slot);
      if (digest === undefined || this.#isDecided(slot, digest)) undecided.delete(slot);
      else undecided.set(slot, { digest, place: step.place });
    }
    return undefined;
  }

  /** Checks that a majority keeps a decided value without this server. */
  #loss({ server }: Step, slot: number): Violation | undefined {
    if (!this.#keeps(server, slot)) return undefined;
    const voters = this.#votersOf(slot);
    const others = voters.filter((voter) => voter !== server && this.#keeps(voter, slot));
    if (!voters.includes(server) || this.#isQuorum(voters, (voter) => others.includes(voter)))
      return undefined;
    return {
      rule: 'DecidedEntrySurvives',
      status: 'repairable',
      explain: () => ({
        message: `${server} loses the decided value of slot ${slot}, which leaves it on ${serverList(others)} out of {${serverList(voters)}}`,
        evidence: [this.#decision(slot)],
      }),
    };
  }

  #disagreement({ server, action }: Step, slot: number, digest: number): Violation | undefined {
    if (!this.#decided.has(slot) || this.#isDecided(slot, digest)) return undefined;
    const message = `${server} ${action === 'Apply' ? 'applies' : 'decides'} a different value in slot ${slot}`;
    return {
      rule: 'Agreement',
      status: 'final',
      explain: () => ({ message, evidence: [this.#decision(slot)] }),
    };
  }

  #decide(step: Step, slot: number, digest: number, force: boolean): Violation | undefined {
    const { server, place } = step;
    if (this.#decided.has(slot)) return this.#disagreement(step, slot, digest);
    const voters = this.#votersOf(slot);
    const has = (voter: string): boolean => this.#disk(voter).undecided.get(slot)?.digest === digest;
    if (!this.#isQuorum(voters, has)) {
      // Without a common order, a server may have removed the value only after this step.
      const removers = this.#removed.get(slot)?.get(digest);
      const hadMajority = this.#isQuorum(voters, (voter) => has(voter) || removers?.has(voter) === true);
      const explain = (): Explanation => ({
        message: `${server} decides slot ${slot}, but that value is stored by ${serverList(voters.filter(has))} out of {${serverList(voters)}}`,
        evidence: voters.map((voter) => [
          this.#disk(voter).undecided.get(slot)?.place,
          `${voter} writes ${has(voter) ? 'this' : 'another'} value in slot ${slot}`,
        ]),
      });
      const violation: Violation = {
        rule: 'DecidedOnMajority',
        status: hadMajority ? 'repairable' : 'pending',
        rank: slot,
        explain,
      };
      if (!force) return violation;
      const explanation = explain();
      this.#endangered.set(slot, { step, violation: { ...violation, explain: () => explanation } });
    }
    this.#removed.delete(slot);
    this.#decided.add(slot, slot);
    this.#values.set(row, slot, digest, place);
    this.committedCount += 1;
    while (this.#decided.has(this.lastCommitted + 1)) this.lastCommitted += 1;
    for (const [name, { undecided }] of this.#disks) if (has(name)) undecided.delete(slot);
    return undefined;
  }

  #snapshot({ server }: Step, last: number): Violation | undefined {
    const first = this.#firstIndex;
    if (last < first) return undefined;
    if (!this.#decided.covers(first, last)) {
      const explain = (): Explanation => {
        let slot = first;
        while (this.#decided.has(slot)) slot += 1;
        return {
          message: `the snapshot of ${server} covers slot ${slot}, which no server has decided`,
          evidence: [],
        };
      };
      return { rule: 'SnapshotIsDecided', status: 'pending', rank: last + 0.5, explain };
    }
    const disk = this.#disk(server);
    const { written, undecided } = disk;
    this.#situations.note(
      written.covers(first, last) ? 'a saved snapshot' : 'an installed snapshot',
      last > disk.snapshot,
    );
    disk.snapshot = Math.max(disk.snapshot, last);
    written.add(first, last);
    for (const slot of undecided.keys()) if (first <= slot && slot <= last) undecided.delete(slot);
    return undefined;
  }

  #configure({ server, index, voters, place }: Step & Members): Violation | undefined {
    const at = this.#members.findLastIndex((members) => members.index <= index);
    const previous = this.#members[at] as Members;
    const isSame = JSON.stringify(previous.voters) === JSON.stringify(voters);
    if (!isSame && (previous.index === index || this.#decided.max >= index)) {
      const explain = (): Explanation => ({
        message: `${server} takes {${serverList(voters)}} for the voters from slot ${index} on, but they are {${serverList(previous.voters)}}`,
        evidence: [
          [previous.place, 'the voters are set'],
          ...(this.#decided.max >= index ? [this.#decision(this.#decided.max)] : []),
        ],
      });
      return {
        rule: 'ConfigurationAgreement',
        status: previous.index === index ? 'final' : 'pending',
        rank: index - 0.5,
        explain,
      };
    }
    this.#situations.note('a membership change', !isSame);
    if (previous.index !== index) this.#members.splice(at + 1, 0, { index, voters, place });
    return undefined;
  }
}

export const observedLog: ObservedSpecification = withStateMachine({
  name: 'ObservedLog',
  signatures,
  rules,
  situations: logSituations,
  createMonitor: (context) => new SlotMonitor(context),
});
