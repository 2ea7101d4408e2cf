// Looks for a pass that fails, within a budget.
import {
  interruptible,
  isArraySample,
  limitError,
  onDemandOf,
  renewalOf,
  type StateSpace,
  withRenewal,
} from '@synod/state-space/internal';
import { InputError } from '@synod/tla';
import type { TraceReport } from '../report/report.js';
import { BlockMatcher } from '../stream/block-matcher.js';
import type { RunRequest } from '../stream/run-matcher.js';
import type { ProcessLogs } from './process-logs.js';
import { reportPass } from './report-pass.js';
import { findFailingPasses } from './screen.js';

/** The work that is left for the passes. Each event of each pass counts, and so do transitions, loops and recursion. */
export interface Budget {
  work: number;
}

/** @param searched the space of the search, for a model that has none of its own */
export function* failedPass(
  request: RunRequest,
  logs: ProcessLogs,
  searched: StateSpace,
  budget: Budget,
): Generator<void, TraceReport | undefined> {
  const { log, model } = request;
  if (logs.processes.length < 2) return undefined;
  const options = { ...request.options, shrink: false, suggestHidden: false };
  // An event takes longer to order among more processes.
  const weight = Math.ceil(logs.processes.length / 32);
  const mayContinue = (events: number): boolean => (budget.work -= weight * events) > 0;
  try {
    const matcher = interruptible(options.expired, () => {
      const space = 'judge' in model ? searched : (onDemandOf(model) ?? model).space;
      return new BlockMatcher({ ...log.header, order: 'total' }, budgeted(space, budget), options);
    });
    for (const end of findFailingPasses(logs, matcher, {
      ...options,
      mayContinue,
    })) {
      if (end === 'paused') yield;
      if (end === 'paused' || end.status !== 'failed') continue;
      // A custom validator may infer its constants from the later events.
      const length = 'judge' in model ? undefined : end.length;
      const { report, result } = reportPass(
        { ...request, options, length, showsStates: false },
        logs,
        end.observer,
      );
      const isUndefined = result instanceof InputError && result.code === 'evaluation';
      const isViolated = report.invariants?.some((problem) => problem.status === 'violated') === true;
      if (report.verdict === 'diverges' || isViolated || isUndefined)
        return { ...report, events: logs.length };
      if (!mayContinue(logs.length)) break;
    }
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
  }
  return undefined;
}

const elementsPerStep = 200;
/** The default budget then covers about 100 million iterations of a loop, which take a few seconds. */
const operationsPerStep = 2500;

function budgeted(space: StateSpace, budget: Budget): StateSpace {
  const renewal = renewalOf(space);
  let charged = renewal.operations?.() ?? 0;
  const steps: StateSpace['steps'] = (state, query) => {
    const found = [...space.steps(state, query)];
    const transitions = isArraySample(query) ? 0 : Math.max(1, found.length);
    const operations = (renewal.operations?.() ?? 0) - charged;
    charged += operations;
    budget.work -= Math.max(transitions, Math.floor(operations / operationsPerStep));
    // A pass can build far larger states than any that occurred.
    for (const { elements } of renewal.takeScans()) budget.work -= elements / elementsPerStep;
    if (budget.work < 0) throw limitError('the passes take too much work', undefined);
    return found;
  };
  return withRenewal({ ...space, steps }, { ...renewal, renew: () => budgeted(renewal.renew(), budget) });
}
