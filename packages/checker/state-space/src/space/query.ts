import type { Label } from '@synod/spec';
import { matches } from './pattern.js';
import type { StepQuery } from './state-space.js';

/** Whether transitions with this label match a query. */
export function matchesQuery(
  label: Pick<Label, 'action' | 'parameters'>,
  { action, parameters, or: wildcardLabels }: StepQuery,
): boolean {
  if (wildcardLabels?.has(label.action) === true) return true;
  if (action !== undefined && action !== label.action) return false;
  return parameters.every((pattern, i) => {
    const value = label.parameters[i];
    return pattern === undefined || (value !== undefined && matches(pattern, value));
  });
}
