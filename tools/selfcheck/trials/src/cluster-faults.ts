import { setTimeout as delay } from 'node:timers/promises';
import type { Members } from './trial-members.js';
import { countFault, type Findings } from './trial-report.js';

/** Chance from a seed: numbers from 0 up to 1 (excluded). */
export type Chance = () => number;

/** One of some, by chance. */
export function oneOf<T>(chance: Chance, some: readonly [T, ...T[]]): T {
  return some[Math.floor(chance() * some.length)] ?? some[0];
}

/** Something that goes wrong with one member for a while. */
type Fault = 'kill' | 'pause' | 'partition' | 'slow disk' | 'failing disk' | 'wrong clock';

/** The longest time for which a fault lasts, in milliseconds: longer than an election. */
const longest = 1500;

interface Victim {
  readonly members: Members;
  readonly id: string;
  /** The milliseconds that it lasts. */
  readonly time: number;
  /** From 0 up to 1 (excluded): chooses among the ways of a fault. */
  readonly how?: number;
}

/** Lets one fault come about. Resolves when it is over. */
export async function cause(fault: Fault, victim: Victim, findings: Pick<Findings, 'faults'>): Promise<void> {
  countFault(findings, fault);
  await faults[fault]({ how: 0, ...victim });
}

const faults: Readonly<Record<Fault, (victim: Required<Victim>) => Promise<void>>> = {
  async kill({ members, id, time }) {
    await members.end(id);
    await delay(time / 3);
    await members.start(id);
  },
  async pause({ members, id, time }) {
    members.signal(id, 'SIGSTOP');
    await delay(time);
    members.signal(id, 'SIGCONT');
  },
  /** Messages are lost both ways, or one way only. */
  async partition({ members, id, time, how }) {
    const others = members.ids.filter((other) => other !== id);
    members.trouble(id, { losesFrom: how < 0.75 ? others : [], losesTo: how > 0.25 ? others : [] });
    await delay(time);
    members.trouble(id, { losesFrom: [], losesTo: [] });
  },
  async 'slow disk'({ members, id, time, how }) {
    members.trouble(id, { diskDelay: 20 + how * 200 });
    await delay(time);
    members.trouble(id, { diskDelay: 0 });
  },
  /** The member must end by itself, and goes on with what its disk has. */
  async 'failing disk'({ members, id, time }) {
    const ended = members.untilEnded(id);
    members.trouble(id, { diskFails: true });
    await Promise.race([ended, delay(longest, undefined, { ref: false })]);
    await faults.kill({ members, id, time, how: 0 });
  },
  /** A clock jumps by up to a day, and runs four times as fast or as slow. */
  async 'wrong clock'({ members, id, time, how }) {
    members.trouble(id, { jump: (how - 0.5) * 2 * 86_400_000, speed: how < 0.5 ? 0.25 : 4 });
    await delay(time);
    members.trouble(id, { speed: 1 });
  },
};

const allFaults = Object.keys(faults) as [Fault, ...Fault[]];

/** Has up to three members fail, each in its own way and time. Resolves when all is well again. */
export async function disturb(members: Members, chance: Chance, findings: Findings): Promise<void> {
  const leader = await members.leader();
  const others = members.ids.filter((id) => id !== leader);
  if (chance() < 0.5) others.reverse();
  // The leader is the one whose faults matter most.
  const order = chance() < 0.3 ? [...others, leader] : [leader, ...others];
  const victims = order.slice(0, oneOf(chance, [1, 1, 2, 2, 3]));
  await Promise.all(
    victims.map(async (id) => {
      const fault = oneOf(chance, allFaults);
      const [from, time, how] = [chance() * 400, 200 + chance() * (longest - 200), chance()];
      await delay(from);
      await cause(fault, { members, id, time, how }, findings);
    }),
  );
}

/** Kills and pauses members again and again, until there is enough of it. Then all of them run. */
export async function disturbUntil(
  enough: AbortSignal,
  members: Members,
  chance: Chance,
  findings: Findings,
): Promise<void> {
  const { ids, failures } = members;
  while (!enough.aborted && failures.length === 0) {
    await delay(chance() * 1200);
    const victim = oneOf(chance, ids as [string, ...string[]]);
    const what = chance();
    // Now and then no majority is left.
    const next = what > 0.15 && what < 0.3 ? [ids[(ids.indexOf(victim) + 1) % ids.length] ?? victim] : [];
    const fault = what < 0.15 ? 'pause' : 'kill';
    const time = fault === 'pause' ? longest : chance() * 900;
    // If one does not start again, the failures of the members say why.
    const caused = [...new Set([victim, ...next])].map((id) => cause(fault, { members, id, time }, findings));
    await Promise.allSettled(caused);
  }
}

/** A part of a round that is played on purpose, and not drawn by chance. */
export type Scenario = 'paused leader' | 'cut-off leader' | 'new leader' | 'lost answers';

/** The load of clients, as far as a scenario needs it. */
export interface Load {
  /** Resolves when a write that was begun after the call is acknowledged. @throws if nobody answers for long */
  readonly written: () => Promise<void>;
  /** Asks one member about many keys, again and again, for so many milliseconds. */
  readonly ask: (member: string, time: number) => Promise<void>;
}

interface ScenarioOptions extends Load {
  readonly members: Members;
  readonly findings: Findings;
}

/** A leader whom nobody follows any more is asked. It must not answer from its old state. */
async function oldLeader(
  { members, ask, written }: ScenarioOptions,
  begin: (id: string) => void,
  end: (id: string) => void,
): Promise<void> {
  const old = await members.leader();
  begin(old);
  let asked: Promise<void> | undefined;
  try {
    await members.leader(old);
    await written();
    // The questions wait for it, and it reads them first when it goes on.
    asked = ask(old, 500);
    await delay(50);
  } finally {
    end(old);
  }
  await asked;
}

/** All scenarios by their names. */
export const scenarios: Readonly<Record<Scenario, (options: ScenarioOptions) => Promise<void>>> = {
  'paused leader': (options) =>
    oldLeader(
      options,
      (id) => options.members.signal(id, 'SIGSTOP'),
      (id) => options.members.signal(id, 'SIGCONT'),
    ),
  'cut-off leader': (options) => {
    const { members } = options;
    const others = (id: string): readonly string[] => members.ids.filter((other) => other !== id);
    return oldLeader(
      options,
      (id) => members.trouble(id, { losesFrom: others(id), losesTo: others(id) }),
      (id) => members.trouble(id, { losesFrom: [], losesTo: [] }),
    );
  },
  /** The others are asked from the death of a leader on: one of them leads next, and must not answer too early. */
  async 'new leader'({ members, findings, ask, written }) {
    const id = await members.leader();
    await written();
    const others = members.ids.filter((other) => other !== id);
    await Promise.all([
      cause('kill', { members, id, time: 900 }, findings),
      ...others.map((other) => ask(other, 1000)),
    ]);
  },
  /** Two leaders are killed while commands are on their way: clients send them again, and they must run once. */
  async 'lost answers'({ members, findings }) {
    for (let times = 0; times < 2; times += 1)
      await cause('kill', { members, id: await members.leader(), time: 300 }, findings);
  },
};
