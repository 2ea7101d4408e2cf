// Paxos.tla has no action for a decision, so a run conforms whatever it decides, unless its events observe `chosen`.
import { remarkOn, type Unchecked } from '@synod/checklist/internal';
import { observationJson } from '../events.js';
import type { EventPayload, Trace } from '../trace.js';
import type { TraceReport } from './report.js';

const decisions = { kind: 'decisions', name: 'decisions' } as const;

/** Notices whether the events of a Paxos run have its decisions checked. */
export interface DecisionWatch {
  readonly see: (event: EventPayload) => void;
  /** Lists the decisions of a conforming run if they were not checked. */
  readonly amend: (report: TraceReport) => TraceReport;
}

export function watchDecisions({ spec, format }: Trace['header']): DecisionWatch {
  // A model checker's behaviour has no decisions of a program.
  let applies = format === 'synod' && (spec === 'Paxos' || spec === 'MultiPaxos');
  let hasDecision = false;
  let maySupplyVote = false;
  return {
    see({ action, step, derived }) {
      if (!applies) return;
      // Another module of the same name may have an action that decides.
      if (action !== undefined && !/Phase[12][ab]$/.test(action)) applies = false;
      if (derived.size === 0) return;
      for (const [name, json] of Object.entries(observationJson(derived))) {
        if (!/(?:^|!)(?:chosen|Chosen\(.*\)|log)$/.test(name) || !namesValue(json)) continue;
        hasDecision = true;
        maySupplyVote ||= action === undefined && step !== false;
      }
    },
    amend(report) {
      if (!applies || report.verdict !== 'conforms' || (hasDecision && !maySupplyVote)) return report;
      const check: Unchecked = hasDecision
        ? {
            ...decisions,
            status: 'undecided',
            reason:
              'an event without an action may match a vote that was never logged; add "step": false to each decision',
          }
        : remarkOn(
            decisions,
            'no-decisions',
            `the trace has none; record each as {"step":false,"derived":${exampleFor(report)}}`,
          );
      return { ...report, unchecked: [...(report.unchecked ?? []), check] };
    },
  };
}

/** Amends the report of a trace that is in memory. */
export function withUncheckedDecisions(report: TraceReport, trace: Trace): TraceReport {
  const { see, amend } = watchDecisions(trace.header);
  for (const event of trace.log?.said ?? trace.events) see(event);
  return amend(report);
}

/** The `derived` field of a decision. Only the transcription has an operator for each slot. */
function exampleFor({ spec, engine }: TraceReport): string {
  if (spec === 'Paxos') return '{"chosen":{"#set":[VALUE]}}';
  return engine === 'model' ? '{"Chosen(SLOT)":{"#set":[VALUE]}}' : '{"log":{"SLOT":VALUE}}';
}

/** False for an empty set or log, which says that nothing is decided. */
function namesValue(json: unknown): boolean {
  return typeof json !== 'object' || json === null || Object.values(json).some(namesValue);
}
