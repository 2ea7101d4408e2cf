// A report of a long run with a growing state stays small.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { PageContent } from '@synod/page';
import { writeFiles } from '@synod/testing';
import { expect, it } from 'vitest';
import { synod } from '../synod.js';

const hotel = String.raw`---- MODULE Hotel ----
EXTENDS Integers, Sequences, FiniteSets
CONSTANT Room
VARIABLES booking, occupant, mailq, revenue
vars == <<booking, occupant, mailq, revenue>>
Init == booking = <<>> /\ occupant = [r \in Room |-> 0] /\ mailq = <<>> /\ revenue = 0
Book(id, r, price) ==
  /\ id = Len(booking) + 1
  /\ booking' = Append(booking, [room |-> r, price |-> price, st |-> "booked"])
  /\ UNCHANGED <<occupant, mailq, revenue>>
CheckIn(id) ==
  /\ id \in DOMAIN booking /\ booking[id].st = "booked" /\ occupant[booking[id].room] = 0
  /\ booking' = [booking EXCEPT ![id].st = "in"]
  /\ occupant' = [occupant EXCEPT ![booking[id].room] = id]
  /\ UNCHANGED <<mailq, revenue>>
CheckOut(id) ==
  /\ id \in DOMAIN booking /\ booking[id].st = "in" /\ Len(mailq) < 3
  /\ booking' = [booking EXCEPT ![id].st = "out"]
  /\ occupant' = [occupant EXCEPT ![booking[id].room] = 0]
  /\ mailq' = Append(mailq, id) /\ revenue' = revenue + booking[id].price
Mail == mailq # <<>> /\ mailq' = Tail(mailq) /\ UNCHANGED <<booking, occupant, revenue>>
Next == \/ \E id \in Nat, r \in Room, price \in 1..200 : Book(id, r, price)
        \/ \E id \in DOMAIN booking : CheckIn(id) \/ CheckOut(id)
        \/ Mail
Spec == Init /\ [][Next]_vars
Occupied == \A r \in Room : occupant[r] # 0 => booking[occupant[r]].st = "in"
InRoom == \A id \in DOMAIN booking : booking[id].st = "in" => occupant[booking[id].room] = id
====`;

function hotelFiles(): Record<string, string> {
  const stays = Array.from({ length: 5000 }, (_, index) => index + 1).flatMap((id) => [
    { action: 'Book', params: { id, r: 1 + (id % 40), price: 1 + (id % 200) } },
    { action: 'CheckIn', params: { id } },
    { action: 'CheckOut', params: { id } },
    { action: 'Mail' },
  ]);
  const lines = [{ trace: 1, spec: 'Hotel' }, ...stays, { action: 'CheckOut', params: { id: 1 } }];
  const rooms = Array.from({ length: 40 }, (_, index) => index + 1);
  return {
    'Hotel.tla': hotel,
    'Hotel.cfg': `CONSTANT Room = {${rooms.join()}} SPECIFICATION Spec INVARIANTS Occupied InRoom`,
    'run.ndjson': lines.map((line) => `${JSON.stringify(line)}\n`).join(''),
  };
}

/** Its counterexample takes 25 MB. */
const growing = {
  'Grow.tla': String.raw`---- MODULE Grow ----
EXTENDS Naturals, Sequences
VARIABLE log
Init == log = <<>>
Next == log' = Append(log, "${'a'.repeat(5000)}")
Short == Len(log) < 100
====`,
  'Grow.cfg': 'INIT Init NEXT Next INVARIANT Short',
};

async function report(files: Record<string, string>, ...args: readonly string[]) {
  const cwd = writeFiles(files);
  const { status } = await synod([...args, '--html', 'report.html'], { cwd });
  const html = readFileSync(join(cwd, 'report.html'), 'utf8');
  expect(status).toBe(1);
  expect(html.length).toBeLessThan(20_000_000);
  return { html, content: JSON.parse(/id="content">(.*?)<\/script>/.exec(html)?.[1] ?? '') as PageContent };
}

it('keeps the states at the divergence of a trace, and at its cause', async () => {
  const { content } = await report(hotelFiles(), 'check', 'run.ndjson', '--spec', 'Hotel.tla');
  const { steps = [], omittedStates } = content.judged?.[0] ?? {};
  expect(steps).toHaveLength(20_001);
  expect(omittedStates).toBeGreaterThan(400);
  const cause = steps.findIndex(({ isCause }) => isCause);
  for (const index of [cause - 1, cause, 19_998, 19_999]) expect(steps[index]?.state).toBeDefined();
});

it('keeps the end of a counterexample', async () => {
  const { content } = await report(growing, 'explore', 'Grow.tla');
  const { states = [], omittedStates = 0 } = content.specification ?? {};
  expect(omittedStates).toBeGreaterThan(0);
  expect(omittedStates + states.length).toBe(101);
});

it('keeps both ends of the text in the report of a folder', async () => {
  const { html } = await report(growing, 'check', '.');
  expect(html).toMatch(/Short is violated[^]*leaves out \d+ lines[^]*101\. Next/);
});
