/**
 * The example that `synod init` writes: a specification, a conforming program, and the trace of one run. The files are
 * string constants so that they ship with every installation. None may contain import.meta.url, because the bundler
 * would rewrite it.
 */

/** `Tickets.tla`: a 30-line specification that a newcomer can read quickly. */
export const specification: string = String.raw`------------------------------- MODULE Tickets -------------------------------
\* Seats sold online: a buyer holds a seat for a few minutes, and pays meanwhile.
CONSTANTS Buyer, Seat
VARIABLES held,   \* for each seat, the buyer who holds it, or "nobody"
          paid    \* for each seat, the set of buyers who have paid for it

Init ==
   /\ held = [s \in Seat |-> "nobody"]
   /\ paid = [s \in Seat |-> {}]

Hold(b, s) ==      \* A buyer chooses a free seat.
   /\ held[s] = "nobody"
   /\ paid[s] = {}
   /\ held' = [held EXCEPT ![s] = b]
   /\ UNCHANGED paid

Expire(s) ==       \* The buyer took too long. The seat is free again.
   /\ held[s] # "nobody"
   /\ held' = [held EXCEPT ![s] = "nobody"]
   /\ UNCHANGED paid

Pay(b, s) ==       \* A payment arrives, and the buyer still holds the seat.
   /\ held[s] = b
   /\ held' = [held EXCEPT ![s] = "nobody"]
   /\ paid' = [paid EXCEPT ![s] = paid[s] \cup {b}]

Next == \E s \in Seat : Expire(s) \/ (\E b \in Buyer : Hold(b, s) \/ Pay(b, s))

\* What must be true in every state. No seat is sold twice, and nobody can hold a sold seat.
SoldOnce == \A s \in Seat : \A b, c \in paid[s] : b = c
SoldIsGone == \A s \in Seat : paid[s] # {} => held[s] = "nobody"
=============================================================================
`;

/** `Tickets.cfg`: a model with 25 states. */
export const config: string = String.raw`\* Two buyers and two seats: enough for every mistake, and few enough to try all states.
CONSTANTS
   Buyer = {"alice", "bob"}
   Seat = {"A1", "A2"}
INIT Init
NEXT Next
INVARIANTS SoldOnce SoldIsGone
\* When all seats are sold, nothing more happens. That is not a mistake.
CHECK_DEADLOCK FALSE
`;

/** `tickets.mjs`: plain JavaScript, which runs wherever synod does. */
export const program: string = String.raw`// Sells seats, and logs each step that it takes under the names of Tickets.tla.
export class Tickets {
  held = {};
  paid = {};

  constructor(seats, log = () => {}) {
    this.log = log;
    for (const seat of seats) {
      this.held[seat] = 'nobody';
      this.paid[seat] = [];
    }
  }

  hold(buyer, seat) {
    if (this.held[seat] !== 'nobody' || this.paid[seat].length > 0) return false;
    this.held[seat] = buyer;
    return this.took('Hold', { b: buyer, s: seat });
  }

  expire(seat) {
    if (this.held[seat] === 'nobody') return false;
    this.held[seat] = 'nobody';
    return this.took('Expire', { s: seat });
  }

  pay(buyer, seat) {
    // Delete the next line to see red: a late payment then buys a seat that somebody else holds.
    if (this.held[seat] !== buyer) return false;
    this.held[seat] = 'nobody';
    this.paid[seat].push(buyer);
    return this.took('Pay', { b: buyer, s: seat });
  }

  took(action, params) {
    this.log({ action, params, state: this.state() });
    return true;
  }

  // The variables of Tickets.tla. A set is written { "#set": [...] }.
  state() {
    const paid = Object.entries(this.paid).map(([seat, buyers]) => [seat, { '#set': buyers }]);
    return { held: this.held, paid: Object.fromEntries(paid) };
  }
}
`;

/** `tickets-test.mjs`, for `node --test`. The name is chosen so that vitest and jest ignore it. */
export const test: string = String.raw`// Takes the program through every step that Tickets.tla allows. In each state it also asks for every step that is not
// allowed there, and the program must refuse it. Nobody writes these cases: they follow from the specification.
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'node:test';
import { driveBehaviours, generateBehaviours, specModel } from 'synod/conformance';
import { Tickets } from './tickets.mjs';

const model = await specModel({
  spec: join(import.meta.dirname, 'Tickets.tla'),
  config: join(import.meta.dirname, 'Tickets.cfg'),
});

let tickets;
const adapter = {
  reset() {
    tickets = new Tickets(['A1', 'A2']);
  },
  // Answers false when the program refuses the step.
  step(action, { b, s }) {
    if (action === 'Hold') return tickets.hold(b, s);
    if (action === 'Expire') return tickets.expire(s);
    return tickets.pay(b, s);
  },
  observe: () => tickets.state(),
};

test('the program does what Tickets.tla says', async () => {
  const { behaviours } = generateBehaviours(model.graph(), { cover: 'steps' });
  const { failure } = await driveBehaviours(model, adapter, behaviours);
  assert.ok(!failure, failure && failure.message + '\nThe shortest way to see it: ' + failure.labels.join(', '));
});
`;

/** `run.mjs` runs the program. Its late payment is what exposes the suggested bug. */
export const run: string = String.raw`// An evening at the box office. What happens is written to trace.ndjson, one line a step.
import { appendFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Tickets } from './tickets.mjs';

const file = join(import.meta.dirname, 'trace.ndjson');
const line = (value) => JSON.stringify(value) + '\n';
writeFileSync(file, line({ trace: 1, spec: 'Tickets' }));

const tickets = new Tickets(['A1', 'A2'], (step) => appendFileSync(file, line(step)));
tickets.hold('alice', 'A1');
tickets.expire('A1');
tickets.hold('bob', 'A1');
tickets.pay('alice', 'A1'); // Too late: bob holds the seat now.
tickets.pay('bob', 'A1');
`;

/** `trace.ndjson` as `run.mjs` writes it, as an example for users of other languages. */
export const trace: string = String.raw`{"trace":1,"spec":"Tickets"}
{"action":"Hold","params":{"b":"alice","s":"A1"},"state":{"held":{"A1":"alice","A2":"nobody"},"paid":{"A1":{"#set":[]},"A2":{"#set":[]}}}}
{"action":"Expire","params":{"s":"A1"},"state":{"held":{"A1":"nobody","A2":"nobody"},"paid":{"A1":{"#set":[]},"A2":{"#set":[]}}}}
{"action":"Hold","params":{"b":"bob","s":"A1"},"state":{"held":{"A1":"bob","A2":"nobody"},"paid":{"A1":{"#set":[]},"A2":{"#set":[]}}}}
{"action":"Pay","params":{"b":"bob","s":"A1"},"state":{"held":{"A1":"nobody","A2":"nobody"},"paid":{"A1":{"#set":["bob"]},"A2":{"#set":[]}}}}
`;
