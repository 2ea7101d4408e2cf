import { IntList, TupleTable } from '@synod/spec/internal';
import { isStressTest, renewalOf, type SavedState } from '@synod/state-space/core/internal';
import { type Attempt, type Cut, cutSize, type SearchNode, type Walk } from '../search.js';
import type { PartialOrderSuccessors } from './partial-order-successors.js';

/** The states of a longer trace would bloat the caches of the model's own space, which outlives the search. */
const maxCachedEvents = isStressTest ? 4 : 10_000;

/** That space also lists all steps of an action that is asked for twice, which makes backtracking slow. */
const maxCachedPairs = 1000;

/** An archived run is searched in stages of this many events. The next stage may revise the last quarter. */
const stageEvents = isStressTest ? 8 : 4000;

/** A (cut, state) pair on the search stack, and the processes whose next event has not yet been tried from it. */
interface StackFrame {
  readonly id: number;
  readonly untried: number[];
  hasSuccessor: boolean;
}

/**
 * Searches depth first, visiting each pair once, and stops at the first behaviour that matches every event. This is
 * fast if such a behaviour exists and its events are roughly in the order of the trace's lines.
 *
 * @param goal the number of events to match
 * @returns undecided, with its furthest dead ends, if it visits more than `maxPairs` pairs without getting further, or as many for every 200 events
 */
export function searchDepthFirst(
  successors: PartialOrderSuccessors,
  starts: readonly Int32Array[],
  maxPairs: number,
  goal: number = successors.eventCount,
): Attempt {
  const { processCount: width } = successors;
  const pairs = new TupleTable(width + 1);
  const parents = new IntList();
  const deadEnds: number[] = [];
  const stack: StackFrame[] = [];
  let end: number | undefined;
  let furthest = 0;
  let limit = maxPairs;
  /** Adds a pair if it is new. A cut that contains every event ends the search. */
  const add = (pair: Int32Array, parent: number): void => {
    const before = pairs.size;
    const id = pairs.add(pair);
    if (pairs.size === before) return;
    parents.push(parent);
    const size = successors.size(pair);
    if (size > furthest) limit = maxPairs + Math.min(pairs.size, (maxPairs * size) / 200);
    furthest = Math.max(furthest, size);
    if (size === goal) {
      end = id;
      return;
    }
    stack.push({ id, untried: successors.candidates(pair), hasSuccessor: false });
  };
  const nodeAt = (id: number): SearchNode => ({
    cut: Array.from({ length: width }, (_, process) => pairs.at(id, process)),
    state: pairs.at(id, width),
    walk: (maxSteps) => walkTo(pairs, parents, id, maxSteps),
  });

  for (const start of starts) add(start, -1);
  const pair = new Int32Array(width + 1);
  // Successors are generated one event at a time, because the first one usually succeeds.
  for (let frame = stack.at(-1); frame !== undefined; frame = stack.at(-1)) {
    if (pairs.size > limit) {
      const last = deadEnds.map(nodeAt).filter(({ cut }) => cutSize(cut) === furthest);
      return { end: undefined, deadEnds: last, visited: pairs.size, isDecided: false };
    }
    const { id } = frame;
    const process = frame.untried.pop();
    if (process === undefined) {
      stack.pop();
      if (!frame.hasSuccessor) deadEnds.push(id);
      continue;
    }
    for (let i = 0; i < pair.length; i++) pair[i] = pairs.at(id, i);
    const next: Int32Array[] = [];
    successors.forEachSuccessor(pair, process, (target) => next.push(target.slice()));
    // Add them in reverse, so that the first successor ends up on top of the stack. This favours stuttering steps.
    for (const target of next.toReversed()) add(target, id);
    if (end !== undefined) break;
    frame.hasSuccessor ||= next.length > 0;
  }
  return end === undefined
    ? { end, deadEnds: deadEnds.map(nodeAt), visited: pairs.size, isDecided: true }
    : { end: nodeAt(end), deadEnds: [], visited: pairs.size, isDecided: true };
}

/** Searches a whole run depth first. A long one gets spaces of its own, and only the states that are asked for come back. */
export function searchRunDepthFirst(
  successors: PartialOrderSuccessors,
  starts: readonly Int32Array[],
  maxPairs: number,
): Attempt {
  const { matcher, eventCount, progress } = successors;
  const { isArchived = false } = progress.events;
  const isSmall = eventCount <= maxCachedEvents && maxPairs <= maxCachedPairs;
  if (isSmall && !isArchived) return searchDepthFirst(successors, starts, maxPairs);
  const outer = renewalOf(matcher.space);
  let inner = outer;
  const stage = (cut: Cut, states: readonly SavedState[]): Attempt => {
    successors.matcher = matcher.restricted(inner.renew());
    inner = renewalOf(successors.matcher.space);
    const pairs = states.map((state) => Int32Array.from([...cut, inner.load(state)]));
    const goal = isArchived ? Math.min(eventCount, cutSize(cut) + stageEvents) : eventCount;
    return searchDepthFirst(successors, pairs, maxPairs, goal);
  };
  let result = stage(
    Array.from(starts[0]?.subarray(0, -1) ?? []),
    starts.map((pair) => outer.save(pair.at(-1) as number)),
  );
  while (result.end !== undefined && cutSize(result.end.cut) < eventCount) {
    const { start, steps } = result.end.walk(stageEvents / 4) as Walk;
    const cut = [...result.end.cut];
    for (const { process } of steps) cut[process] = (cut[process] as number) - 1;
    result = stage(cut, [inner.save(start)]);
  }
  successors.matcher = matcher;
  const back = (state: number): number => outer.load(inner.save(state));
  const restored = (node: SearchNode): SearchNode => ({
    cut: node.cut,
    state: back(node.state),
    walk(maxSteps) {
      const { start, steps } = node.walk(maxSteps) as Walk;
      return {
        start: back(start),
        steps: steps.map(({ process, state }) => ({ process, state: back(state) })),
      };
    },
  });
  const end = result.end && restored(result.end);
  const deadEnds = result.deadEnds.map(restored);
  // The failure of a stage proves nothing about the others.
  return { ...result, end, deadEnds, isDecided: isArchived ? end !== undefined : result.isDecided };
}

function walkTo(
  pairs: TupleTable,
  parents: IntList,
  last: number,
  maxSteps: number = Number.POSITIVE_INFINITY,
): Walk {
  const stateColumn = pairs.width - 1;
  const steps: { process: number; state: number }[] = [];
  for (let id = last; ;) {
    const parent = parents.at(id);
    if (parent < 0 || steps.length >= maxSteps)
      return { start: pairs.at(id, stateColumn), steps: steps.toReversed() };
    let process = 0;
    while (pairs.at(id, process) === pairs.at(parent, process)) process++;
    steps.push({ process, state: pairs.at(id, stateColumn) });
    id = parent;
  }
}
