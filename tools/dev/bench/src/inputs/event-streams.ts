// Simulated programs that log events without end. Their specifications are in ../../specs.

/** Returns a random integer from 0 to `limit - 1`. */
export type Random = (limit: number) => number;

/** A line of a trace. It may share objects with its program, so write it before taking the next one. */
export interface Event {
  readonly action: string;
  readonly params: object;
  readonly state?: object;
  readonly derived?: object;
  readonly process?: string;
  readonly seq?: number;
  readonly clock?: Readonly<Record<string, number>>;
}

const event = (action: string, params: object): Event => ({ action, params });

/** A unique name. Names do not sort by age, so that a set does not only grow at its end. */
const nameOf = (serial: number, below: Random): string => `${below(1e6).toString(36)}-${serial}`;

function takeAny(items: string[], below: Random): string | undefined {
  const index = below(items.length);
  const item = items[index];
  items.copyWithin(index, -1).pop();
  return item;
}

export function* bank(below: Random): Generator<Event> {
  const balance = { a: 1e6, b: 1e6, c: 1e6 };
  const account = (index: number) => 'abc'[index % 3] as keyof typeof balance;
  for (let transfers = 1; ; transfers++) {
    const index = below(3);
    const [from, to] = [account(index), account(index + 1 + below(2))];
    const amount = Math.min(balance[from], below(500));
    balance[from] -= amount;
    balance[to] += amount;
    yield { action: 'Transfer', params: { from, to, amount }, state: { balance, transfers } };
  }
}

export function* store(below: Random, keys: number): Generator<Event> {
  const values = new Map<number, string>();
  for (let serial = 0; ; serial++) {
    const k = 1 + below(keys);
    const isPut = below(2) === 0;
    if (isPut) values.set(k, nameOf(serial, below));
    yield event(isPut ? 'Put' : 'Get', { k, v: values.get(k) ?? '' });
  }
}

export function* leases(below: Random): Generator<Event> {
  const live: string[] = [];
  for (let t = 1; ; t++) {
    if (live.length > 0 && below(3) === 0) yield event('Renew', { id: live[below(live.length)], t });
    else if (live.length > 950 + below(100)) yield event('Revoke', { id: takeAny(live, below) });
    else {
      live.push(nameOf(t, below));
      yield event('Grant', { id: live.at(-1), t });
    }
  }
}

export function* queue(below: Random): Generator<Event> {
  for (let head = 0, tail = 0; ;)
    yield tail - head > 950 + below(100)
      ? event('Dequeue', { job: head++ })
      : event('Enqueue', { job: tail++ });
}

export function* oplog(below: Random): Generator<Event> {
  const ops: number[] = [];
  const lengths = { 2: 0, 3: 0 };
  for (let commit = 0; ;) {
    const n = 1 + below(4);
    const copied = Math.max(lengths[2], lengths[3]);
    if ((n === 2 || n === 3) && lengths[n] < ops.length) yield event('Copy', { n, op: ops[lengths[n]++] });
    else if (n === 4 && copied > commit) {
      commit = copied;
      yield event('Commit', { i: commit });
    } else {
      ops.push(below(1e9));
      yield event('Write', { op: ops.at(-1) });
    }
  }
}

export function* files(below: Random): Generator<Event> {
  const open: string[] = [];
  for (let serial = 0; ; serial++) {
    open.push(nameOf(serial, below));
    yield event('Open', { f: open.at(-1) });
    if (below(9) === 0) yield event('Close', { f: takeAny(open, below) });
  }
}

export function* paxos(below: Random): Generator<Event> {
  for (let b = 0; ; b++) {
    const quorum = ['a1', 'a2', 'a3', 'a4', 'a5'].toSpliced(below(5), 1);
    const replies = (action: string) =>
      quorum.map((a) => ({ action, params: { a }, state: { maxBal: { [a]: b } } }));
    yield event('Phase1a', { b });
    yield* replies('Phase1b');
    yield event('Phase2a', { b, v: 'v1' });
    yield* replies('Phase2b');
  }
}

export function* decisions(below: Random): Generator<Event> {
  let votes = 0;
  for (const step of paxos(below))
    yield step.action === 'Phase2b'
      ? { ...step, derived: { chosen: { '#set': ++votes < 3 ? [] : ['v1'] } } }
      : step;
}

export function* buffer(below: Random): Generator<Event> {
  for (let flushed = 0, written = 0; ;) {
    while (written - flushed === 8 || (flushed < written && below(5) < 2)) flushed++;
    yield below(4) === 0 ? event('ReadDisk', { v: flushed }) : event('Write', { v: ++written });
  }
}

/** @param losses the number of messages in 100 that never arrive */
export function* lossy(below: Random, losses: number): Generator<Event> {
  for (let n = 1; ; n++) {
    yield event('Send', { n });
    if (below(100) >= losses) yield event('Receive', { n });
  }
}

export function* gossip(below: Random): Generator<Event> {
  const nodes = [1, 2, 3, 4].map((n) => ({
    n,
    process: `p${n}`,
    total: 0,
    clock: {} as Record<string, number>,
  }));
  const nodeAt = (index: number) => nodes[index % 4] as (typeof nodes)[number];
  for (;;) {
    const node = nodeAt(below(4));
    const { n, process, clock } = node;
    const seq = clock[process] ?? 0;
    clock[process] = seq + 1;
    if (below(2) === 0) yield { process, seq, clock, ...event('Add', { n, total: ++node.total }) };
    else {
      const sender = nodeAt(n + below(3));
      for (const [name, time] of Object.entries(sender.clock)) clock[name] = Math.max(time, clock[name] ?? 0);
      yield { process, seq, clock, ...event('Learn', { n, m: sender.n, total: sender.total }) };
    }
  }
}

export const acceptors: readonly string[] = ['n1', 'n2', 'n3'];

export function* multiPaxos(below: Random): Generator<Event> {
  let ballot = 0;
  const quorum = (): readonly string[] => acceptors.toSpliced(below(3), 1);
  for (let slot = 0; ; slot++) {
    const value = nameOf(slot, below);
    yield event('Request', { node: acceptors[ballot % 3], value });
    if (slot === 0 || below(100) === 0) {
      // The next leader completes the slot of one that has failed.
      for (const action of slot === 0 ? [] : ['Propose', 'Accept'])
        yield event(action, { node: acceptors[ballot % 3], slot, ballot, value });
      ballot += 1 + below(5);
      for (const node of quorum()) yield event('PromiseAll', { node, ballot });
    }
    const leader = acceptors[ballot % 3];
    yield event('Propose', { node: leader, slot, ballot, value });
    for (const node of quorum()) yield event('Accept', { node, slot, ballot, value });
    yield event('Decide', { node: leader, slot, value });
  }
}

export function* forum(below: Random): Generator<Event> {
  for (let u = 0; ; u++) {
    yield event('Join', { u, mail: nameOf(u, below) });
    for (let i = 0; i < 3; i++) yield event('Post', { p: 3 * u + i, u: below(u + 1) });
  }
}

export function* versions(below: Random): Generator<Event> {
  for (;;) yield event('Bump', { k: 1 + below(1000) });
}

export function* ids(below: Random): Generator<Event> {
  for (let i = 1; ; i += 1 + below(3)) yield event('New', { i });
}
