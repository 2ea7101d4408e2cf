import { formals, type LogConstants, type LogEvent } from '@synod/multipaxos';
import type { Label } from '@synod/spec';
import type { TlaValue } from '@synod/tla';

/** The finite values of the constants of ReplicatedLog.tla. */
export interface ModelBounds {
  readonly constants: LogConstants;
  readonly ballots: readonly number[];
  readonly slots: readonly number[];
  readonly commands: readonly string[];
}

/** Every event that could be recorded, enabled or not. */
export function allEvents({
  constants: { acceptors },
  ballots,
  slots,
  commands,
}: ModelBounds): readonly LogEvent[] {
  const proposals = slots.flatMap((s) => commands.map((v) => ({ s, v })));
  return [
    ...ballots.map((b): LogEvent => ({ action: 'Phase1a', params: { b } })),
    ...ballots.flatMap((b) =>
      proposals.map((proposal): LogEvent => ({ action: 'Phase2a', params: { b, ...proposal } })),
    ),
    ...acceptors.flatMap((a): readonly LogEvent[] => [
      ...ballots.map((b): LogEvent => ({ action: 'Phase1b', params: { a, b } })),
      ...ballots.flatMap((b) =>
        proposals.map((proposal): LogEvent => ({ action: 'Phase2b', params: { a, b, ...proposal } })),
      ),
      ...proposals.map((proposal): LogEvent => ({ action: 'Execute', params: { a, ...proposal } })),
      ...slots.map((s): LogEvent => ({ action: 'Snapshot', params: { a, s } })),
      ...slots.map((s): LogEvent => ({ action: 'Install', params: { a, s } })),
    ]),
  ];
}

/** Formats an event like the label of the step that it records, such as `Phase2a(0, 1, v1)`. */
export function textOf({ action, params }: LogEvent): string {
  const values: Readonly<Record<string, string | number>> = params;
  return `${action}(${formals[action].map((name) => values[name]).join(', ')})`;
}

/** The event that records a step. */
export function eventOf({ action, parameters }: Label): LogEvent {
  const names = formals[action as LogEvent['action']];
  const plain = (value: TlaValue | undefined): unknown =>
    typeof value === 'symbol' ? value.description : value;
  const params = Object.fromEntries(names.map((name, at) => [name, plain(parameters[at])]));
  return { action, params } as unknown as LogEvent;
}
