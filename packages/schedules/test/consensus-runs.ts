// Correct runs in which the given members decide one value.

export type Line = readonly [action: string, params?: object, state?: object];
type Run = (members: readonly (string | number)[], round?: number, value?: string) => readonly Line[];

const paxosRun: Run = (members, round = 1, v = 'x') => {
  const b = round * 1_000_000_007;
  return [
    ['Phase1a', { b }],
    ...members.map((a): Line => ['Phase1b', { a }, { maxBal: { [a]: b } }]),
    ['Phase2a', { b, v }],
    ...members.map((a): Line => ['Phase2b', { a }, { maxVBal: { [a]: b }, maxVal: { [a]: v } }]),
  ];
};

const observedPaxosRun: Run = (members, round = 1, value = 'x') => {
  const ballot = [round, 'p'];
  return [
    ['Request', { node: 'client', value }],
    ...members.map((node): Line => ['Promise', { node, ballot }]),
    ['Propose', { node: 'p', ballot, value }],
    ...members.map((node): Line => ['Accept', { node, ballot, value }]),
    ['Decide', { node: 'p', value }],
  ];
};

/** Each term appends one entry. */
export const raftRun: Run = (members, term = 1, command = 'x') => [
  ...members.map((server): Line => ['Vote', [server, members[0], term]]),
  ...members.map((server): Line => ['Store', [server, term, term, command]]),
  ['Commit', [members[0], term]],
  ['Apply', [members[0], term, term, command]],
];

interface Protocol {
  readonly name: string;
  readonly constant: string;
  readonly run: Run;
}

export const protocols: readonly [Protocol, Protocol, Protocol] = [
  { name: 'Paxos', constant: 'Acceptor', run: paxosRun },
  { name: 'ObservedPaxos', constant: 'Acceptor', run: observedPaxosRun },
  { name: 'ObservedRaft', constant: 'Voters', run: raftRun },
];
