// A pass tries two concurrent events in both orders, but perhaps with the end of a critical section between them. So this
// search stops a process after each of its events, and lets each other process go on until it needs the next one.
import type { SearchOptions } from '../search/search.js';
import type { BlockMatcher } from '../stream/block-matcher.js';
import type { Checkpoint } from '../stream/checkpoint.js';
import { blockEvents } from '../stream/sizes.js';
import { TakenSteps } from '../stream/taken-steps.js';
import type { TraceEvent } from '../trace.js';
import { type Detour, type Logs, legOf } from './passes.js';
import type { ProcessLogs } from './process-logs.js';
import { advance } from './screen.js';

/** Processes that seldom communicate have quadratically many concurrent pairs, so steps are rationed. */
interface Ration {
  steps: number;
}

/** What each action starts with, besides the length of the run. A frequent action then cannot starve a rare one. */
const initialSteps = 10_000;
/** What the second legs after an event add, so that the end of a long run is searched too. */
const stepsPerEvent = 128;
/** For the legs after the second, in which three or more sections overlap. */
const deepSteps = 1000;

/** An order that may fail. Otherwise, whether every two concurrent events were tried. */
export function findOverlap(
  run: ProcessLogs,
  matcher: BlockMatcher,
  options: SearchOptions,
): Detour | boolean {
  const { processes } = run;
  const stepsPerLeg = Math.ceil(stepsPerEvent / Math.max(8, processes.length));
  const rations = new Map<string | undefined, Ration>();
  const deep: Ration = { steps: deepSteps + run.length };
  // The legs read far apart, so each has its own buffers.
  const logsByLeg: Logs[] = [];
  const cut = new Map<string, number>();
  let isComplete = true;

  function branch(legs: Detour, from: Checkpoint, ration: Ration): Detour | undefined {
    for (const process of processes) {
      if (legs.some((leg) => leg.process === process)) continue;
      if (legs.length === 1) ration.steps = Math.max(0, ration.steps) + stepsPerLeg;
      const before = new Map<string, number>();
      const found = walk(legs, process, from, ration, before);
      if (found !== undefined) return found;
      for (const [name, count] of before) cut.set(name, count);
      if (legs.length === 0) cut.clear();
    }
    return undefined;
  }

  /** @param before receives the entries of the cut that this leg changes */
  function walk(
    legs: Detour,
    process: string,
    from: Checkpoint,
    ration: Ration,
    before: Map<string, number>,
  ): Detour | undefined {
    const pass = { observer: null, checkpoint: from };
    const block: TraceEvent[] = [];
    const fails = (): boolean =>
      block.length > 0 && advance(pass, block.splice(0), matcher, options) !== undefined;
    const failed = (): Detour => [...legs, { process, seq: Infinity }];
    for (const event of legOf((logsByLeg[legs.length] ??= run.open()), process, cut)) {
      const { process: owner = '', seq = 0, action } = event;
      before.getOrInsert(owner, seq);
      if (legs.some((leg) => leg.process === owner)) break;
      // With too many hidden steps, a rejection proves nothing.
      if (--ration.steps < 0 || !pass.checkpoint.isExhaustive) {
        isComplete &&= ration === deep;
        break;
      }
      block.push(event);
      const stops =
        owner === process && legs.length + 1 < processes.length && (legs.length === 0 || deep.steps > 0);
      if ((stops || block.length >= blockEvents) && fails()) return failed();
      if (!stops) continue;
      const next = legs.length > 0 ? deep : rations.getOrInsert(action, { steps: initialSteps + run.length });
      const found = branch([...legs, { process, seq }], pass.checkpoint, next);
      if (found !== undefined) return found;
    }
    return fails() ? failed() : undefined;
  }

  if (matcher.start === undefined) return false;
  return branch([], { ...matcher.start, taken: new TakenSteps() }, { steps: Infinity }) ?? isComplete;
}
