// Reads the headers of a run of ObservedRaft or ObservedLog.

import { didYouMean, type TraceHeader } from '@synod/state-space/internal';
import { fromJson, InputError } from '@synod/tla';
import { joinTraces, refuseCausal } from '@synod/trace-validation/internal';
import type { Constants } from './monitor.js';
import { readQuorums } from './quorums.js';
import { serversOf } from './steps.js';

const commonNames = ['Voters', 'FirstIndex', 'Quorums'];

export interface DeclaredConstants extends Omit<Constants, 'voters'> {
  readonly voters: readonly string[] | undefined;
}

/** @throws InputError if the header has a field that the validator would have to ignore */
export function declaredConstants(header: TraceHeader): DeclaredConstants {
  const { spec, constants, hidden, repeatable = [], init, place } = header;
  const sizes = { hidden: hidden.length, repeatable: repeatable.length, init: init.size };
  const [field] = Object.entries(sizes).find(([, size]) => size > 0) ?? [];
  if (field !== undefined) {
    const message = `${field}: not supported for ${spec}, whose traces have every step from the first start of the cluster. Repeated lines need no declaration.`;
    throw new InputError('trace-field', message, place);
  }
  const fail = (name: string, problem: string): never => {
    throw new InputError('constants', `constants.${name}: ${problem}.`, place);
  };
  const constantNames = spec === 'ObservedLog' ? commonNames : [...commonNames, 'AdoptsOnAppend'];
  for (const name of constants.keys()) {
    if (!constantNames.includes(name))
      fail(
        name,
        `a trace of ${spec} can set only ${constantNames.join(', ')}${didYouMean(name, constantNames)}`,
      );
  }
  const [listed, firstIndex = 1, quorumSizes = [], adoptsOnAppend = false] = constantNames.map((name) =>
    constants.get(name),
  );
  const voters = listed === undefined ? undefined : (serversOf(fromJson(listed, { place })) ?? []);
  if (voters?.length === 0) fail('Voters', 'expected a non-empty array of server names or numbers');
  if (!Number.isSafeInteger(firstIndex)) fail('FirstIndex', 'expected an integer');
  if (typeof adoptsOnAppend !== 'boolean') fail('AdoptsOnAppend', 'expected true or false');
  const quorums = readQuorums(quorumSizes, (problem) => fail('Quorums', problem));
  return { voters, firstIndex: firstIndex as number, quorums, adoptsOnAppend: adoptsOnAppend === true };
}

/** @throws InputError unless the files agree on the specification, the constants and an order that is supported */
export function assertSameRun(headers: readonly TraceHeader[]): void {
  // Unlike other specifications, these need no clock to merge files.
  const orderOf = ({ order }: TraceHeader): TraceHeader['order'] =>
    headers.every((header) => header.order === 'total') ? 'clock' : order;
  const joined = joinTraces(
    headers.map((header) => ({ header: { ...header, order: orderOf(header) }, events: [], warnings: [] })),
  );
  refuseCausal(joined.header, `the monitor of ${joined.header.spec}`);
}
