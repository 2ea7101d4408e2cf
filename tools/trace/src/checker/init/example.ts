/**
 * The example that `synod init` writes: a specification, a conforming program, and the trace of one run. The files are
 * string constants so that they ship with every installation. None may contain import.meta.url, because the bundler
 * would rewrite it.
 */

/** `Tickets.tla`: a short specification that a newcomer can read quickly. */
export const specification: string = String.raw`------------------------------- MODULE Tickets -------------------------------
\* An online ticket shop: a buyer holds a seat, and must pay before the hold expires.
CONSTANTS Buyer, Seat
ASSUME "none" \notin Buyer
VARIABLES held,   \* for each seat, the buyer who holds it, or "none"
          paid    \* for each seat, the set of buyers who have paid for it

Init ==
   /\ held = [s \in Seat |-> "none"]
   /\ paid = [s \in Seat |-> {}]

Hold(b, s) ==      \* A buyer chooses a free seat.
   /\ held[s] = "none"
   /\ paid[s] = {}
   /\ held' = [held EXCEPT ![s] = b]
   /\ UNCHANGED paid

Expire(s) ==       \* The hold expires, and the seat is free again.
   /\ held[s] # "none"
   /\ held' = [held EXCEPT ![s] = "none"]
   /\ UNCHANGED paid

Pay(b, s) ==       \* A payment arrives, and the buyer still holds the seat.
   /\ held[s] = b
   /\ held' = [held EXCEPT ![s] = "none"]
   /\ paid' = [paid EXCEPT ![s] = paid[s] \cup {b}]

Next == \E s \in Seat : Expire(s) \/ (\E b \in Buyer : Hold(b, s) \/ Pay(b, s))

\* Every behaviour starts in Init, and each of its steps satisfies Next or stutters (changes nothing).
Spec == Init /\ [][Next]_<<held, paid>>

\* Invariants: no seat is sold twice, and a sold seat cannot be held.
SoldOnce == \A s \in Seat : \A b, c \in paid[s] : b = c
SoldSeatNotHeld == \A s \in Seat : paid[s] # {} => held[s] = "none"
=============================================================================
`;

/** `Tickets.cfg`: a model with 25 states. */
export const config: string = String.raw`\* Two buyers and two seats: enough to expose bugs, and small enough to explore every state.
CONSTANTS
   Buyer = {"alice", "bob"}
   Seat = {"A1", "A2"}
SPECIFICATION Spec
INVARIANTS SoldOnce SoldSeatNotHeld
\* No action is enabled once all seats are sold. That is expected, so do not report a deadlock.
CHECK_DEADLOCK FALSE
`;

/** `TicketsSoldOut.cfg`: a second model of the same module. */
export const failingConfig: string = String.raw`\* This model must fail: the last seat can be sold, and then no action is enabled.
\* synod: expect deadlock
CONSTANTS
   Buyer = {"alice", "bob"}
   Seat = {"A1"}
SPECIFICATION Spec
`;

/** `tickets.mjs`: plain JavaScript, which runs wherever synod does. */
export const program: string = String.raw`// Sells seats, and records each step with the action and variable names of Tickets.tla.
export class Tickets {
  held = {};
  paid = {};

  constructor(seats, log = () => {}) {
    this.log = log;
    for (const seat of seats) {
      this.held[seat] = 'none';
      this.paid[seat] = new Set();
    }
  }

  hold(buyer, seat) {
    if (this.held[seat] !== 'none' || this.paid[seat].size > 0) return false;
    this.held[seat] = buyer;
    return this.record('Hold', { b: buyer, s: seat });
  }

  expire(seat) {
    if (this.held[seat] === 'none') return false;
    this.held[seat] = 'none';
    return this.record('Expire', { s: seat });
  }

  pay(buyer, seat) {
    // Delete the next line to make the checks fail: a late payment then buys a seat that another buyer holds.
    if (this.held[seat] !== buyer) return false;
    this.held[seat] = 'none';
    this.paid[seat].add(buyer);
    return this.record('Pay', { b: buyer, s: seat });
  }

  record(action, params) {
    this.log({ action, params, state: this.state() });
    return true;
  }

  // The variables of Tickets.tla.
  state() {
    return { held: this.held, paid: this.paid };
  }
}
`;

/** `tickets-test.mjs`, for `node --test`. The name is chosen so that vitest and jest ignore it. */
export const test: string = String.raw`// Drives the program through every transition of Tickets.tla. In each state it also attempts every disabled action,
// which the program must reject. The test cases are generated from the specification.
import { join } from 'node:path';
import { test } from 'node:test';
import { assertConforms } from 'synod/conformance';
import { Tickets } from './tickets.mjs';

let tickets;
const adapter = {
  reset() {
    tickets = new Tickets(['A1', 'A2']);
  },
  // Returns false if the program rejects the action.
  step(action, { b, s }) {
    if (action === 'Hold') return tickets.hold(b, s);
    if (action === 'Expire') return tickets.expire(s);
    return tickets.pay(b, s);
  },
  observe: () => tickets.state(),
};

const spec = join(import.meta.dirname, 'Tickets.tla');

// events names the actions that the program knows. A variable or an entry that observe() omits is a failure.
const options = { events: ['Hold', 'Expire', 'Pay'] };

test('the program conforms to Tickets.tla', () => assertConforms(spec, adapter, options));
`;

/** `run.mjs`: a sample scenario. It includes a late payment, which exposes the bug that users are invited to add. */
export const runScript: string = String.raw`// Runs a sample scenario and records it in trace.ndjson, one event per line.
import { appendFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Tickets } from './tickets.mjs';

const file = join(import.meta.dirname, 'trace.ndjson');
// A trace encodes a set as { "#set": [...] }.
const encode = (_, value) => (value instanceof Set ? { '#set': [...value] } : value);
const line = (value) => JSON.stringify(value, encode) + '\n';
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
{"action":"Hold","params":{"b":"alice","s":"A1"},"state":{"held":{"A1":"alice","A2":"none"},"paid":{"A1":{"#set":[]},"A2":{"#set":[]}}}}
{"action":"Expire","params":{"s":"A1"},"state":{"held":{"A1":"none","A2":"none"},"paid":{"A1":{"#set":[]},"A2":{"#set":[]}}}}
{"action":"Hold","params":{"b":"bob","s":"A1"},"state":{"held":{"A1":"bob","A2":"none"},"paid":{"A1":{"#set":[]},"A2":{"#set":[]}}}}
{"action":"Pay","params":{"b":"bob","s":"A1"},"state":{"held":{"A1":"none","A2":"none"},"paid":{"A1":{"#set":["bob"]},"A2":{"#set":[]}}}}
`;
