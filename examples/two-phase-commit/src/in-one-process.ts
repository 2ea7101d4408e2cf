import { join } from 'node:path';
import { coordinator } from './coordinator.ts';
import { type Participant, participant } from './participant.ts';
import type { Broadcast, Options, Vote } from './protocol.ts';
import { sharedTracer } from './trace.ts';

/** Runs all actors in one process, delivers messages in an order determined by the seed, and writes one trace file. */
export function runInOneProcess({ participants, unable: unableToCommit, rules, seed, out }: Options): void {
  const tracerFor = sharedTracer(join(out, 'all.ndjson'));
  const deliveries: (() => void)[] = [];
  const participantActors = participants.map((name) =>
    participant(
      name,
      () => !unableToCommit.includes(name),
      rules,
      tracerFor(name),
      (vote) => deliveries.push(() => deliverToCoordinator(vote)),
    ),
  );
  const deliverToCoordinator = (vote: Vote): void => {
    coordinatorActor.receive(vote);
    coordinatorActor.maybeDecide();
  };
  const coordinatorActor = coordinator(participants, rules, tracerFor('coordinator'), (message) => {
    for (const actor of participantActors) deliveries.push(() => deliverToParticipant(actor, message));
  });
  const random = createRandom(seed);
  coordinatorActor.begin();
  while (deliveries.length > 0) deliveries.splice(Math.floor(random() * deliveries.length), 1)[0]?.();
}

function deliverToParticipant(actor: Participant, message: Broadcast): void {
  actor.receive(message);
  actor.onTimeout();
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
