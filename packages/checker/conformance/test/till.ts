/** A cash register whose invariants can be violated. The invariant `Partial` cannot be evaluated when `cash` is 9. */
export const tillModule: string = String.raw`---- MODULE Till ----
EXTENDS Integers
VARIABLE cash
Init == cash \in {2, 10}
Pay(n) == cash > 0 /\ cash' = cash - n
Refill == cash < 2 /\ cash' = 2
Next == Refill \/ \E n \in 1..3 : Pay(n)
NeverNegative == cash >= 0
Small == cash < 10
Partial == cash = 9 => <<TRUE>>[cash]
====
`;

export const tillConfig = 'INIT Init\nNEXT Next\nINVARIANTS NeverNegative Small Partial\n';

/** A trace of Till, and the result that every engine must give when invariants are enforced. */
export interface InvariantCase {
  /** Completes the sentence "The invariants …". */
  readonly title: string;
  readonly header?: object;
  readonly events: readonly object[];
  readonly verdict: 'conforms' | 'diverges' | 'could not tell';
  /** A substring of the reported reason. */
  readonly reason?: string;
}

const pay = (n?: number): object => ({ action: 'Pay', ...(n === undefined ? {} : { params: [n] }) });
const at = (process: string): object => ({ process, seq: 0, clock: { [process]: 1 } });
const [refill, negative] = [{ action: 'Refill' }, 'invariant NeverNegative is violated'];

export const invariantCases: readonly InvariantCase[] = [
  { title: 'hold', events: [pay(1), pay(1)], verdict: 'conforms' },
  {
    title: 'are violated in a state that is not logged',
    events: [pay(1), pay(2), refill],
    verdict: 'diverges',
    reason: `:3: ${negative}`,
  },
  {
    title: 'are violated initially',
    header: { init: { cash: 10 } },
    events: [pay(2)],
    verdict: 'diverges',
    reason: ':1: invariant Small is violated in the initial state',
  },
  {
    title: 'are undecided if the state is ambiguous',
    events: [pay()],
    verdict: 'could not tell',
    reason: 'NeverNegative may be violated',
  },
  { title: 'hold if a later event rules out the violation', events: [pay(), pay(1)], verdict: 'conforms' },
  {
    title: 'are violated by a hidden step that the trace needs',
    header: { hidden: ['Pay'] },
    events: [{ state: { cash: -2 } }],
    verdict: 'diverges',
    reason: `:2: ${negative}`,
  },
  {
    title: 'are violated in every order',
    header: { order: 'clock' },
    events: [
      { ...at('a'), ...pay(1) },
      { ...at('b'), ...pay(2) },
    ],
    verdict: 'diverges',
    reason: negative,
  },
  {
    title: 'are violated in every behaviour, though not always the same one',
    header: { init: {} },
    events: [pay(3)],
    verdict: 'diverges',
    reason: 'one of the invariants',
  },
];
