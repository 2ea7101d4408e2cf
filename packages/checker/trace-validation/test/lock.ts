import { readMapping } from '../src/mapping/compile.js';
import type { LogSource } from '../src/mapping/map-log.js';
import { readMappedLog } from '../src/mapping/read-log.js';
import type { TraceReport } from '../src/report/report.js';
import { reportTrace } from '../src/run/check-trace.js';
import { mappingText } from './mapping-log.js';
import { modelOfText } from './text-model.js';

const lock = await modelOfText(
  String.raw`---- MODULE Lock ----
VARIABLE holder
Init == holder = "none"
Acquire(c) == holder = "none" /\ holder' = c
Release(c) == holder = c /\ holder' = "none"
Next == \E c \in {"a", "b"} : Acquire(c) \/ Release(c)
NeverB == holder # "b"
====`,
  'INIT Init NEXT Next INVARIANT NeverB',
);

/** Rules for messages with the fields `client` and `key`, under the path `at`. */
export function fieldRules(at = '$', key = 'msg'): readonly object[] {
  return [
    { when: { [`${at}.${key}`]: 'acquired' }, action: 'Acquire', params: [`${at}.client`] },
    { when: { [`${at}.${key}`]: 'released' }, action: 'Release', params: [`${at}.client`] },
    { ignore: true },
  ];
}

/** Rules for messages that end in `acquired by a`. */
export function textRules(path: string): readonly object[] {
  return [
    { when: { [path]: { match: 'acquired by (?<c>\\S+)$' } }, action: 'Acquire', params: ['$<c>'] },
    { when: { [path]: { match: 'released by (?<c>\\S+)$' } }, action: 'Release', params: ['$<c>'] },
    { ignore: true },
  ];
}

/** Validates a log against a lock with the clients a and b. */
export async function validateLock(
  fields: object,
  source: LogSource,
  invariants = false,
): Promise<TraceReport> {
  const mapping = readMapping(mappingText({ spec: 'Lock', ...fields }), 'm.json');
  return reportTrace(await readMappedLog(mapping, source), lock, [source.file], { invariants });
}
