// Rewrites a trace of Paxos.tla or MultiPaxos.tla as one of ObservedPaxos.

import type { Project } from '@synod/models/internal';
import { canonicalText, compareBallots, elementsOf, nameText, readBallot } from '@synod/models/internal';
import { isArray, type ResultCache } from '@synod/state-space/internal';
import type { Json } from '@synod/tla';
import {
  payloadJson,
  rawPattern,
  type SearchOptions,
  type Trace,
  type TraceEvent,
  type TraceReport,
} from '@synod/trace-validation/internal';
import { checkRun } from './check-run.js';
import type { Action } from './lines.js';
import { loadObservedPaxos } from './slot-model.js';

/** Returns undefined if the trace lacks something that ObservedPaxos needs, such as the ballot of a promise. */
export type StepChecker = (
  trace: Trace,
  files: readonly string[],
  search?: SearchOptions,
) => TraceReport | undefined;

/** Checks the promises, proposals, votes and decisions of such traces, and nothing else that they record. */
export async function stepChecker(project: Project, cache?: ResultCache): Promise<StepChecker> {
  const loadModel = await loadObservedPaxos(project, cache);
  return (trace, files, search = {}) => {
    const observed = asObserved(trace);
    return observed && checkRun({ trace: observed, logs: [files] }, { loadModel, search });
  };
}

function asObserved({ header, events: steps, warnings, leftOut }: Trace): Trace | undefined {
  const none = new Map<string, never>();
  const events: TraceEvent[] = [];
  for (const step of steps) {
    if (step.action === 'Phase1a') continue;
    const [action, ...parameters] = lineOf(step, header.spec === 'MultiPaxos');
    if (action === undefined || !parameters.every((json) => json !== undefined)) return undefined;
    const report = action === 'Promise' ? sentReport(step, parameters) : undefined;
    events.push({
      ...step,
      action,
      parameters:
        report === undefined
          ? { by: 'position', values: parameters.map(rawPattern) }
          : {
              by: 'name',
              values: new Map(Object.entries(report).map(([name, json]) => [name, rawPattern(json)])),
            },
      step: undefined,
      state: none,
      derived: none,
    });
  }
  // Vector clocks still refer to the prepares.
  const loggedClocks = new Map(header.loggedClocks);
  for (const { process = '', clock, place } of steps) {
    const logged = clock?.get(process) ?? 0;
    if (logged > (loggedClocks.get(process)?.logged ?? 0))
      loggedClocks.set(process, { logged, seen: logged, place });
  }
  const constants = new Map(
    [...header.constants].filter(([name]) => name === 'Acceptor' || name === 'Quorum'),
  );
  const fields = { spec: 'ObservedPaxos', constants, loggedClocks, init: none, hidden: [], repeatable: [] };
  return { header: { ...header, ...fields }, events, warnings, leftOut };
}

/** The parameters of a promise with its report, if the event shows the message that was sent. */
function sentReport(
  event: TraceEvent,
  [node = null, ballot = null]: readonly Json[],
): Record<string, Json> | undefined {
  const [sent, ...others] =
    elementsOf(fieldOf(payloadJson(event).state?.['msgs'], '#contains') ?? [], '#set') ?? [];
  const [acc, bal, mbal, mval] = ['acc', 'bal', 'mbal', 'mval'].map((name) => fieldOf(sent, name));
  if (others.length > 0 || acc !== node || bal !== ballot || mbal === undefined || mval === undefined)
    return undefined;
  return { node, ballot, reported: mbal === -1 ? null : { ballot: mbal, value: mval } };
}

/** Whether all logged state follows from the promises and votes so far. State that they do not determine, such as `msgs`, does not. */
export function stateFollowsFromLines({ header, events }: Trace): boolean {
  const { None = 'None' } = Object.fromEntries(header.constants);
  const initial = { maxBal: -1, maxVBal: -1, maxVal: None };
  const acceptors = new Map<string, Readonly<Record<string, Json | undefined>>>();
  const stateOf = (name: string): ReturnType<typeof acceptors.get> => acceptors.get(name) ?? initial;
  const agrees = ([variable, logged]: [string, Json]): boolean =>
    variable in initial &&
    Object.entries(logged ?? {}).every(([name, value]: [string, Json]) => {
      const expected = stateOf(name)?.[variable];
      return expected !== undefined && canonicalText(value) === canonicalText(expected);
    });
  const ordered = header.order === 'total' ? events : events.toSorted((a, b) => (a.seq ?? 0) - (b.seq ?? 0));
  return ordered.every((event) => {
    const [action, node, ...rest] = lineOf(event, header.spec === 'MultiPaxos');
    const name = nameText(node ?? null);
    const [ballot, value] = rest.slice(-2);
    if (action === 'Accept' || action === 'Promise' || action === 'PromiseAll') {
      const [from, to] = [acceptors.get(name)?.['maxBal'], ballot].map((b) => readBallot(b ?? null));
      // The kit may take a lower ballot for a late message, but logged as state it is a lost promise or vote.
      if (from && to && compareBallots(to, from) < 0) return event.state.size + event.derived.size === 0;
      const vote = action === 'Accept' && { maxVBal: ballot, maxVal: value };
      acceptors.set(name, { ...stateOf(name), maxBal: ballot, ...vote });
    }
    if (action !== 'Decide' && event.derived.size > 0) return false;
    return Object.entries(payloadJson(event).state ?? {}).every(agrees);
  });
}

function lineOf(event: TraceEvent, hasSlots: boolean): readonly [Action?, ...(Json | undefined)[]] {
  const { action, params = {}, state } = payloadJson(event);
  const node = event.process ?? 'a node';
  if (action === undefined) return decisionOf(node, event);
  const named = (...formals: string[]): readonly (Json | undefined)[] =>
    formals.map((name, i) => (isArray(params) ? params[i] : fieldOf(params, name)));
  if (hasSlots) {
    if (action === 'Phase1b') return ['PromiseAll', ...named('a', 'b')];
    const [a, b, s, v] = action === 'Phase2a' ? [node, ...named('b', 's', 'v')] : named('a', 'b', 's', 'v');
    if (action === 'Phase2a') return ['Propose', a, s, b, v];
    return action === 'Phase2b' ? ['Accept', a, s, b, v] : [];
  }
  const [acceptor] = named('a');
  const own = (variable: string): Json | undefined => fieldOf(state?.[variable], nameText(acceptor ?? null));
  if (action === 'Phase1b') return ['Promise', acceptor, own('maxBal')];
  if (action === 'Phase2a') return ['Propose', node, ...named('b', 'v')];
  if (action === 'Phase2b') return ['Accept', acceptor, own('maxVBal'), own('maxVal')];
  return [];
}

/** An observation that one value is `chosen`, or is in `Chosen(slot)`. */
function decisionOf(node: string, { derived }: TraceEvent): ReturnType<typeof lineOf> {
  const [[name, { json }] = ['', rawPattern(null)]] = derived;
  const operator = /^(?:(?:V!)?chosen|Chosen\((\d+)\))$/.exec(name);
  const values = elementsOf(fieldOf(json, '#contains') ?? json, '#set');
  if (operator === null || derived.size > 1 || values?.length !== 1) return [];
  return operator[1] === undefined ? ['Decide', node, ...values] : ['Decide', node, operator[1], ...values];
}

function fieldOf(json: Json | undefined, name: string): Json | undefined {
  const isRecord = typeof json === 'object' && json !== null && !isArray(json);
  return isRecord && Object.hasOwn(json, name) ? json[name] : undefined;
}
