import type { Label, StateGraph } from '@synod/spec';
import type { Json, TlaValue } from '@synod/tla';
import type { EventLine, TraceLines } from '../../../trace-validation/test/oracle/lines.js';
import { matchesJson } from '../../../trace-validation/test/oracle/matches.js';
import { predecessors } from '../../../trace-validation/test/oracle/predecessors.js';
import { initialStates, type OracleSpace } from '../../../trace-validation/test/oracle/steps.js';

/**
 * The transitions, states and actions covered by all behaviours that match a trace (`taken`), or by only some
 * (`perhaps`).
 */
export interface OracleCoverage {
  readonly taken: readonly string[];
  readonly perhaps: readonly string[];
}

/** A partial behaviour: its cut (one character per event, `x` if matched), its state, and its coverage so far. */
interface PartialBehaviour {
  readonly cut: string;
  readonly state: number;
  readonly covered: ReadonlySet<string>;
}

/**
 * Enumerates every behaviour that a trace allows, and records what each covers: `step 3`, `state 0`, `action A`.
 * Behaviours with the same cut, state and coverage are merged, so the search terminates on cycles. It is deliberately
 * small and slow, and written from the trace format alone.
 *
 * @returns undefined if there is no such behaviour, or more than `maxNodes` partial ones
 */
export function bruteForceCoverage(
  lines: TraceLines,
  space: OracleSpace,
  maxNodes: number,
): OracleCoverage | undefined {
  const { header, events } = lines;
  const { graph } = space;
  const before = predecessors([lines], events);
  const hidden = new Set(header.hidden);
  const nodes = new Map<string, PartialBehaviour>();
  const reach = (cut: string, state: number, covered: readonly string[]): void => {
    const sorted = [...new Set([...covered, `state ${state}`])].toSorted();
    nodes.set(`${cut}|${state}|${sorted.join()}`, { cut, state, covered: new Set(sorted) });
  };
  for (const state of initialStates([lines], space)) reach('.'.repeat(events.length), state, []);
  // Entries added during the iteration are visited too.
  for (const { cut, state, covered } of nodes.values()) {
    if (nodes.size > maxNodes) return undefined;
    for (let step = graph.offsets[state] as number; step < (graph.offsets[state + 1] as number); step++) {
      const { action, parameters } = labelOf(graph, step);
      const to = graph.targets[step] as number;
      const nextCovered = [...covered, `step ${step}`, `action ${action}`];
      if (hidden.has(action)) reach(cut, to, nextCovered);
      for (const next of nextEvents(cut, before)) {
        const event = events[next] as EventLine;
        const isMatch = event.action === undefined || matchesLabel(event, action, parameters, space);
        if (isMatch && matchesObservation(event, to, space)) reach(withEvent(cut, next), to, nextCovered);
      }
    }
    for (const next of nextEvents(cut, before)) {
      const event = events[next] as EventLine;
      if (event.action === undefined && matchesObservation(event, state, space)) {
        reach(withEvent(cut, next), state, [...covered]);
      }
    }
  }
  const ends = [...nodes.values()].filter(({ cut }) => !cut.includes('.'));
  const possible = new Set(ends.flatMap(({ covered }) => [...covered]));
  if (ends.length === 0) return undefined;
  const taken = [...possible].filter((item) => ends.every(({ covered }) => covered.has(item)));
  return {
    taken: taken.toSorted(),
    perhaps: [...possible].filter((item) => !taken.includes(item)).toSorted(),
  };
}

function labelOf({ labels, stepLabels }: StateGraph, step: number): Label {
  return labels[stepLabels[step] as number] as Label;
}

function nextEvents(cut: string, before: readonly (readonly number[])[]): readonly number[] {
  return before.flatMap((needed, event) =>
    cut[event] === '.' && needed.every((earlier) => cut[earlier] === 'x') ? [event] : [],
  );
}

function withEvent(cut: string, event: number): string {
  return `${cut.slice(0, event)}x${cut.slice(event + 1)}`;
}

function matchesLabel(
  { action: eventAction, params = {} }: EventLine,
  action: string,
  parameters: readonly TlaValue[],
  { formals }: OracleSpace,
): boolean {
  if (eventAction !== action) return false;
  return Object.entries(params as { [name: string]: Json }).every(([name, json]) => {
    const position = Array.isArray(params) ? Number(name) : (formals.get(action) ?? []).indexOf(name);
    return matchesJson(json, parameters[position] as TlaValue);
  });
}

function matchesObservation(
  { state = {}, derived = {} }: EventLine,
  after: number,
  space: OracleSpace,
): boolean {
  const { graph, operators } = space;
  const values = graph.values(after);
  return (
    Object.entries(state).every(([name, json]) =>
      matchesJson(json, values[graph.variables.indexOf(name)] as TlaValue),
    ) &&
    Object.entries(derived).every(([name, json]) =>
      matchesJson(json, (operators.get(name) as (state: number) => TlaValue)(after)),
    )
  );
}
