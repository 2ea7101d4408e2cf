import { encodeData } from '../protocol/data.js';
import { CommandRejectedError, RequestTooLargeError } from '../protocol/errors.js';
import { toRejection } from '../protocol/results.js';
import { type Demand, noDemand, overheadBytes, type QuotaPolicy, type Usage } from '../state/quota.js';
import { historyBytes } from './history.js';
import { parseCommand } from './parse-command.js';
import { badRequest } from './parse-fields.js';
import { createResultBudget } from './range.js';
import { planOperation, type Step } from './run-operation.js';
import { defaultSettings } from './settings.js';
import { isNearSlabLimit } from './slabs.js';
import type { State } from './state.js';

/** A `Set` with deletions can fail to grow from 2 ** 23 elements on. The rest is room for requests in flight. */
const maxKeysPerLease = 8_000_000;

const placeholder = {
  command: encodeData({ type: 'quota', bytes: -1 }),
  result: encodeData(toRejection(badRequest('bytes', 'must be a whole number from 0 on'))),
};

export function createQuotaPolicy(currentState: () => State): QuotaPolicy {
  return {
    usage: () => usageOf(currentState()),
    demand(command) {
      try {
        return demandOf(currentState(), command);
      } catch (error) {
        if (!(error instanceof CommandRejectedError)) throw error;
        const isOversized = error instanceof RequestTooLargeError || error.code === 'too-many-operations';
        // Otherwise the store rejects the command itself, for a more specific reason.
        return isOversized ? { ...noDemand, oversize: error } : noDemand;
      }
    },
    placeholder,
  };
}

/** Without automatic compaction, the history counts, and overwriting a key therefore frees nothing. */
function countsHistory({ settings }: State): boolean {
  return settings.autoCompaction === false;
}

function usageOf(state: State): Usage {
  return {
    quota: state.quota,
    dataBytes: state.bytes + (countsHistory(state) ? historyBytes(state.history) : 0),
    detachedLeases: state.detachedLeases.size,
    maxRequestBytes: state.settings.maxRequestBytes ?? defaultSettings.maxRequestBytes,
    isNearCapacity: state.live.size >= maxKeysPerLease || isNearSlabLimit(state.slabs),
  };
}

function demandOf(state: State, command: unknown): Demand {
  const request = parseCommand(command, state.settings);
  if (request.type === 'grant' && !state.detachedLeases.has(request.id))
    return { ...noDemand, sessionBytes: overheadBytes.detachedLease };
  if (request.type !== 'put' && request.type !== 'delete' && request.type !== 'txn') return noDemand;
  const budget = createResultBudget(true);
  const { step, growthBytes, writtenBytes } = planOperation(state, request, budget, () => true);
  return {
    dataBytes: countsHistory(state) ? writtenBytes : Math.max(0, growthBytes),
    sessionBytes: 0,
    resultBytes: budget.totalBytes - budget.remainingBytes,
    exceedsCapacity: writtenBytes > 0 && (isNearSlabLimit(state.slabs) || usesFullLease(state, step)),
  };
}

function usesFullLease(state: State, step: Step): boolean {
  if (step.type === 'txn') return step.steps.some((child) => usesFullLease(state, child));
  return step.type === 'put' && (state.keysByLease.get(step.lease)?.size ?? 0) >= maxKeysPerLease;
}
