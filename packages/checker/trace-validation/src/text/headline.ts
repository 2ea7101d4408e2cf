import { thousands } from '@synod/tla/internal';
import type {
  DivergenceReport,
  EventReport,
  MismatchReport,
  PrefixReport,
  TraceReport,
} from '../report/report.js';
import { keyText, listedRuns, type SingleInstanceReport, withInstance } from './instances.js';
import { shorten } from './layout.js';

/** The maximum length of an event's text when it is embedded in a longer line. */
const maxEventLength = 80;

/** A short label for each kind of mismatch. */
export const mismatchLabels: { readonly [kind in MismatchReport['kind']]: string } = {
  init: 'initial state mismatch',
  action: 'disabled action',
  parameters: 'parameter mismatch',
  observation: 'state mismatch',
};

/** An abbreviated list of a trace's files. */
export function filesText({ files }: Pick<TraceReport, 'files'>): string {
  const [first = 'no file', ...rest] = files;
  return rest.length > 2 ? `${first} and ${rest.length} more` : files.join(', ');
}

/** Formats an event's location: `trace.ndjson:7`, or `event 7` (1-based) if it has no line. */
export function placeText({ file, line, index }: EventReport): string {
  if (line === undefined) return `${file === undefined ? '' : `${file}, `}event ${index + 1}`;
  return file === undefined ? `line ${line}` : `${file}:${line}`;
}

/** An event's text, truncated for embedding in a longer line. */
export function eventText({ text }: EventReport): string {
  return shorten(text, maxEventLength);
}

/** The mismatch of the first unmatched event, and the matched trace prefix before it. Undefined if that prefix is not in the report. */
export function firstMismatch({
  prefixes,
  first,
}: DivergenceReport): { readonly prefix: PrefixReport; readonly mismatch: MismatchReport } | undefined {
  for (const prefix of prefixes) {
    const mismatch = prefix.next.find(({ event }) => event.index === first.index);
    if (mismatch !== undefined) return { prefix, mismatch };
  }
  return undefined;
}

/** The longest matched prefixes of the trace, starting with the one that precedes the first unmatched event. */
export function orderedPrefixes(divergence: DivergenceReport): readonly PrefixReport[] {
  const { prefixes } = divergence;
  const primary = firstMismatch(divergence)?.prefix;
  return primary === undefined ? prefixes : [primary, ...prefixes.filter((prefix) => prefix !== primary)];
}

/** Whether no initial state matches the trace header's `init`, in which case the events are irrelevant. */
export function contradictsInit(divergence: DivergenceReport): boolean {
  return firstMismatch(divergence)?.mismatch.kind === 'init';
}

/** The module that the trace header names or, if it names none, the model used for validation. */
export function specText({ spec, against }: Pick<TraceReport, 'spec' | 'against'>): string {
  return spec === '' ? against : spec;
}

/** A location in a trace file. It is empty if there is no single location. */
export interface ReportPlace {
  readonly file?: string;
  readonly line?: number;
}

/** The file and line at which to show a divergence. A mismatch of `init` is shown at the header, on line 1. */
export function divergencePlace(divergence: DivergenceReport): ReportPlace {
  const { file, line } = divergence.first;
  const inHeader = contradictsInit(divergence);
  return {
    ...(file === undefined ? {} : { file }),
    ...(line === undefined ? {} : { line: inHeader ? 1 : line }),
  };
}

/** Formats a divergence's location for a message. Falls back to the event number if there is no line number. */
export function divergencePlaceText(divergence: DivergenceReport): string {
  const { file, line } = divergencePlace(divergence);
  return file === undefined || line === undefined ? placeText(divergence.first) : `${file}:${line}`;
}

/** A one-line summary of where and how a trace diverges. Returns undefined if it does not diverge. */
export function headline(report: TraceReport): string | undefined {
  if (report.verdict !== 'diverges') return undefined;
  return runHeadline(listedRuns(report)[0] ?? report);
}

function runHeadline(report: SingleInstanceReport): string {
  const { divergence, key, afterFinal } = report;
  const spec = specText(report);
  if (divergence === undefined) {
    const { reason } = report;
    if (reason !== undefined && report.invariants !== undefined)
      return key === undefined ? reason : withInstance(reason, key);
    if (reason !== undefined) return `${filesText(report)}: ${reason}`;
    return `${filesText(report)}: the trace does not conform to ${spec} (${matchedText(report)})`;
  }
  const { earliest } = divergence;
  const cause = earliest
    ? `; the earliest event that no order matches is ${eventText(earliest)} at ${placeText(earliest)}`
    : '';
  const instance = key === undefined ? '' : `instance ${keyText(key)}; `;
  const progress = afterFinal === true ? 'after its final event' : matchedText(report);
  return `${divergencePlaceText(divergence)}: ${summary(divergence, spec)} (${instance}${processText(divergence.first)}${progress})${cause}`;
}

function summary(divergence: DivergenceReport, spec: string): string {
  const { first } = divergence;
  if (divergence.rule !== undefined) return `${eventText(first)} violates ${divergence.rule.name}`;
  const kind = firstMismatch(divergence)?.mismatch.kind;
  if (kind === 'init') return `no initial state of ${spec} matches the values in "init"`;
  if (first.action === undefined) return `${spec} cannot be in the logged state here`;
  if (kind === 'observation') return `${eventText(first)} does not lead to the logged state`;
  return `${spec} does not allow ${eventText(first)} here`;
}

function processText({ process, seq }: EventReport): string {
  if (process === undefined) return '';
  return `process ${shorten(process, 30)}${seq === undefined ? '' : `, seq ${seq}`}; `;
}

/** Formats the progress, as in `6 of 9 events match`. */
function matchedText({ matched, events }: Pick<TraceReport, 'matched' | 'events'>): string {
  return `${thousands(matched)} of ${thousands(events)} ${events === 1 ? 'event matches' : 'events match'}`;
}
