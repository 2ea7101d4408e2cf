import { join } from 'node:path';
import { coordinator } from './coordinator.ts';
import { type Participant, participant } from './participant.ts';
import type { Broadcast, Options, Vote } from './protocol.ts';
import { sharedLog } from './trace.ts';

/** Runs all actors in one process, delivers messages in an order determined by the seed, and writes one trace file. */
export function runInOneProcess({ participants, unable, rules, seed, out }: Options): void {
  const logs = sharedLog(join(out, 'all.ndjson'));
  const mail: (() => void)[] = [];
  const members = participants.map((name) =>
    participant(
      name,
      () => !unable.includes(name),
      rules,
      logs(name),
      (vote) => mail.push(() => deliverToCoordinator(vote)),
    ),
  );
  const deliverToCoordinator = (vote: Vote): void => {
    leader.receive(vote);
    leader.maybeDecide();
  };
  const leader = coordinator(participants, rules, logs('coordinator'), (message) => {
    for (const member of members) mail.push(() => deliverToParticipant(member, message));
  });
  const random = createRandom(seed);
  leader.begin();
  while (mail.length > 0) mail.splice(Math.floor(random() * mail.length), 1)[0]?.();
}

function deliverToParticipant(member: Participant, message: Broadcast): void {
  member.receive(message);
  member.wait();
}

/** A seeded linear congruential generator of numbers in [0, 1). */
function createRandom(seed: number): () => number {
  let state = seed >>> 0;
  const next = (): number => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return state / 2 ** 32;
  };
  // Discard the first outputs, which are similar for similar seeds.
  for (let i = 0; i < 8; i++) next();
  return next;
}
