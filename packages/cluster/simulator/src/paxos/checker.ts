import type { Action, Cluster, NodeId } from '@synod/roles';
import { actionEvent, learnedEvent } from '@synod/roles/internal';
import { isChosen, PaxosMapping } from './refinement.js';
import type { Clock, Run, SimulatedEvent, Violation } from './run.js';

/** The origin of a trace event: its node, its sequence number and its vector clock. */
export interface EventOrigin {
  readonly process: NodeId;
  readonly seq: number;
  readonly clock: Clock;
}

/** Records a run of single-decree Paxos, and checks each safety property whenever an event could violate it. */
export class PaxosChecker {
  readonly mapping: PaxosMapping;
  readonly events: SimulatedEvent[] = [];
  readonly learned: Run['learned'][number][] = [];
  readonly proposed: string[] = [];
  readonly violations: Violation[] = [];
  private readonly moves: () => number;
  private readonly recordsFullState: boolean;

  /**
   * @param moves returns the number of simulation steps (moves) before the current one
   * @param recordsFullState whether each event includes the whole specification state, from the refinement mapping
   */
  constructor(cluster: Cluster, moves: () => number, recordsFullState: boolean) {
    this.mapping = new PaxosMapping(cluster);
    this.moves = moves;
    this.recordsFullState = recordsFullState;
  }

  /** Records a traced action, and checks it against its guards. */
  action({ process, seq, clock }: EventOrigin, action: Action): void {
    const violation = this.mapping.apply(action);
    if (violation !== undefined) this.violate('refinement', violation);
    const { params = {}, state: localState = {} } = actionEvent(action);
    const state = this.recordsFullState ? { ...this.mapping.state() } : localState;
    this.events.push({ action: action.action, params, state, process, seq, clock });
  }

  /** Records that a learner has learned a value, and checks agreement and validity. */
  learn(origin: EventOrigin, bal: number, val: string): void {
    const { process: node } = origin;
    const state = this.recordsFullState ? { state: { ...this.mapping.state() } } : {};
    this.events.push({ ...learnedEvent(val), ...state, ...origin });
    const conflicting = this.learned.find((earlier) => earlier.val !== val);
    this.learned.push({ node, val, bal });
    const prefix = `${node} learned that ${val} is chosen,`;
    if (conflicting !== undefined)
      this.violate('agreement', `${prefix} but ${conflicting.node} had learned ${conflicting.val}.`);
    if (!this.proposed.includes(val)) this.violate('validity', `${prefix} but it was never proposed.`);
    if (!isChosen(this.mapping, val)) this.violate('refinement', `${prefix} but no quorum voted for it.`);
  }

  /** Records a violation, unless one of this type has already been recorded. */
  violate(type: Violation['type'], message: string): void {
    if (this.violations.some((earlier) => earlier.type === type)) return;
    this.violations.push({ type, message, moves: this.moves() + 1 });
  }
}
