/** A specification with sets and functions, both empty and non-empty, in its variables and parameters. */
export const shelfModule: string = String.raw`---- MODULE Shelf ----
EXTENDS Naturals, Sequences
VARIABLES items, queue, stock, last
Init == items = {} /\ queue = <<>> /\ stock = [tags |-> {"new"}, count |-> <<2, 3>>] /\ last = <<>>
Fill(s) == items' = s /\ last' = <<s, queue>> /\ UNCHANGED <<queue, stock>>
Order(r) == queue = <<>> /\ queue' = <<r.n>> /\ UNCHANGED <<items, stock, last>>
Next == (\E s \in SUBSET {1, 2} : Fill(s)) \/ (\E r \in [n : {1}] : Order(r))
Both == <<items, queue>>
Pending == queue
====
`;

export const shelfConfig = 'INIT Init\nNEXT Next\n';

/** A trace of Shelf that contains `{}`, and the result that every engine must give. */
export interface EmptyObjectCase {
  readonly title: string;
  readonly header?: object;
  readonly events: readonly object[];
  readonly verdict: 'conforms' | 'diverges';
  /** The location and field that the warning names. */
  readonly warning?: string;
}

const fill = (elements: readonly number[], overrides?: object): object => ({
  action: 'Fill',
  params: [{ '#set': elements }],
  ...overrides,
});
const order = { action: 'Order' };
const at = (process: string): object => ({ process, seq: 0, clock: { [process]: 1 } });

export const emptyObjectCases: readonly EmptyObjectCase[] = [
  {
    title: 'matches the empty set and function',
    events: [fill([], { state: { items: {}, queue: {} } })],
    verdict: 'conforms',
  },
  { title: 'rejects a non-empty set', events: [fill([1], { state: { items: {} } })], verdict: 'diverges' },
  { title: 'rejects a nested set', events: [{ state: { stock: { tags: {} } } }], verdict: 'diverges' },
  {
    title: 'rejects a number',
    events: [{ state: { stock: { count: { '#map': [[1, {}]] } } } }],
    verdict: 'diverges',
  },
  {
    title: 'rejects a set in init',
    header: { init: { stock: { tags: {} } } },
    events: [order],
    verdict: 'diverges',
  },
  {
    title: 'matches the empty set as a parameter',
    events: [{ action: 'Fill', params: { s: {} }, state: { items: { '#set': [] } } }],
    verdict: 'conforms',
  },
  {
    title: 'rejects a non-empty set as a parameter',
    events: [{ action: 'Fill', params: [{}], state: { items: { '#set': [1] } } }],
    verdict: 'diverges',
  },
  {
    title: 'matches empty values in a tuple',
    events: [{ action: 'Fill', state: { last: [{}, {}] }, derived: { Both: [{}, {}] } }],
    verdict: 'conforms',
  },
  {
    title: 'rejects a non-empty set in a tuple',
    events: [fill([1], { state: { last: [{}, {}] } })],
    verdict: 'diverges',
  },
  {
    title: 'does not make [] match a set',
    events: [fill([], { state: { last: [{}, []] } }), fill([], { state: { last: [[], []] } })],
    verdict: 'diverges',
  },
  {
    title: 'warns at the first non-empty function',
    events: [{ state: { queue: {} } }, order, { state: { queue: {} } }],
    verdict: 'conforms',
    warning: 'run:4: state.queue',
  },
  {
    title: 'warns about a nested function',
    events: [{ state: { stock: { count: {} } } }],
    verdict: 'conforms',
    warning: 'run:2: state.stock',
  },
  {
    title: 'warns about a parameter',
    events: [{ action: 'Order', params: [{}] }],
    verdict: 'conforms',
    warning: 'run:2: params[0]',
  },
  {
    title: 'warns about an operator',
    events: [{ ...order, derived: { Pending: {} } }],
    verdict: 'conforms',
    warning: 'run:2: derived.Pending',
  },
  {
    title: 'warns about init',
    header: { init: { stock: {} } },
    events: [order],
    verdict: 'conforms',
    warning: 'run:1: init.stock',
  },
  {
    title: 'does not warn if the function is empty in another interleaving',
    header: { order: 'clock' },
    events: [
      { ...at('a'), ...order },
      { ...at('b'), state: { queue: {} } },
    ],
    verdict: 'conforms',
  },
];
