/** Finds the sessions that ended so long ago that no client will ask for their last sequence number. */
export interface EndedRetention {
  /** For a few ended sessions, a tick by which that session and all before it had ended. */
  readonly samples: ReadonlyMap<number, number>;
  /** Takes a sample if one is due, and drops those of forgotten sessions. */
  sample(currentTick: number): void;
  /** Adds another member's sample. */
  learn(session: number, sinceTick: number): void;
  forgettable(currentTick: number): readonly number[];
}

/** Applying an entry blocks all other commands. */
const maxForgottenPerEntry = 10_000;

const samplesPerRetention = 60;

/** Each member and each restart adds samples. Beyond this many, those of other members are ignored. */
const maxLearnedSamples = 1000;

/** @param ended the ended sessions, in the order in which they ended */
export function createEndedRetention(
  ended: ReadonlyMap<number, unknown>,
  retentionTicks: number,
): EndedRetention {
  const samples = new Map<number, number>();
  let sampledTick = -Infinity;
  const add = (session: number, sinceTick: number): void => {
    samples.set(session, Math.min(sinceTick, samples.get(session) ?? Infinity));
  };
  const prune = (): void => {
    for (const session of samples.keys()) if (!ended.has(session)) samples.delete(session);
  };
  return {
    samples,
    sample(currentTick) {
      prune();
      if (ended.size === 0 || currentTick - sampledTick < retentionTicks / samplesPerRetention) return;
      sampledTick = currentTick;
      add([...ended.keys()].at(-1) as number, currentTick);
    },
    learn(session, sinceTick) {
      if (samples.size >= maxLearnedSamples) prune();
      if (ended.has(session) && (samples.has(session) || samples.size < maxLearnedSamples))
        add(session, sinceTick);
    },
    forgettable(currentTick) {
      const due = [...samples].findLast(([, sinceTick]) => currentTick - sinceTick > retentionTicks);
      if (due === undefined) return [];
      const endedIds = [...ended.keys()];
      return endedIds.slice(0, Math.min(endedIds.indexOf(due[0]) + 1, maxForgottenPerEntry));
    },
  };
}
