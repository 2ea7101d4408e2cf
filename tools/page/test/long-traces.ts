import { readFileSync } from 'node:fs';
import { join } from 'node:path';

/**
 * The forgotten-promise trace with 600 stuttering steps after each event.
 * Line n of the original becomes line 601 * (n - 2) + 2.
 */
export function longForgottenPromise(): string {
  const file = join(import.meta.dirname, '../../../traces/executions/paxos-forgotten-promise.ndjson');
  const [header, ...events] = readFileSync(file, 'utf8').trim().split('\n');
  const stuttering = Array.from({ length: 600 }, () => '{"action":"Phase1a","params":{"b":0}}');
  return [header, ...events.flatMap((event) => [event, ...stuttering])].join('\n');
}

/**
 * A trace of a counter and two doors. Line 22 shuts the front door, line 32 shuts the back door, and the tenth event
 * from the end passes through the front door.
 */
export function doors(length: number): { readonly [file: string]: string } {
  const events = new Map([
    [20, '{"action":"Shut","params":["front"]}'],
    [30, '{"action":"Shut","params":["back"]}'],
    [length - 10, '{"action":"Pass","params":["front"]}'],
  ]);
  const lines = Array.from({ length }, (_, index) => events.get(index) ?? '{"action":"Up"}');
  return {
    'log.ndjson': ['{"trace":1,"spec":"Doors"}', ...lines].join('\n'),
    'Doors.tla': String.raw`---- MODULE Doors ----
EXTENDS Naturals
CONSTANT Door
VARIABLES x, open
Init == x = 0 /\ open = [d \in Door |-> TRUE]
Up == x' = x + 1 /\ UNCHANGED open
Shut(d) == open' = [open EXCEPT ![d] = FALSE] /\ UNCHANGED x
Pass(d) == open[d] /\ UNCHANGED <<x, open>>
Next == Up \/ \E d \in Door : Shut(d) \/ Pass(d)
====`,
    'Doors.cfg': 'CONSTANT Door = {front, back} INIT Init NEXT Next',
  };
}
