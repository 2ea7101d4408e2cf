// Follows one behaviour of ObservedPaxos. It keeps the state slot by slot, and the module checks every line.

import assert from 'node:assert';
import { type Ballot, ballotRanks, compareBallots } from '@synod/models/internal';
import { type Conjunct } from '@synod/state-space/internal';
import { interval, set, type TlaValue } from '@synod/tla';
import { type SearchOptions, timeoutError } from '@synod/trace-validation/internal';
import { acceptorNames, type Change, Configurations, changeOf } from './configurations.js';
import type { Quorums } from './constants.js';
import { isAcceptorLine, isSlotLine, type Line } from './lines.js';
import { OwnVotes } from './own-votes.js';
import type { ReportedVote } from './promise-report.js';
import type { RuleName } from './rules.js';
import type { RunLines } from './run-lines.js';
import type { ModelLoader, SlotModel, SlotState, Step } from './slot-model.js';
import { cached, cacheSize } from './storage/cached.js';
import type { PagedArray } from './storage/pager.js';

/** A line that the module does not allow. */
export interface Violation {
  readonly line: Line;
  readonly rule: RuleName;
  /** Absent for a rule that the module does not decide. */
  readonly conjunct?: Conjunct;
  /** The key of the slot in which it fails. Only for Configure and a report is that not the line's own. */
  readonly slotKey: number;
}

export interface MatcherSettings {
  readonly loadModel: ModelLoader;
  readonly search: SearchOptions;
  /** Whether more lines may follow, so that the ballots of a slot cannot be ranked. */
  readonly isGrowing?: boolean;
  /** Whether only some slots' lines are taken, so that reports cannot be checked. */
  readonly isSliced?: boolean;
  /** Called for a report that is right only because its acceptor has decided that slot. */
  readonly onDecided?: ((promise: Line, decision: Line) => void) | undefined;
}

/** Its ballots and values are renamed, so that it shares its states with other slots. */
interface Slot {
  readonly key: number;
  /** NaN in a run without Configure. */
  readonly number: number;
  readonly encode: (ballot: Ballot) => readonly number[];
  readonly values: Map<number, number>;
  state: SlotState;
}

interface FalseReport {
  readonly index: number;
  readonly key: number;
  readonly step: Step;
}

export class LineMatcher {
  readonly #configurations = new Configurations();
  readonly #lines: RunLines;
  readonly #settings: MatcherSettings;
  readonly #model: SlotModel;
  #acceptors: ReadonlyMap<string, number> = new Map();
  /** By key: the text of a slot's state, the ballot of a floor, the value at a position, or 1 for any other line taken. */
  readonly #stored: PagedArray;
  readonly #active = new Map<number, Slot>();
  /** The highest slot with a line, for each group of a run with Configure. */
  readonly #lastSlots = new Map<number, number>();
  readonly #encoderOfOne = cached((only?: Ballot) => this.#encoder(new Map(only && [[only.key, only]])));
  /** Undefined if there is no report to check. */
  readonly #votes: OwnVotes | undefined;
  /** By node. A merge retries a line in every round, but only the node's own lines can make its report right. */
  readonly #falseReports = new Map<string, FalseReport>();
  #engine: unknown;
  #matched = 0;

  constructor(lines: RunLines, settings: MatcherSettings) {
    this.#lines = lines;
    this.#settings = settings;
    this.#model = settings.loadModel(moduleConstants(lines, settings));
    this.#stored = lines.createArray();
    this.#votes = lines.reports.logged > 0 && settings.isSliced !== true ? new OwnVotes(lines) : undefined;
    for (const value of lines.constants.noOps) this.#stored.set(lines.texts.idOf(value), 1);
  }

  get work(): number {
    return this.#model.work;
  }

  /** Takes the line's step. If that is disabled, returns false and changes nothing. */
  take(line: Line): boolean {
    if (this.#settings.search.expired?.() === true) throw timeoutError(this.#matched, line.logged);
    if (this.#falseReport(line) !== undefined) return false;
    for (const slot of this.#slotsOf(line)) {
      const next = this.#model.next(slot.state, this.#stepOf(line, slot));
      if (next === false) return false;
      slot.state = next;
      if (isSlotLine(line) && slot.number > this.#lastSlot(line))
        this.#lastSlots.set(line.groupId, slot.number);
    }
    if (!isSlotLine(line)) this.#stored.set(line.key, 1);
    if (this.#decidesInOneLog(line)) this.#stored.set(this.#lines.positionKey(line), line.valueId);
    if (line.action === 'Configure') this.#configurations.add(changeOf(line, this.#lines.constants));
    if (
      line.action === 'PromiseAll' &&
      compareBallots(line.ballot, this.#floor(line, line.node) ?? line.ballot) >= 0
    )
      this.#stored.set(this.#lines.acceptorKey(line.groupId, line.node), this.#lines.ballotId(line.ballot));
    this.#votes?.add(line);
    if (this.#falseReports.size > 0) this.#falseReports.delete(line.node);
    this.#matched += 1;
    return true;
  }

  violationOf(line: Line): Violation {
    for (const slot of this.#slotsOf(line)) {
      const step = this.#stepOf(line, slot);
      if (this.#model.next(slot.state, step) === false)
        return { line, slotKey: slot.key, ...this.#model.explain(slot.state, step) };
    }
    const { key, step } = this.#falseReport(line) ?? assert.fail('expected the line to be disabled');
    return { line, slotKey: key, ...this.#model.explain(this.#slot(key).state, step) };
  }

  /** The first slot in which the module rejects the report of a promise. */
  #falseReport(line: Line): FalseReport | undefined {
    if (this.#votes === undefined || (line.action !== 'Promise' && line.action !== 'PromiseAll'))
      return undefined;
    const known = this.#falseReports.get(line.node);
    if (known?.index === line.index) return known;
    for (const [key, votes] of this.#votes.slotsOf(line)) {
      const slot = this.#slot(key);
      let step = this.#reportStep(line, slot, votes);
      if (this.#model.next(slot.state, step) !== false) continue;
      const decision = this.#votes.decision(line.node, key);
      step = this.#reportStep(line, slot, votes, decision);
      if (decision === undefined || this.#model.next(slot.state, step) === false)
        return this.#falseReports.set(line.node, { index: line.index, key, step }).get(line.node);
      this.#settings.onDecided?.(line, decision);
    }
    return undefined;
  }

  #reportStep(line: Line, { encode, values }: Slot, votes: readonly ReportedVote[], decision?: Line): Step {
    // -1 is any value that no line of the slot has.
    const numberOf = (value: string): number => values.get(this.#lines.texts.idOf(value)) ?? -1;
    const reported = votes.map(({ ballot, value }) => [encode(ballot), numberOf(value)] as const);
    const decided = decision === undefined ? [] : [numberOf(decision.value)];
    const promises = this.#promisesOf(line, [line.node], encode);
    return [
      'Report',
      this.#numberOf(line.node),
      encode(line.ballot),
      0,
      false,
      promises,
      [],
      [],
      decided,
      reported,
    ];
  }

  #decidesInOneLog({ action }: Line): boolean {
    return action === 'Decide' && this.#lines.constants.isOneLog === true;
  }

  #lastSlot({ groupId }: Line): number {
    return this.#lastSlots.get(groupId) ?? Number.NEGATIVE_INFINITY;
  }

  #floor(line: Line, node: string): Ballot | undefined {
    const id = this.#stored.get(this.#lines.acceptorKey(line.groupId, node));
    return id === 0 ? undefined : this.#lines.ballotOf(id);
  }

  /** The slots that a line reads. One that reads none is checked in an empty slot. */
  #slotsOf(line: Line): Iterable<Slot> {
    if (line.action === 'Configure') return this.#reconfigured(line);
    if (!isSlotLine(line)) return [this.#createSlot(line.key, Number.NaN, [line], '')];
    return [this.#slot(line.key)];
  }

  /** The first slot of a change and, if no other line has made that change, the slots in use that it covers. */
  *#reconfigured(line: Line): Generator<Slot> {
    const start = Number(line.slot);
    const slotAt = (number: number): Slot => this.#slot(this.#lines.slotKey(line.groupId, String(number)));
    const timeline = this.#configurations.of(line);
    yield slotAt(start);
    if (timeline.at(start)?.start === start) return;
    const end = Math.min(this.#lastSlot(line) + 1, timeline.after(start)?.start ?? Number.POSITIVE_INFINITY);
    const isDense = end - start < this.#lines.length;
    if (isDense) for (let number = start + 1; number < end; number++) yield slotAt(number);
    for (const first of isDense ? [] : this.#lines.firstLines()) {
      const number = Number(first.slot);
      if (first.groupId === line.groupId && start < number && number < end) yield slotAt(number);
    }
  }

  #slot(key: number): Slot {
    const { texts } = this.#lines;
    // A state would keep a replaced engine alive.
    if (this.#active.size >= cacheSize || this.#engine !== this.#model.engine) {
      for (const slot of this.#active.values())
        this.#stored.set(slot.key, texts.idOf(this.#model.save(slot.state)));
      this.#active.clear();
      this.#engine = this.#model.engine;
    }
    return this.#active.getOrInsertComputed(key, () => {
      const id = this.#stored.get(key);
      const number = this.#lines.actions.has('Configure') ? Number(this.#lines.slotOf(key)) : Number.NaN;
      return this.#createSlot(key, number, this.#lines.withKey(key), id === 0 ? '' : texts.textOf(id));
    });
  }

  #createSlot(key: number, number: number, lines: Iterable<Line>, state: string): Slot {
    const ballots = new Map<string, Ballot>();
    const values = new Map<number, number>();
    for (const { ballot, valueId } of lines) {
      if (ballot.key !== '') ballots.set(ballot.key, ballot);
      if (!values.has(valueId)) values.set(valueId, values.size);
    }
    const [only] = ballots.values();
    const encode = ballots.size > 1 ? this.#encoder(ballots) : this.#encoderOfOne(only);
    return { key, number, encode, values, state: this.#model.load(state) };
  }

  #encoder(ballots: ReadonlyMap<string, Ballot>): Slot['encode'] {
    if (this.#settings.isGrowing === true) return ({ code }) => code;
    return ballotRanks(ballots, this.#lines.constants.firstBallot);
  }

  #numberOf(name: string): number {
    const { acceptors } = this.#lines;
    if (this.#acceptors.size < acceptors.size)
      this.#acceptors = new Map(Array.from(acceptors, (acceptor, index) => [acceptor, index + 1]));
    // 0 is any other node.
    return this.#acceptors.get(name) ?? -1;
  }

  #promisesOf(line: Line, acceptors: readonly string[], encode: Slot['encode']): Step[5] {
    const { groupId, ballot } = line;
    return acceptors.map((acceptor) => {
      const floor = this.#floor(line, acceptor);
      const hasPromised =
        floor !== undefined &&
        (floor === ballot || this.#stored.get(this.#lines.promiseKey(groupId, acceptor, ballot)) > 0);
      return [this.#numberOf(acceptor), floor === undefined ? [] : encode(floor), hasPromised];
    });
  }

  #stepOf(line: Line, { number, encode, values }: Slot): Step {
    const { action, node, ballot, valueId } = line;
    const lines = this.#lines;
    const numberOf = (name: string): number => this.#numberOf(name);
    const acceptorsOf = (change: Change | undefined): readonly number[] =>
      change?.acceptors.map(numberOf) ?? [];
    const own = this.#configurations.of(line, node);
    const all = this.#configurations.of(line);
    // The slot is number 1, where a Configure and its rivals start. Earlier changes are moved to 0.
    const configured: Step[6][number][] = [];
    for (const timeline of all.changes.length === 0 ? [] : [own, all]) {
      const change = timeline.at(number);
      const start = action === 'Configure' && change?.start === number ? 1 : 0;
      if (change) configured.push([timeline === own ? numberOf(node) : 0, start, acceptorsOf(change)]);
    }
    const members = acceptorsOf(all.at(number));
    if (action === 'Configure') {
      const acceptors = acceptorsOf(changeOf(line, lines.constants));
      return [action, numberOf(node), [], acceptors, false, [], configured, members];
    }
    const voters = action === 'Propose' ? acceptorNames(own.at(number), lines.constants) : [];
    const promises = this.#promisesOf(line, isAcceptorLine(line) ? [node] : voters, encode);
    const value = values.getOrInsertComputed(valueId, () => values.size);
    const isRequested = this.#stored.get(valueId) > 0;
    if (this.#decidesInOneLog(line)) {
      const earlier = this.#stored.get(lines.positionKey(line));
      // -1 is any value that this group has not logged in the slot.
      const decided = earlier === 0 ? [] : [values.get(earlier) ?? -1];
      return ['DecideInOneLog', numberOf(node), [], value, isRequested, [], configured, members, decided];
    }
    const code = ballot.key === '' ? [] : encode(ballot);
    return [action, numberOf(node), code, value, isRequested, promises, configured, members];
  }
}

/** A growing run needs a new model only when its acceptors have doubled. */
export function acceptorCapacity({ acceptors }: RunLines): number {
  return 2 ** Math.ceil(Math.log2(acceptors.size));
}

function moduleConstants(
  lines: RunLines,
  { isGrowing }: MatcherSettings,
): { readonly [name: string]: TlaValue } {
  const { acceptors, phase1, phase2, firstBallot, waived } = lines.constants;
  const listed = ({ sets }: Quorums): TlaValue =>
    set(sets.map((quorum) => set(quorum.map((name) => acceptors.indexOf(name) + 1))));
  // `stepBelowVote` checks VotesIncrease, because the module's rule covers neither promises nor reports.
  const skipped = [...waived, 'VotesIncrease'];
  if (!lines.actions.has('Request')) skipped.push('WasRequested');
  return {
    Acceptor: interval(1, isGrowing === true ? acceptorCapacity(lines) : lines.acceptors.size),
    InitialAcceptor: interval(1, acceptors.length),
    Quorum1: listed(phase1),
    Quorum2: listed(phase2),
    Size1: phase1.size,
    Size2: phase2.size,
    FirstBallot: (firstBallot && (isGrowing === true ? firstBallot.code : [0])) ?? [],
    Waived: set(skipped),
  };
}
