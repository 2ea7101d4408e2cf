import type { LogEvent } from '@synod/multipaxos';
import { ReplicatedLog } from '@synod/multipaxos';
import { explore, instantiate, type StateGraph } from '@synod/spec';
import { modelValue, set } from '@synod/tla';
import { checkGuards } from '../../../multipaxos/src/window/guards.js';
import { initialState } from '../../../multipaxos/src/window/state.js';
import { apply, checkInvariants } from '../../../multipaxos/src/window/validator.js';
import { allEvents, eventOf, type ModelBounds, textOf } from './events.js';

/** The result of trying every event in every state on both the slot window validator and ReplicatedLog. */
export interface WindowComparison {
  readonly states: number;
  /** Events on which the window and ReplicatedLog disagree. */
  readonly mismatches: readonly string[];
  /** The number of events that the window could not decide. */
  readonly inconclusive: number;
  /** Guards that were the only reason for disabling some event: `Phase1b: b > maxBal[a]`. */
  readonly soleGuards: ReadonlySet<string>;
}

/** The state graph of ReplicatedLog's TypeScript transcription, which `synod conform` compares with TLC's graph. */
export function graphOf({ constants, ballots, slots, commands }: ModelBounds): StateGraph {
  const names = (items: readonly string[]) => set(items.map((name) => modelValue(name)));
  const system = instantiate(ReplicatedLog, {
    Command: names(commands),
    Noop: modelValue('noop'),
    Acceptor: names(constants.acceptors),
    Quorum: set(constants.quorums.map(names)),
    Ballot: set(ballots),
    Slot: set(slots),
    None: modelValue('None'),
  });
  return explore(system).graph;
}

/**
 * Tries every event in every state of a model.
 *
 * @param spare the number of slots that the window keeps after all members have compacted them
 */
export function compareWithGraph(bounds: ModelBounds, graph: StateGraph, spare: number): WindowComparison {
  const events = allEvents(bounds);
  const numbers = new Map(events.map((event, at) => [textOf(event), at]));
  const labels = graph.labels.map((label) => numbers.get(textOf(eventOf(label))) ?? -1);
  const [mismatches, soleGuards]: [string[], Set<string>] = [[], new Set()];
  let inconclusive = 0;
  /** A shortest path to each visited state. */
  const paths = new Map<number, readonly LogEvent[]>(graph.initial.map((state) => [state, []]));
  for (const [number, path] of paths) {
    const state = initialState(bounds.constants, { spare, most: 100 });
    for (const event of path) apply(state, event);
    const allowed = new Set<number>();
    for (let at = graph.offsets[number] ?? 0; at < (graph.offsets[number + 1] ?? 0); at += 1) {
      const event = labels[graph.stepLabels[at] as number] as number;
      const target = graph.targets[at] as number;
      allowed.add(event);
      if (!paths.has(target)) paths.set(target, [...path, events[event] as LogEvent]);
    }
    for (const [at, event] of events.entries()) {
      const problem = checkGuards(state, event) ?? checkInvariants(state, event);
      if (problem?.type === 'unjudged') inconclusive += 1;
      else if ((problem === undefined) !== allowed.has(at))
        mismatches.push(`${path.map(textOf).join(' ')} | ${textOf(event)}: ${JSON.stringify(problem)}`);
      if (problem?.type === 'refused' && problem.guards.length === 1)
        soleGuards.add(`${event.action}: ${problem.guards[0]?.guard}`);
    }
  }
  return { states: paths.size, mismatches, inconclusive, soleGuards };
}
