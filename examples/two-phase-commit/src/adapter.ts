import type { Adapter, Observed } from 'synod/conformance/fast-check';
import { type Coordinator, coordinator } from './coordinator.ts';
import { type Participant, participant } from './participant.ts';
import type { Broadcast, Rules, Vote } from './protocol.ts';
import type { Step, Tracer } from './trace.ts';
import type { Name, TwoPhase } from './vocabulary.ts';

/**
 * Drives the actors through steps of the specification. The adapter controls only message delivery and the passing of
 * time. Each actor decides for itself how to react, and its trace shows what it did, so a step that the actor does not
 * take counts as rejected.
 */
export function adapter(rules: Rules): Adapter<TwoPhase> {
  let world = createWorld(rules);
  return {
    reset() {
      world = createWorld(rules);
    },
    step(action, params) {
      const { coordinatorActor, participantActors, mail, recordedSteps } = world;
      recordedSteps.length = 0;
      switch (action) {
        case 'AskAll':
          coordinatorActor.begin();
          break;
        case 'CountYes':
          for (const vote of mail.votes) if (vote.from === params.p) coordinatorActor.receive(vote);
          break;
        case 'Decide':
          coordinatorActor.decide(params.d);
          break;
        case 'VoteYes':
        case 'VoteNo':
          world.canCommit = action === 'VoteYes';
          for (const message of mail.broadcasts)
            if (message.type === 'prepare') participantActors[params.p].receive(message);
          break;
        case 'Finish':
          for (const message of mail.broadcasts) {
            if (message.type === 'decision' && message.is === params.d)
              participantActors[params.p].receive(message);
          }

          // A timeout that leads to the other decision is a different step.
          if (['wait', params.d].includes(rules.onTimeout)) participantActors[params.p].onTimeout();
      }
      return recordedSteps.some(
        (step) => step.action === action && includesParams(step.params ?? {}, params),
      );
    },
    observe: () => world.observe(),
  };
}

/** The actors and the messages between them. */
interface World {
  readonly coordinatorActor: Coordinator;
  readonly participantActors: Readonly<Record<Name, Participant>>;
  /** Every message that has been sent. */
  readonly mail: { readonly broadcasts: readonly Broadcast[]; readonly votes: readonly Vote[] };
  /** Whether the next participant to vote can commit its part of the transaction. */
  canCommit: boolean;
  /** The steps recorded since this list was last cleared. */
  readonly recordedSteps: Step[];
  readonly observe: () => Observed<TwoPhase>;
}

function createWorld(rules: Rules): World {
  const recordedSteps: Step[] = [];
  const broadcasts: Broadcast[] = [];
  const votes: Vote[] = [];
  let observed: Observed<TwoPhase> = { coordinator: 'idle', yes: { '#set': [] } };
  let states: Readonly<Record<string, string>> = { p1: 'working', p2: 'working', p3: 'working' };
  const tracer: Tracer = {
    step(step) {
      recordedSteps.push(step);
      const { participant: changed, ...rest } = step.state as Observed<TwoPhase>;
      observed = { ...observed, ...rest };
      states = { ...states, ...(changed as typeof states | undefined) };
    },
    clock: () => ({}),
    mergeClock: () => {},
  };
  const actor = (name: Name): Participant =>
    participant(
      name,
      () => world.canCommit,
      rules,
      tracer,
      (vote) => votes.push(vote),
    );
  const world: World = {
    coordinatorActor: coordinator(['p1', 'p2', 'p3'], rules, tracer, (message) => broadcasts.push(message)),
    participantActors: { p1: actor('p1'), p2: actor('p2'), p3: actor('p3') },
    mail: { broadcasts, votes },
    canCommit: true,
    recordedSteps,
    observe: () => ({ ...observed, participant: states, mail: { '#set': [...broadcasts, ...votes] } }),
  };
  return world;
}

function includesParams(
  actual: Readonly<Record<string, unknown>>,
  expected: Readonly<Record<string, unknown>>,
): boolean {
  return Object.entries(expected).every(([name, value]) => actual[name] === value);
}
