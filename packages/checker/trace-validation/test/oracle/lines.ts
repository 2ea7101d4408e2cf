import type { Json } from '@synod/tla';

/** Variables, operators or parameters by name, as trace JSON. */
export type JsonObject = { readonly [name: string]: Json };

/** The first line of a trace, as JSON.parse returns it. */
export interface HeaderLine {
  readonly trace: 1;
  readonly spec: string;
  readonly constants?: JsonObject;
  readonly model?: string;
  readonly init?: JsonObject;
  readonly hidden?: readonly string[];
  readonly order?: 'total' | 'clock' | 'interval';
  readonly meta?: Json;
}

/** The fields of an event that describe its step. */
export interface Payload {
  readonly action?: string;
  readonly params?: JsonObject | readonly Json[];
  readonly state?: JsonObject;
  readonly derived?: JsonObject;
  readonly meta?: Json;
}

/** An event: any line after the header. */
export interface EventLine extends Payload {
  readonly process?: string;
  readonly seq?: number;
  readonly clock?: { readonly [process: string]: number };
  readonly start?: number;
  readonly end?: number;
}

/** A trace as raw JSON lines. */
export interface TraceLines {
  readonly header: HeaderLine;
  readonly events: readonly EventLine[];
}

/** The text of a trace. */
export function textOf({ header, events }: TraceLines): string {
  return [header, ...events].map((line) => `${JSON.stringify(line)}\n`).join('');
}

/** The inverse of {@link textOf}. */
export function linesOf(text: string): TraceLines {
  const [header, ...events] = text
    .trimEnd()
    .split('\n')
    .map((line) => JSON.parse(line) as unknown);
  return { header: header as HeaderLine, events: events as EventLine[] };
}
