import { limitError, type StateSpace } from '@synod/state-space/internal';
import { findOverlap } from '../causal/overlaps.js';
import { eventsOf, passHeader } from '../causal/passes.js';
import { ProcessLogs } from '../causal/process-logs.js';
import { traceOf } from '../events.js';
import { checkSearchOptions } from '../search/options.js';
import type { SearchOptions } from '../search/search.js';
import { BlockMatcher } from '../stream/block-matcher.js';
import { untriedOverlaps } from '../text/causal.js';
import type { Trace } from '../trace.js';
import { type Validation, validateRun } from './validate.js';

/**
 * Checks whether a trace is a behaviour of a specification. It considers every state and every consistent cut of the
 * trace, so the result does not depend on the search order. If a causal trace diverges, the result is that of a
 * totally ordered copy: the pass or the overlap that fails.
 *
 * @throws InputError if the trace uses a name that the specification lacks; `no-actions` if the result depends on
 * transition labels that do not identify an action; `limit` if a limit is reached
 */
export function validateTrace(trace: Trace, space: StateSpace, options: SearchOptions = {}): Validation {
  const ignored = checkSearchOptions(options, 'validateTrace');
  const validation = validateRun({ trace, space }, options);
  if (!validation.outcome.conforms) return validation;
  const overlap = trace.header.order === 'causal' ? validateOverlap(trace, space, options) : undefined;
  return overlap ?? { ...validation, warnings: [...validation.warnings, ...ignored] };
}

function validateOverlap(trace: Trace, space: StateSpace, options: SearchOptions): Validation | undefined {
  const logs = new ProcessLogs([]).add(trace.events);
  const matcher = new BlockMatcher({ ...trace.header, order: 'total' }, space, {
    ...options,
    invariants: false,
  });
  const header = passHeader(trace.header, null, logs.gap);
  const found = findOverlap(logs, matcher, options, (detour) => {
    const events = [...eventsOf(logs.open(), detour)];
    const overlap = validateRun({ trace: traceOf({ ...trace, header }, events), space }, options);
    return overlap.outcome.conforms ? undefined : overlap;
  });
  if (found === 'some') throw limitError(untriedOverlaps.reason, trace.header.place);
  return typeof found === 'object' ? found : undefined;
}
