// Single-decree Paxos over a network that loses and reorders messages, logged for the kit and for Paxos.tla.
import { randomNumbers } from '@synod/spec/internal';

export type Bug = 'few promises' | 'ignores votes' | 'ignores promise' | 'few votes';

const Acceptor = ['a', 'b', 'c', 'd', 'e'];

export function networkRun(seed: number, bug?: Bug, length = 40) {
  const random = randomNumbers(seed);
  const below = (n: number) => Math.floor(random() * n);
  const nodes = Acceptor.map((name) => ({
    name,
    clock: {} as Record<string, number>,
    maxBal: -1,
    vote: { ballot: -1, value: '' },
  }));
  type Node = (typeof nodes)[number];
  const inFlight: (() => void)[] = [];
  const events: { stamp: object; ObservedPaxos: object; Paxos: object }[] = [];
  const log = ({ name, clock }: Node, [action, ...params]: unknown[], Paxos: object) => {
    const seq = clock[name] ?? 0;
    clock[name] = seq + 1;
    const stamp = { process: name, seq, clock: { ...clock } };
    events.push({ stamp, ObservedPaxos: { action, params: [name, ...params] }, Paxos });
  };
  const send = (from: Node, to: Node, receive: () => void) => {
    const sent = Object.entries(from.clock);
    if (below(10) === 0) return;
    inFlight.push(() => {
      for (const [name, time] of sent) to.clock[name] = Math.max(time, to.clock[name] ?? 0);
      receive();
    });
  };
  const propose = (leader: Node, ballot: number, value: string) => {
    log(leader, ['Propose', ballot, value], { action: 'Phase2a', params: [ballot, value] });
    let votes = 0;
    const onVote = () => {
      if (++votes === (bug === 'few votes' ? 2 : 3))
        log(leader, ['Decide', value], { step: false, derived: { chosen: { '#set': [value] } } });
    };
    for (const node of nodes)
      send(leader, node, () => {
        if (ballot < node.maxBal && bug !== 'ignores promise') return;
        Object.assign(node, { maxBal: ballot, vote: { ballot, value } });
        const state = { maxVBal: { [node.name]: ballot }, maxVal: { [node.name]: value } };
        log(node, ['Accept', ballot, value], { action: 'Phase2b', params: [node.name], state });
        send(node, leader, onVote);
      });
  };
  const prepare = (leader: Node, ballot: number) => {
    const own = { ballot: 0, value: `value ${ballot}` };
    log(leader, ['Request', own.value], { action: 'Phase1a', params: [ballot] });
    const votes: Node['vote'][] = [];
    const onPromise = (vote: Node['vote']) => {
      if (votes.push(vote) !== (bug === 'few promises' ? 2 : 3)) return;
      const highest = votes.reduce((a, b) => (b.ballot > a.ballot ? b : a), own);
      propose(leader, ballot, (bug === 'ignores votes' ? own : highest).value);
    };
    for (const node of nodes)
      send(leader, node, () => {
        const { name, maxBal, vote } = node;
        if (ballot <= maxBal) return;
        node.maxBal = ballot;
        log(node, ['Promise', ballot], {
          action: 'Phase1b',
          params: [name],
          state: { maxBal: { [name]: ballot } },
        });
        send(node, leader, () => onPromise(vote));
      });
  };
  for (let ballot = 0; events.length < length;) {
    if (inFlight.length === 0 || below(15) === 0) prepare(nodes[below(5)] as Node, (ballot += 1 + below(9)));
    else inFlight.splice(below(inFlight.length), 1)[0]?.();
  }
  return (spec: 'ObservedPaxos' | 'Paxos', order = 'total') => [
    { trace: 1, spec, order, constants: { Acceptor } },
    ...events.map((event) => ({ ...event[spec], ...(order !== 'total' && event.stamp) })),
  ];
}
